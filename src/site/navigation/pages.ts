import { readFileSync } from 'node:fs';
import { type ListedSubject, pieceListings, type SubjectEntry } from '#catalog/listings.ts';
import { getSimulatorPath } from '#core/topic.ts';
import { estimateMinutes } from '../content/outline.ts';
import type { Article } from '../content/parse-articles.ts';
import { checkName } from '../content/source-error.ts';
import { getTopicRank } from './topic-order.ts';

/** Article or piece, with all that lists and endings show of it. */
export interface Page {
  /** The article's `pageId`, or the ID of the piece. */
  readonly id: string;
  readonly piece: SubjectEntry | null;
  readonly article: Article | null;
  /** ID of the topic or piece whose thumbnail the page borrows. */
  readonly picture?: string | undefined;
  readonly href: string;
  readonly title: string;
  /** Subject without the hook, for lists. */
  readonly name: string;
  readonly tagline: string;
  /** ID of the page's subject. */
  readonly subject: string;
  /** Comma-separated search phrases. */
  readonly words: string;
  readonly simulatorPath: string | null;
  readonly figures: readonly string[];
  readonly minutes: number;
  /** Takeaway with which an article ends, if any. */
  readonly lesson: string | null;
  /** ID of the challenge with which an article ends, if any. */
  readonly game: string | null;
  /** ID of the recommended page, and the reason to read it. */
  readonly next: string;
  readonly reason: string;
}

/** Subject of the articles that neither name one nor have a figure. */
export const OTHER_SUBJECT: ListedSubject = {
  id: 'other',
  title: 'Other articles',
  shortTitle: 'Other',
  summary: 'Articles outside the subjects above.',
  order: Number.MAX_SAFE_INTEGER,
  pieces: [],
};

/** What an article takes from another page. */
type Summary = Pick<Page, 'id' | 'subject' | 'tagline'>;

const summarize = ({ pageId, data }: Article): Summary => ({
  id: pageId,
  subject: data.subject ?? OTHER_SUBJECT.id,
  tagline: data.tagline ?? data.description,
});

/** Finds the main article of an article's topic, or the piece that has its first figure. */
function findOrigin({ data, poster }: Article, others: readonly Article[]): Summary | undefined {
  const main = others.find(({ pageId }) => pageId === data.topic);
  if (main) return summarize(main);
  if (data.topic !== 'pieces') return undefined;
  // The ID of a piece's scenario starts with the piece's ID.
  const matches = pieceListings.filter(({ id }) => `${poster?.scenario}-`.startsWith(`${id}-`));
  return matches.sort((a, b) => b.id.length - a.id.length)[0];
}

/** Finds the page that `ending.next` names: by its file name, or by a topic's or piece's ID. */
function findNext({ data, locate }: Article, others: readonly Article[]): Summary | undefined {
  const { next } = data.ending;
  if (!next) return undefined;
  const mains = others.filter(({ mainOf }) => mainOf).map(summarize);
  const named = new Map<string, Summary>([
    ...others.map((other) => [other.slug, summarize(other)] as const),
    ...[...mains, ...pieceListings].map((page) => [page.id, page] as const),
  ]);
  checkName(locate('ending', 'next'), 'next page', next, [...named.keys()]);
  return named.get(next);
}

function describeArticle(article: Article, all: readonly Article[]): Page {
  const { slug, data, mainOf, outline } = article;
  const others = all.filter((other) => other !== article);
  const origin = findOrigin(article, others);
  const subject = data.subject ?? origin?.subject ?? OTHER_SUBJECT.id;
  const pages = [...others.filter((other) => other.data.subject).map(summarize), ...pieceListings];
  const next =
    findNext(article, others) ??
    origin ??
    pages.find((page) => page.subject === subject) ??
    pages[0]!;
  return {
    ...summarize(article),
    piece: null,
    article,
    picture: origin?.id,
    href: `/articles/${slug}/`,
    title: data.title,
    name: mainOf?.title ?? data.title,
    subject,
    words: [data.words, ...Object.values(data.terms)].join(', '),
    simulatorPath: mainOf?.simulator ? getSimulatorPath(mainOf.id) : null,
    figures: outline.storyFigures.map(({ id }) => id),
    minutes: outline.minutes,
    lesson: data.ending.lesson ?? null,
    game: data.ending.game ?? null,
    next: next.id,
    reason: data.ending.reason ?? next.tagline,
  };
}

/** Reads a piece's MDX source. An import would cost the development server a module per piece. */
function outlinePiece({ subject, id }: SubjectEntry): Pick<Page, 'figures' | 'minutes'> {
  const file = readFileSync(`src/pieces/${subject}/${id}/page.mdx`, 'utf8');
  const text = file.replace(/^---.*?\n---/s, '');
  const figures = text.includes('<SecondFigure') ? ['piece', 'second'] : ['piece'];
  return { figures, minutes: estimateMinutes(text, figures.length) };
}

const describePiece = (piece: SubjectEntry, next: SubjectEntry): Page => ({
  id: piece.id,
  piece,
  article: null,
  href: `/pieces/${piece.id}/`,
  title: piece.title,
  name: piece.name,
  tagline: piece.tagline,
  subject: piece.subject,
  words: piece.words,
  simulatorPath: null,
  ...outlinePiece(piece),
  lesson: null,
  game: null,
  next: next.id,
  reason: next.question,
});

/** Creates the table of all articles and pieces, by ID. */
export function createPageTable(articles: readonly Article[]): ReadonlyMap<string, Page> {
  const sorted = articles.toSorted(
    (a, b) => getTopicRank(a.pageId) - getTopicRank(b.pageId) || a.data.order - b.data.order,
  );
  const pages = [
    ...sorted.map((article) => describeArticle(article, sorted)),
    // The last piece of a subject leads to the next subject, and the very last to the first.
    ...pieceListings.map((piece, i) =>
      describePiece(piece, pieceListings[i + 1] ?? pieceListings[0]!),
    ),
  ];
  return new Map(pages.map((page) => [page.id, page]));
}
