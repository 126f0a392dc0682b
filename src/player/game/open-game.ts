import { formatDay, getLocalDay, pickInRotation } from './day.ts';
import type { GamePlayer } from './game-player.svelte.ts';
import { restoreGame, type SavedGame } from './saved-game.ts';
import { openSharedGame } from './shared-game.ts';

interface OpenedGame {
  /** Number of moves in a game opened from a link; otherwise `null`. */
  readonly sharedMoves: number | null;
  /** Formatted date of a daily game; otherwise empty. */
  readonly date: string;
}

/** Opens the game from before a reload, or else that of a link's query, or else today's of `days`. */
export async function openGame(
  player: GamePlayer,
  query: string,
  days: readonly unknown[] | undefined,
): Promise<OpenedGame> {
  const today = getLocalDay(new Date());
  if (days) player.startDailyGame(pickInRotation(days, today));
  const saved: SavedGame | null | undefined = history.state?.game;
  const isRestored = saved && restoreGame(player, saved);
  const searchParams = new URLSearchParams(query);
  const hasMoves = searchParams.has('a') || searchParams.has('v');
  const sharedMoves = hasMoves && !isRestored ? await openSharedGame(player, searchParams) : null;
  return { sharedMoves, date: days && sharedMoves === null ? formatDay(today) : '' };
}
