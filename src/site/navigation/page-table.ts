import { getCollection } from 'astro:content';
import { getPieceText } from '../article/piece-texts.ts';
import { createPageTable, type Page } from './pages.ts';
import { TOUR, type TourStop } from './tour.ts';

const articles = (await getCollection('articles')).sort((a, b) => a.data.order - b.data.order);
const table = createPageTable(articles, getPieceText);

export const pages: readonly Page[] = [...table.values()];

export function getPage(id: string): Page {
  const page = table.get(id);
  if (!page) throw new Error(`There is no article or piece “${id}”.`);
  return page;
}

export const tourStops: readonly (Page & TourStop)[] = TOUR.map((stop) => ({
  ...getPage(stop.page),
  ...stop,
}));

const minutes = tourStops.reduce((sum, stop) => sum + stop.minutes, 0);

export const tourSummary = `Seven stops, about ${Math.round(minutes / 5) * 5} minutes. Each takes away one thing you relied on.`;
