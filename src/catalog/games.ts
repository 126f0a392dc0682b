import type { AnyChallenge } from '#core/challenge.ts';
import type { PieceFigure } from '#pieces/kit/figure.ts';
import type { FigureSpec } from '#player/stage.ts';
import { findSpec } from './figures.ts';

/** Lazy loaders of each topic's games. A piece's games come with its figure. */
const loaders = import.meta.glob<readonly AnyChallenge[]>('../topics/*/games/challenges.ts', {
  import: 'challenges',
});

/** Names by which a game is loaded. */
export interface GameAddress {
  readonly topic: string;
  readonly figure: string;
  /** ID of the challenge. */
  readonly challenge: string;
}

export interface ResolvedGame {
  readonly challenge: AnyChallenge;
  readonly spec: FigureSpec;
}

/** Loads a game and its figure in parallel. Throws an `Error` if there is no such game. */
export async function findGame(
  { topic, figure, challenge: id }: GameAddress,
  script?: string,
): Promise<ResolvedGame> {
  const [spec, challenges] = await Promise.all([
    findSpec(topic, figure, script),
    loaders[`../topics/${topic}/games/challenges.ts`]?.(),
  ]);
  const games = challenges ?? (spec as Partial<PieceFigure>).games;
  const challenge = games?.find((each) => each.id === id);
  if (!challenge) throw new Error(`There is no game “${id}” in “${topic}”.`);
  return { challenge, spec };
}
