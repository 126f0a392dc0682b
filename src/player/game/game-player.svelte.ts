import { type AnyChallenge, getGameStatus, getMoveRefusal, isReplying } from '#core/challenge.ts';
import type { OpenedLink } from '#core/link.ts';
import { runInSlices } from '#core/slices.ts';
import { type AnyFrame, getBranch } from '#core/timeline.ts';
import { Player } from '../player.svelte.ts';

/** Player for a challenge: counts moves, plays the engine's replies, and finds hints. */
export class GamePlayer extends Player {
  readonly challenge: AnyChallenge;
  /** Whether a shared game is shown, read-only. */
  isReplay = $state(false);
  /** Latest frame from which the solver found no solution. */
  #unwinnableFrame = $state.raw<AnyFrame | null>(null);
  #hint = $state.raw<{ readonly at: AnyFrame; readonly action: unknown } | null>(null);
  /** Set-up action of a daily position; `null` if there is none. */
  #setupAction: unknown = null;
  #search: {
    readonly from: AnyFrame;
    readonly solution: Promise<readonly unknown[] | null>;
  } | null = null;
  /** Latest solution, with the frame from which it starts. */
  #latestSolution: { readonly from: AnyFrame; readonly solution: readonly unknown[] } | null = null;

  constructor(challenge: AnyChallenge) {
    super({ scenario: challenge.scenario });
    this.challenge = challenge;
  }

  readonly status = $derived.by(() =>
    getGameStatus(this.challenge, this.frames.slice(0, this.index + 1)),
  );
  /** Whether the goal is known to be out of reach. */
  get isLost(): boolean {
    return this.status.outcome === 'lost' || this.#unwinnableFrame === this.frame;
  }

  /** Index of the frame at which the player makes the first move. */
  get startIndex(): number {
    return this.#setupAction === null ? 0 : 1;
  }
  /** Whether the next move is the engine's own. */
  get isEnginesTurn(): boolean {
    return isReplying(this.challenge, this.frame.state);
  }

  override act(action: unknown): void {
    const reason = getMoveRefusal(this.challenge, this.frame.state, action);
    if (reason === null) this.#take(action);
    else this.showNotice(reason);
  }

  #take(action: unknown): void {
    super.act(action);
    while (this.isEnginesTurn && !this.challenge.answersAreFinal) this.reply();
  }

  /** Plays the engine's reply. */
  reply(): void {
    super.act(this.challenge.reply!(this.frame.state));
  }

  /** Undoes the last move and the replies to it. */
  undo(): void {
    do this.send({ type: 'BACK' });
    while (this.index > 0 && this.isEnginesTurn);
  }

  /** Restarts with the set-up action of a daily position. */
  startDailyGame(setupAction: unknown): void {
    this.#setupAction = setupAction;
    this.restart();
  }

  restart(): void {
    this.open({ scenario: this.challenge.scenario });
    if (this.#setupAction !== null) super.act(this.#setupAction);
    this.isReplay = false;
  }

  /** Opens a shared game at its start, read-only. */
  openReplay(opened: OpenedLink): void {
    const { challenge } = this;
    const [first, second] = getBranch(opened.timeline, opened.branch).frames;
    const isSetUp =
      challenge.findDailyPositions && getGameStatus(challenge, [first!, second!]).moves === 0;
    this.#setupAction = isSetUp ? second!.action : null;
    this.open({ scenario: this.challenge.scenario, opened: { ...opened, frame: this.startIndex } });
    this.isReplay = true;
  }

  /** Finds a shortest solution from the current frame, once. A call at another frame cancels it. */
  findSolution(): Promise<readonly unknown[] | null> {
    const { frame } = this;
    if (this.#search?.from !== frame) this.#search = { from: frame, solution: this.#solve(frame) };
    return this.#search.solution;
  }

  async #solve(frame: AnyFrame): Promise<readonly unknown[] | null> {
    const rest = this.#getRemainingSolution(frame);
    if (rest) return rest;
    const solve = await this.challenge.loadSolver();
    const isCancelled = () => this.#search?.from !== frame;
    const solution = await runInSlices(solve(frame.state), { isCancelled });
    if (solution === null) this.#unwinnableFrame = frame;
    else this.#latestSolution = { from: frame, solution };
    return solution;
  }

  /** Returns the rest of the latest solution if the game has followed it; else `null`. */
  #getRemainingSolution({ index }: AnyFrame): readonly unknown[] | null {
    if (!this.#latestSolution) return null;
    const { from, solution } = this.#latestSolution;
    const [start, ...playedFrames] = this.frames.slice(from.index, index + 1);
    const isSame = playedFrames.every(
      ({ action }, i) => JSON.stringify(action) === JSON.stringify(solution[i]),
    );
    return start === from && isSame ? solution.slice(playedFrames.length) : null;
  }

  /** Suggested move; `null` if none was requested at this frame. */
  get hintedAction(): unknown {
    return this.#hint?.at === this.frame ? this.#hint.action : null;
  }

  /** Description of `hintedAction`. */
  get hint(): string | null {
    const action = this.hintedAction;
    return action === null ? null : this.scenario.engine.describe(this.frame.state, action);
  }

  /** Sets `hint` to the next move of a shortest solution, unless the player has moved meanwhile. */
  async showHint(): Promise<void> {
    const { frame } = this;
    const solution = await this.findSolution();
    if (!solution || this.frame !== frame) return;
    this.showNotice(null);
    this.#hint = { at: frame, action: solution[0] };
    this.usedHint = true;
  }

  /** Plays the next move of a shortest solution, unless the player has moved meanwhile. */
  async playHint(): Promise<void> {
    const { frame } = this;
    const solution = await this.findSolution();
    if (!solution || this.frame !== frame) return;
    this.#take(solution[0]);
    this.usedHint = true;
  }
}
