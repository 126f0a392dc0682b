import { pieces } from '#catalog/pieces.ts';
import { topics } from '#catalog/topics.ts';
import type { AnyChallenge } from '#core/challenge.ts';
import { getTopicPath, type Topic } from '#core/topic.ts';
import type { Piece } from '#pieces/kit/piece.ts';
import { ARTICLE_ROWS } from './articles.ts';
import { parseOutline } from './outline.ts';
import { SYMPTOMS } from './symptoms.ts';
import { TOUR } from './tour.ts';

export interface GameLink extends Pick<AnyChallenge, 'title' | 'goal' | 'par'> {
  readonly href: string;
}

/** Article or piece, with all that lists and endings show of it. */
export interface Page {
  /** ID of the article's topic, or of the piece. */
  readonly id: string;
  readonly piece: Piece | null;
  readonly href: string;
  readonly title: string;
  /** Subject without the hook, for lists. */
  readonly name: string;
  readonly tagline: string;
  /** ID of the symptom that lists the page; `null` if none does. */
  readonly symptom: string | null;
  readonly figures: readonly string[];
  readonly minutes: number;
  readonly lesson: string;
  readonly game: GameLink | null;
  /** ID of the recommended page, and the reason to read it. */
  readonly next: string;
  readonly reason: string;
  /** ID of the page that is recommended once `next` has been read. */
  readonly alternative: string | null;
}

/** Front matter and MDX source of an article. */
export interface ArticleSource {
  readonly data: { readonly topic: string; readonly title: string; readonly standfirst: string };
  readonly body?: string | undefined;
}

const findSymptom = (topic: string): string | null =>
  SYMPTOMS.find(({ articles }) => articles.includes(topic))?.id ?? null;

const toGameLink = (topic: string, game: AnyChallenge | undefined): GameLink | null =>
  game
    ? { title: game.title, goal: game.goal, par: game.par, href: `/play/${topic}/${game.id}/` }
    : null;

/** An article without a row, such as a newly generated one, leads to the start of the tour. */
function describeArticle(topic: Topic, { data, body = '' }: ArticleSource): Page {
  const { figures, minutes } = parseOutline(body);
  const { game, ...row } = ARTICLE_ROWS[topic.id] ?? {
    tagline: data.standfirst,
    lesson: data.standfirst,
    game: topic.challenges?.[0]?.id,
    next: TOUR[0]!.page,
    reason: `${TOUR[0]!.claim}.`,
  };
  const challenge = topic.challenges?.find(({ id }) => id === game);
  return {
    ...row,
    id: topic.id,
    piece: null,
    href: getTopicPath(topic),
    title: data.title,
    name: topic.title,
    symptom: findSymptom(topic.id),
    figures,
    minutes,
    game: toGameLink(topic.id, challenge),
    alternative: null,
  };
}

const describePiece = (piece: Piece): Page => ({
  id: piece.id,
  piece,
  href: `/pieces/${piece.id}/`,
  title: piece.title,
  name: piece.title,
  tagline: piece.question,
  symptom:
    SYMPTOMS.find(({ otherPieces }) => otherPieces?.includes(piece.id))?.id ??
    findSymptom(piece.topic),
  figures: ['piece'],
  minutes: 1,
  lesson: piece.lesson,
  game: toGameLink('pieces', piece.games[0]),
  next: piece.topic,
  reason: piece.articleTeaser,
  alternative: piece.alternative ?? null,
});

/** Creates the table of all articles and pieces, by ID. */
export function createPageTable(articles: readonly ArticleSource[]): ReadonlyMap<string, Page> {
  const pages = [
    ...articles.map((article) =>
      describeArticle(topics.find(({ id }) => id === article.data.topic)!, article),
    ),
    ...pieces.map(describePiece),
  ];
  return new Map(pages.map((page) => [page.id, page]));
}
