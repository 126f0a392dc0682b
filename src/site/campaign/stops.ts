import { BRIEFINGS, type Briefing } from '#topics/paxos/games/briefings.ts';
import { getLevelPath } from '#topics/paxos/games/campaign-paths.ts';
import { isWinnable, LEVELS, type Level } from '#topics/paxos/games/levels.ts';

/** A level with what its page and the lists of levels need. Build time only. */
export interface Stop extends Level, Briefing {
  readonly number: number;
  readonly path: string;
  /** `null` for the level that cannot be won. */
  readonly par: number | null;
}

export const stops: readonly Stop[] = LEVELS.map((level, index) => ({
  ...level,
  ...BRIEFINGS[index]!,
  number: index + 1,
  path: getLevelPath(index + 1),
  par: isWinnable(level) ? level.game.par : null,
}));

/** Preview picture of the campaign's pages, which is that of the article. */
export const CARD = '/cards/paxos-board-game.png';
export const ARTICLE_PATH = '/articles/paxos-board-game/';
