import { type ListedSubject, subjects, topicListings } from '#catalog/listings.ts';
import { formatCount } from '#core/format.ts';
import type { TopicListing } from '#core/topic.ts';
import { allArticles } from '../content/articles.ts';
import { createPageTable, OTHER_SUBJECT, type Page } from './pages.ts';
import { listSyllabusStops, listSyllabusUnits, type SyllabusUnit } from './syllabus.ts';
import { sortTopics } from './topic-order.ts';

/** Subject that has at least one page. */
export interface SubjectPages extends ListedSubject {
  /** Articles, then pieces. */
  readonly pages: readonly Page[];
}

const table = createPageTable(allArticles);

export const pages: readonly Page[] = [...table.values()];
export const articles: readonly Page[] = pages.filter(({ piece }) => !piece);
/** The main article of each topic, whose ID is the topic's. */
export const topicArticles: readonly Page[] = articles.filter(({ article }) => article!.mainOf);
/** The main topics, and then the others in the order of their articles. */
export const orderedTopics: readonly TopicListing[] = sortTopics(
  topicArticles.map((page) => topicListings.find(({ id }) => id === page.id)!),
);

export function getPage(id: string): Page {
  const page = table.get(id);
  if (!page) throw new Error(`There is no article or piece “${id}”.`);
  return page;
}

export const listedSubjects: readonly SubjectPages[] = [...subjects, OTHER_SUBJECT]
  .map((subject) => ({ ...subject, pages: pages.filter((page) => page.subject === subject.id) }))
  .filter((subject) => subject.pages.length > 0);

export const pageCountText = `${formatCount(articles.length, 'article', 'articles')} and ${formatCount(pages.length - articles.length, 'short explainer', 'short explainers')}`;

export const syllabusUnits: readonly SyllabusUnit[] = listSyllabusUnits(table);
export const syllabusStops: readonly Page[] = listSyllabusStops(table);

export const findUnit = (pageId: string): SyllabusUnit | undefined =>
  syllabusUnits.find((unit) => unit.pages.some(({ id }) => id === pageId));

const syllabusHours = Math.round(syllabusUnits.reduce((sum, { minutes }) => sum + minutes, 0) / 60);
export const syllabusSummary = `The course has ${syllabusUnits.length} units, with about ${syllabusHours} hours of reading. Each unit ends with a game.`;
