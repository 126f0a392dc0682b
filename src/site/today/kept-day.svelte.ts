import { isSameValue } from '#core/timeline.ts';
import type { Day } from '#player/game/day.ts';
import type { GamePlayer } from '#player/game/game-player.svelte.ts';
import { restoreGame, type SavedGame, saveGame } from '#player/game/saved-game.ts';
import { type DayRecord, loadOpenGame, loadRecord, storeRecord } from './records.ts';
import { addGame } from './result.ts';
import { getWeekday } from './schedule.ts';

/**
 * Keeps a day's record and its unfinished game, which holds the wrong answers and hints so far. Both
 * are stored and loaded together, so a game that ends in two tabs still counts once.
 */
export class KeptDay {
  record: DayRecord;
  readonly #day: Day;
  readonly #player: GamePlayer;
  /** Record and game as they were last loaded or stored, in JSON. */
  #kept: string;
  /** Whether the record has the finished game that the player shows. */
  #isCounted = false;

  constructor(day: Day, player: GamePlayer) {
    this.#day = day;
    this.#player = player;
    this.record = $state.raw(loadRecord(day));
    this.#kept = JSON.stringify([this.record, null]);
  }

  get #openGame(): SavedGame | null {
    return this.#player.status.outcome === 'open' ? saveGame(this.#player) : null;
  }

  /** Continues from what an earlier visit or another tab has stored. */
  load(): void {
    const game = loadOpenGame(this.#day);
    if (game === undefined) return;
    this.record = loadRecord(this.#day);
    if (!isSameValue(game, this.#openGame)) {
      this.#player.restart();
      if (game) restoreGame(this.#player, game);
    }
    this.#kept = JSON.stringify([this.record, this.#openGame]);
  }

  /** Adds a game that has just ended to the record, and stores any change. */
  store(): void {
    const { status, frame, isHelped: usedHint, challenge } = this.#player;
    const { outcome, moves } = status;
    if (outcome !== 'open' && !this.#isCounted) {
      const game = { state: frame.state, moves, isWon: outcome === 'won', usedHint };
      this.record = addGame(getWeekday(this.#day).kind.id, this.record, game, challenge.par);
    }
    this.#isCounted = outcome !== 'open';
    const present = JSON.stringify([this.record, this.#openGame]);
    if (present !== this.#kept) storeRecord(this.#day, this.record, this.#openGame);
    this.#kept = present;
  }
}
