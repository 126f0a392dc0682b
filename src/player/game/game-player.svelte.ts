import {
  type AnyChallenge,
  getGameStatus,
  getMoveRefusal,
  isReplying,
} from '../../lab/challenge.ts';
import type { OpenedLink } from '../../lab/link.ts';
import { runInSlices } from '../../lab/slices.ts';
import { type AnyFrame, getBranch } from '../../lab/timeline.ts';
import { Player } from '../player.svelte.ts';

/** A player who has a goal: moves are counted, and the engine may answer them. */
export class GamePlayer extends Player {
  readonly challenge: AnyChallenge;
  /** Whether the engine has made a move of this game for the player. */
  helped = $state(false);
  /** Whether it is somebody else's game that stands here, to be looked at alone. */
  watching = $state(false);
  /** The last frame from which every way on was looked at, and none led to the goal. */
  #dead = $state.raw<AnyFrame | null>(null);
  /** What this game begins with, before the player's own first move. */
  #opening: unknown = null;
  #search: { readonly from: AnyFrame; readonly way: Promise<readonly unknown[] | null> } | null =
    null;
  /** The last way that was found. */
  #found: { readonly from: AnyFrame; readonly way: readonly unknown[] } | null = null;

  constructor(challenge: AnyChallenge) {
    super({ scenario: challenge.scenario });
    this.challenge = challenge;
  }

  readonly standing = $derived.by(() =>
    getGameStatus(this.challenge, this.frames.slice(0, this.index + 1)),
  );
  /** Whether the goal is known to be out of reach. */
  get lost(): boolean {
    return this.standing.outcome === 'lost' || this.#dead === this.frame;
  }

  /** The frame that the player's own first move is made from. */
  get start(): number {
    return this.#opening === null ? 0 : 1;
  }
  /** Whether the next move is the engine's own. */
  get replying(): boolean {
    return isReplying(this.challenge, this.frame.state);
  }

  override act(action: unknown): void {
    const reason = getMoveRefusal(this.challenge, this.frame.state, action);
    if (reason === null) this.#take(action);
    else this.notice = reason;
  }

  #take(action: unknown): void {
    super.act(action);
    while (this.replying && !this.challenge.answersAreFinal) this.reply();
  }

  /** The engine's next move. */
  reply(): void {
    super.act(this.challenge.reply!(this.frame.state));
  }

  /** One move back, with what the engine answered to it. */
  undo(): void {
    do this.send({ type: 'BACK' });
    while (this.index > 0 && this.replying);
  }

  /** Begins anew with what a day has set up. */
  begin(opening: unknown): void {
    this.#opening = opening;
    this.restart();
  }

  restart(): void {
    this.open({ scenario: this.challenge.scenario });
    if (this.#opening !== null) super.act(this.#opening);
    this.helped = false;
    this.watching = false;
  }

  /** Puts somebody else's game on the board, where that began. */
  watch(opened: OpenedLink): void {
    const { challenge } = this;
    const [first, second] = getBranch(opened.timeline, opened.branch).frames;
    const isSetUp =
      challenge.findDailyPositions && getGameStatus(challenge, [first!, second!]).moves === 0;
    this.#opening = isSetUp ? second!.action : null;
    this.open({ scenario: this.challenge.scenario, opened: { ...opened, frame: this.start } });
    this.watching = true;
  }

  /** The shortest way on from here, searched for once; to look from elsewhere ends that search. */
  look(): Promise<readonly unknown[] | null> {
    const { frame } = this;
    if (this.#search?.from !== frame) this.#search = { from: frame, way: this.#find(frame) };
    return this.#search.way;
  }

  async #find(frame: AnyFrame): Promise<readonly unknown[] | null> {
    const rest = this.#restAt(frame);
    if (rest) return rest;
    const solve = await this.challenge.loadSolver();
    const isCancelled = () => this.#search?.from !== frame;
    const way = await runInSlices(solve(frame.state), { isCancelled });
    if (way === null) this.#dead = frame;
    else this.#found = { from: frame, way };
    return way;
  }

  /** What is left of the last way that was found, where the game has gone along it until here. */
  #restAt({ index }: AnyFrame): readonly unknown[] | null {
    if (!this.#found) return null;
    const { from, way } = this.#found;
    const [start, ...gone] = this.frames.slice(from.index, index + 1);
    const isSame = gone.every(({ action }, i) => JSON.stringify(action) === JSON.stringify(way[i]));
    return start === from && isSame ? way.slice(gone.length) : null;
  }

  /** Makes the next move of a shortest way, unless the player has made one meanwhile. */
  async showMove(): Promise<void> {
    const { frame } = this;
    const way = await this.look();
    if (!way || this.frame !== frame) return;
    this.#take(way[0]);
    this.helped = true;
  }
}
