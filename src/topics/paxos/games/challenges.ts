import type { AnyChallenge } from '#core/challenge.ts';
import { adversaryChallenges } from './adversary.ts';
import { leaderChallenges } from './leader.ts';
import { isWinnable, LEVELS } from './levels.ts';
import { oneRuleChallenges } from './one-rule.ts';

/** The games of the levels in their order, and then the harder ones. */
export const challenges: readonly AnyChallenge[] = [
  ...new Set([...LEVELS.filter(isWinnable).map(({ game }) => game), ...oneRuleChallenges]),
  ...adversaryChallenges,
  ...leaderChallenges,
];
