import { getGameStatus, getMoveRefusal, isReplying, listMoveFrames } from '#core/challenge.ts';
import type { AnyEngine, AnyScenario } from '#core/engine.ts';
import { Cancelled } from '#core/slices.ts';
import { type AnyFrame, isSameValue } from '#core/timeline.ts';
import { storeResult } from '#player/game/best.ts';
import { RETURN_NOTE, Solutions, type WinnablePosition } from '#player/game/solutions.svelte.ts';
import type { AnyStageController, StageContext } from '#player/stage.ts';
import { changeSetting } from '../../engine/game/settings.ts';
import { explainStoppedAttack } from '../../games/failures.ts';
import type { Level } from '../../games/levels.ts';
import { listUsedBallots } from '../board/lanes.ts';
import { describeHint } from './describe-hint.ts';

const ALREADY_WON = 'This level is won. Restart it to play it yourself.';

/**
 * A level on top of an ordinary figure. The reader's moves are an own run of that figure, so views,
 * links and the text treat them like any other.
 */
export class LevelGame {
  readonly level: Level;
  readonly #stage: StageContext<AnyEngine>;
  readonly #scenario: AnyScenario;
  readonly #startState: unknown;
  /** Text in place of the caption at one frame, with the move that it suggests. */
  #remark = $state.raw<{ at: AnyFrame; text: string; action?: unknown }>();
  readonly #solutions: Solutions;
  #hasShownIdea = false;
  /** Whether Show me has made every move of this attempt. */
  #isOnlyShown = false;

  /** `stage` has to show the level's scenario. */
  constructor(level: Level, stage: StageContext<AnyEngine>) {
    this.level = level;
    this.#stage = stage;
    this.#solutions = new Solutions(level.game);
    this.#scenario = stage.scenario;
    this.#startState = stage.frames[level.start]!.state;
  }

  get #controller(): AnyStageController {
    return this.#stage.controller!;
  }

  readonly #startFrame = $derived.by(() => this.#stage.frames[this.level.start]);
  readonly #hasLevelStart = $derived.by(
    () => !this.isExample && isSameValue(this.#startFrame?.state, this.#startState),
  );

  /** Whether the figure shows another scenario, which the text uses to explain the level. */
  get isExample(): boolean {
    return this.#stage.scenario.id !== this.#scenario.id;
  }
  /** Whether the frame belongs to a game from the level's start. */
  get isInGame(): boolean {
    return this.#hasLevelStart && this.#stage.frame.index >= this.level.start;
  }
  /** Whether the reader, and not the text, makes the moves. */
  get isPlaying(): boolean {
    return this.isInGame && Boolean(this.#stage.controller?.isOwnRun);
  }
  /** Whether the reader's moves are shown again with the level's rule on. */
  get isReplay(): boolean {
    const { config } = this.#stage.frames[0]!.state;
    return !this.isExample && this.level.rule?.removes !== undefined && !config.board.broken;
  }

  get #played(): readonly AnyFrame[] {
    return this.#stage.frames.slice(this.level.start, this.#stage.frame.index + 1);
  }

  /** Frames that count for the result. A scenario may go on after its win, which adds no moves. */
  get #scored(): readonly AnyFrame[] {
    const played = this.#played;
    const end = played.findIndex(({ state }) => this.level.game.isWon(state));
    return end < 0 ? played : played.slice(0, end + 1);
  }

  readonly status = $derived.by(() =>
    this.isInGame
      ? getGameStatus(this.level.game, this.#scored)
      : ({ moves: 0, outcome: 'open' } as const),
  );

  /** Whether this attempt has used a hint, or moves of the solution. */
  get isHelped(): boolean {
    const moves = listMoveFrames(this.level.game, this.#scored);
    return this.#stage.controller?.hadHelp?.(moves) ?? false;
  }
  get isWon(): boolean {
    return this.status.outcome === 'won';
  }
  get isUnwinnable(): boolean {
    return this.isPlaying && !this.isWon && this.#solutions.isUnwinnable(this.#played);
  }
  /** Why the attempt has failed; `null` if the level has no sentence that is true of it. */
  get failure(): string | null {
    if (!this.isPlaying || this.isWon) return null;
    return this.level.game.explainFailure!(this.#played, this.isUnwinnable);
  }
  /** Number of moves at the last position from which a lost level could be won, once it is known. */
  get returnMoves(): number | undefined {
    const frame = this.isUnwinnable && this.#solutions.getLastWinnable(this.#played);
    if (!frame) return undefined;
    const { game, start } = this.level;
    const played = this.#stage.frames.slice(start, frame.index + 1);
    return getGameStatus(game, this.#cutAtMistake(played)).moves;
  }
  #cutAtMistake(played: readonly AnyFrame[]): readonly AnyFrame[] {
    const end = played.findIndex(({ action }) => action && this.level.isMistake?.(action));
    return end > 0 ? played.slice(0, end) : played;
  }
  get #currentRemark() {
    return this.#remark?.at === this.#stage.frame ? this.#remark : undefined;
  }
  get remark(): string | undefined {
    if (this.#currentRemark) return this.#currentRemark.text;
    // Without phase 1, Start ballot is no move, and so has no caption.
    const ballot = this.#stage.controller?.selection.ballot;
    if (ballot === undefined) return undefined;
    const isUnused = !listUsedBallots(this.#stage.frame.state.spec).includes(ballot);
    return isUnused && this.isInGame && this.level.rule?.removes === 'skip-phase-1'
      ? `Ballot ${ballot} has no phase 1, so it starts with its proposal. Press a piece on the mat.`
      : undefined;
  }
  get hintedAction(): unknown {
    return this.#currentRemark?.action ?? null;
  }

  /** Takes a move with the game's reply to it. Outside a game, any legal action is taken. */
  readonly act = (action: unknown): void => {
    const { game } = this.level;
    this.#remark = undefined;
    // A solution can be left between a move and the reply to it.
    if (this.isInGame) this.#reply();
    const { state } = this.#stage.frame;
    // The engine's own refusal also marks the squares that it refers to.
    const isLegal = this.#scenario.engine.refusalReason(state, action) === null;
    if (!this.isInGame || !isLegal) {
      this.#controller.act(action);
      return;
    }
    const refusal = this.isWon ? ALREADY_WON : getMoveRefusal(game, state, action);
    if (refusal === null) this.#move(action);
    else this.#say(refusal);
  };

  #move(action: unknown): void {
    this.#isOnlyShown = false;
    this.#controller.act(action);
    this.#reply();
  }

  /** Stores the result if the frame shows a win of the reader's. A link's or Show me's is not theirs. */
  storeWin(): void {
    if (!this.isPlaying || !this.isWon || !this.#controller.hasActed || this.#isOnlyShown) return;
    storeResult(`paxos/${this.level.game.id}`, { moves: this.status.moves, helped: this.isHelped });
  }

  #reply(): void {
    const { game } = this.level;
    const { state } = this.#stage.frame;
    if (isReplying(game, state)) this.#controller.act(game.reply!(state));
  }

  /** Removes the reason for a refused move, which would hide any other text. */
  dismissRefusal(): void {
    if (this.#controller.refusedAction) this.#controller.goToFrame(this.#stage.frame.index);
  }

  #say(text: string, action?: unknown): void {
    this.dismissRefusal();
    this.#remark = { at: this.#stage.frame, text, action };
  }

  readonly undo = (): void => {
    const { frames, frame } = this.#stage;
    const { game, start } = this.level;
    const earlier = frames.slice(start, frame.index);
    const target = earlier.findLast(({ state }) => !isReplying(game, state));
    if (target) this.#controller.goToFrame(target.index);
  };

  readonly restart = (): Promise<void> =>
    this.#controller.open(this.#scenario, [], this.level.start);

  /** Repeats the moves with the level's rule on, up to the one that the rule forbids or rejects. */
  readonly replayWithRule = (): void => {
    const { removes, adaptAction } = this.level.rule!;
    const change = { setting: 'rule', rule: removes!, isOn: true } as const;
    const config = changeSetting(this.#scenario.config, change);
    this.#controller.configure!(config, {
      isLiteral: true,
      adaptAction,
      explainRefusal: explainStoppedAttack,
      pace: 'through',
      stopsAt: ({ events }) => events[0]?.kind === 'ignore',
    });
  };

  /** Closes the replay, with any moves made in it, and shows the win again. */
  readonly leaveReplay = (): void => {
    while (this.isReplay) this.#controller.undo!();
    const win = this.#stage.frames.find(({ state }) => this.level.game.isWon(state));
    if (win) this.#controller.goToFrame(win.index);
  };

  /** Finds the current position, or the one to which a lost level returns; `null` if the reader has moved on. */
  async findWinnable(): Promise<WinnablePosition | null> {
    const { frame } = this.#stage;
    try {
      let position = await this.#solutions.find(this.#played);
      const earlier = this.#cutAtMistake(this.#played);
      if (position && position.frame !== frame && earlier.at(-1)!.index < position.frame.index)
        position = await this.#solutions.find(earlier);
      return this.#stage.frame === frame ? position : null;
    } catch (error) {
      if (!(error instanceof Cancelled))
        this.#say(`The search for a solution failed: ${(error as Error).message}`);
      return null;
    }
  }

  /** Returns a shortest solution. A lost level first goes back to the last position that has one. */
  readonly returnToWinnable = async (): Promise<readonly unknown[] | undefined> => {
    const position = await this.findWinnable();
    if (position && position.frame !== this.#stage.frame)
      this.#controller.goToFrame(position.frame.index);
    return position?.actions;
  };

  /** Shows the idea of the solution first, and after that the next move. */
  readonly showHint = async (): Promise<void> => {
    const before = this.#stage.frame;
    const [action] = (await this.returnToWinnable()) ?? [];
    if (!action) return;
    this.#controller.noteHelp!();
    const { frame } = this.#stage;
    const lead = frame === before ? '' : `${RETURN_NOTE} `;
    if (this.#hasShownIdea)
      this.#say(lead + describeHint(this.#scenario, frame.state, action), action);
    else this.#say(`${lead}Hint: ${this.level.game.idea}`);
    this.#hasShownIdea = true;
  };

  /** Plays a shortest solution from the last position that has one. */
  readonly showSolution = async (): Promise<void> => {
    const solution = await this.returnToWinnable();
    if (!solution) return;
    this.#isOnlyShown ||= this.#stage.frame.index === this.level.start;
    this.#controller.noteHelp!();
    this.#controller.actInTurn(solution, 'Playing a solution…');
  };
}
