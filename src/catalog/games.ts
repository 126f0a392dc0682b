import type { AnyChallenge } from '#core/challenge.ts';

/** Lazy loaders of each topic's games. */
const modules = import.meta.glob<{ challenges: readonly AnyChallenge[] }>(
  '../topics/*/games/challenges.ts',
);

/** Throws an `Error` where there is no such game. */
export async function findChallenge(topic: string, id: string): Promise<AnyChallenge> {
  const loading =
    topic === 'pieces'
      ? import('./pieces.ts')
      : modules[`../topics/${topic}/games/challenges.ts`]?.();
  const { challenges = [] } = (await loading) ?? {};
  const found = challenges.find((challenge) => challenge.id === id);
  if (!found) throw new Error(`There is no game “${id}” in “${topic}”.`);
  return found;
}
