import type { AnyChallenge } from '../../lab/challenge.ts';
import { anomalyGames } from './anomaly-games.ts';
import { fixGames } from './fix-games.ts';

export const challenges: readonly AnyChallenge[] = [...anomalyGames, ...fixGames];
