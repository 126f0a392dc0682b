import type { APIContext } from 'astro';
import { renderCalendar } from '#site/today/calendar.ts';

export const GET = ({ site }: APIContext): Response =>
  new Response(renderCalendar(site!), { headers: { 'Content-Type': 'text/calendar' } });
