import type { AnyChallenge } from '#core/challenge.ts';
import { anomalyGames } from './anomaly-games.ts';
import { fixGames } from './fix-games.ts';
import { ruinGame } from './ruin-game.ts';

export const challenges: readonly AnyChallenge[] = [...anomalyGames, ...fixGames, ruinGame];
