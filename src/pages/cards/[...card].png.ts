import { readFileSync } from 'node:fs';
import type { GetStaticPaths } from 'astro';
import { pieces } from '#catalog/pieces.ts';
import { topics } from '#catalog/topics.ts';
import { allArticles } from '#site/content/articles.ts';

/**
 * The home page's card in the place of each article's, piece's, scenario's and game's, so that every picture
 * that a page names is there. `scripts/cards.ts` replaces them when a release is built, and drew
 * this one, which is kept in 16 colours.
 */
export const getStaticPaths = (() => {
  const cards = topics.flatMap(({ id, scenarios, challenges = [], exercisePage }) => [
    ...(exercisePage ? [`exercises/${id}`] : []),
    ...scenarios.map((scenario) => `${id}/${scenario.id}`),
    ...challenges.map((challenge) => `play/${id}/${challenge.id}`),
  ]);
  const ofPages = [
    ...allArticles.map(({ card }) => card),
    ...pieces.map(({ id }) => `piece/${id}`),
  ];
  return [...cards, ...ofPages].map((card) => ({ params: { card } }));
}) satisfies GetStaticPaths;

const HOME = readFileSync('public/cards/home.png');

export const GET = () => new Response(HOME, { headers: { 'Content-Type': 'image/png' } });
