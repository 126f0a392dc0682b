import type { APIContext } from 'astro';
import { renderFeed } from '#site/today/feed.ts';

export const GET = async ({ site }: APIContext): Promise<Response> =>
  new Response(await renderFeed(site!, new Date()), {
    headers: { 'Content-Type': 'application/xml' },
  });
