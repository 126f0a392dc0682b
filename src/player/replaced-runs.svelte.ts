import type { BranchSelection, Timeline } from '#core/timeline.ts';
import type { DisplayValues } from './display-choices.svelte.ts';
import type { Player } from './player.svelte.ts';

/** Everything that a player shows: all its branches, the selected one, and a frame index. */
export interface Position extends BranchSelection {
  readonly frame: number;
  /** Default: the current choices, or none in another scenario. */
  readonly display?: DisplayValues;
  /** Whether the run has used a hint, a solution or the actions of a link. Default: unchanged. */
  readonly usedHint?: boolean;
}

/** Number of runs that are kept, since each holds all its frames. */
export const MAX_KEPT_RUNS = 20;

/** Keeps the reader's runs when Reset, a preset or closing a branch replaces them. */
export class ReplacedRuns {
  readonly #player: Player;
  /** The latest is last. */
  #kept = $state.raw<readonly Position[]>([]);
  /** Timeline that has taken the place of the latest kept run. */
  #replacement = $state.raw<Timeline>();
  /** Latest run that a setting has overwritten. Earlier ones are dropped, as a slider makes dozens. */
  #overwritten: Position | undefined;
  /** Called while the player still shows a run that is about to be kept. */
  onkeep: (() => void) | undefined;

  constructor(player: Player) {
    this.#player = player;
  }

  get canRestore(): boolean {
    return this.#kept.length > 0;
  }

  get latest(): Position | undefined {
    return this.#kept.at(-1);
  }

  /** Keeps a run that was replaced before a reload. */
  adopt(position: Position, canUndo: boolean): void {
    this.#kept = [position];
    if (canUndo) this.#replacement = this.#player.timeline;
  }

  /** Whether a run was replaced, and the reader has changed nothing since. */
  get canUndo(): boolean {
    return this.canRestore && this.#replacement === this.#player.timeline;
  }

  /** Keeps the current position if it has the reader's work, without offering Undo. */
  keep(): void {
    if (this.#player.hasWork)
      this.#kept = [...this.#kept, this.#player.position].slice(-MAX_KEPT_RUNS);
  }

  /** Keeps the current position if the timeline of a new setting lacks one of its runs. */
  keepIfOverwritten({ branches }: Timeline): void {
    const runs = branches.map(({ run }) => run);
    if (this.#player.timeline.branches.every(({ run }) => runs.includes(run))) return;
    this.#kept = this.#kept.filter((each) => each !== this.#overwritten);
    this.keep();
    this.#overwritten = this.#kept.at(-1);
  }

  /** Shows another position, and keeps the current one if it has the reader's work. */
  replaceWith(next: Position): void {
    const { hasWork } = this.#player;
    if (hasWork || this.canUndo) this.#replacement = next.timeline;
    if (hasWork) {
      this.onkeep?.();
      this.keep();
    }
    this.#player.show(next);
  }

  /** Shows a kept run, by default the latest. New work is kept in turn, behind the other runs. */
  restore(position: Position = this.#kept.at(-1)!): void {
    const others = this.#kept.filter(({ timeline }) => timeline !== position.timeline);
    this.#kept =
      this.#player.hasWork && !this.canUndo ? [this.#player.position, ...others] : others;
    this.#replacement = undefined;
    this.#player.show(position);
  }
}
