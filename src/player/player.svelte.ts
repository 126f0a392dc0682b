import { type Actor, createActor } from 'xstate';
import { getLastDeviation, replaceLastAction } from '#core/branch-edits.ts';
import {
  changeConfig,
  getBranchConfig,
  getConfiguredScenario,
  type SettingOptions,
} from '#core/configure.ts';
import { type AnyScenario, IllegalAction } from '#core/engine.ts';
import { capitalize } from '#core/format.ts';
import { addPresses, getPressesUpTo, isTakenByHand, playAction } from '#core/line-of-play.ts';
import { prepareAction } from '#core/pending.ts';
import {
  type AnyFrame,
  type Branch,
  getBranch,
  labelFrames,
  resolveFrame,
  type Timeline,
} from '#core/timeline.ts';
import { DisplayChoices } from './display-choices.svelte.ts';
import {
  getPlaybackRate,
  type PlayerEvent,
  type PlayerMode,
  type PlayKind,
  playerMachine,
} from './machine.ts';
import { Narrator } from './narrator.svelte.ts';
import { hasGivenActions, openStart, type PlayerOptions } from './open-start.ts';
import { type ConfigureOptions, findActionFrame, keepClockRunning } from './presses.ts';
import type { Remarks } from './remarks.ts';
import { type Position, ReplacedRuns } from './replaced-runs.svelte.ts';
import { type Bounds, type Clip, getBounds, listStops } from './stops.ts';
import type { Story } from './story.ts';
import { describeViolation } from './violation.ts';

const NEW_RUN_NOTE = 'This setting starts a new run. Your earlier run stays open.';

/**
 * Reactive state of a figure: its timeline, the current branch, and the playback machine, which
 * only this class accesses.
 */
export class Player {
  #actor: Actor<typeof playerMachine>;
  #snapshot: ReturnType<Actor<typeof playerMachine>['getSnapshot']>;
  timeline: Timeline;
  branchId: number;
  readonly display = new DisplayChoices();
  readonly replacedRuns: ReplacedRuns = new ReplacedRuns(this);
  /** Index into the engine's `stepSizes`. */
  stepSize = $state(0);
  #clip = $state.raw<Clip | null>(null);
  #remarks = $state.raw<Remarks>({});
  readonly notice = $derived(this.#remarks.notice ?? null);
  readonly settingNote = $derived(this.#remarks.settingNote ?? null);
  readonly refusedAction = $derived(this.#remarks.refusedAction ?? null);
  readonly isUnannounced = $derived(this.#remarks.isUnannounced ?? false);
  readonly isUntouched = $derived(this.#remarks.isUntouched ?? false);
  /** Names of the settings, if the stage has supplied them with a change. */
  describeSettings: SettingOptions['describeSettings'];
  #isOwnRun = $state(false);
  /** Whether this run has used a hint, a solution or the actions of a link. */
  #usedHint = $state(false);
  #hasActed = $state(false);
  /** Whether the reader has acted since the run was opened or restored. */
  readonly hasActed = $derived(this.#hasActed);
  #selection = $state.raw<{ readonly at: AnyFrame; readonly indices: Selection } | null>(null);
  readonly narrator: Narrator = new Narrator(this, () => this.#actor.send({ type: 'PAUSE' }));
  /** Latest frame of the press that is being handled. */
  #pressedFrame: AnyFrame | null = null;

  constructor(start: PlayerOptions) {
    const opened = openStart(start);
    this.timeline = $state.raw(opened.timeline);
    this.branchId = $state(opened.branch);
    this.#usedHint = hasGivenActions(opened);
    this.#remarks = { notice: opened.notice, isUntouched: true };
    const { frames } = getBranch(opened.timeline, opened.branch);
    const bounds = { first: 0, last: frames.length - 1 };
    this.stepSize = opened.timeline.scenario.engine.initialStepSize ?? 0;
    const stops = listStops(opened.timeline.scenario, frames, this.stepSize, bounds);
    const planBeat = (index: number) =>
      this.stepSize ? undefined : this.scenario.planBeat?.(this.frames, index);
    const input = { frame: opened.frame, ...bounds, stops, planBeat };
    this.#actor = createActor(playerMachine, { input });
    this.#snapshot = $state.raw(this.#actor.getSnapshot());
    this.#actor.subscribe((snapshot) => {
      this.#snapshot = snapshot;
    });
    this.#actor.start();
  }

  readonly #baseScenario: AnyScenario = $derived.by(() => this.timeline.scenario);
  readonly #config: unknown = $derived.by(() => getBranchConfig(this.timeline, this.branch));
  /** Scenario with the settings of the current branch. */
  readonly scenario: AnyScenario = $derived(
    getConfiguredScenario(this.#baseScenario, this.#config),
  );
  get branch(): Branch {
    return getBranch(this.timeline, this.branchId);
  }
  get frames(): readonly AnyFrame[] {
    return this.branch.frames;
  }
  get index(): number {
    return Math.min(this.#snapshot.context.frame, this.frames.length - 1);
  }
  get frame(): AnyFrame {
    return this.frames[this.index]!;
  }
  get position(): Position {
    const { timeline, branchId: branch, index: frame } = this;
    return { timeline, branch, frame, display: this.display.values, usedHint: this.#usedHint };
  }
  /** Whether the timeline has an action, a setting or a text of the reader's. */
  get hasWork(): boolean {
    const { branches, scenario } = this.timeline;
    return branches.length > 1 || Boolean(scenario.hasCustomConfig || branches[0]!.presses);
  }
  /** Whether the reader has chosen the run, by their work or with a preset or link. */
  get isOwnRun(): boolean {
    return this.#isOwnRun;
  }
  /** Tests whether a game with moves at these frame indices has had a hint, or a move made for it. */
  hadHelp(moves: readonly number[]): boolean {
    return this.#usedHint || !moves.every((index) => isTakenByHand(this.branch, index));
  }
  /** Records that a hint or a solution was shown. That makes the run the reader's own. */
  noteHelp(): void {
    this.#usedHint = this.#isOwnRun = true;
  }
  /** Counts the current run as one of the text, which scrolling may replace. */
  yieldToText(): void {
    this.#isOwnRun = false;
  }
  get #bounds(): Bounds {
    return getBounds(this.branch, this.#clip);
  }
  get first(): number {
    return this.#bounds.first;
  }
  get last(): number {
    return this.#bounds.last;
  }
  /** Selected index by category. A selection is valid for one frame. */
  get selection(): Selection {
    return this.#selection?.at === this.frame ? this.#selection.indices : {};
  }
  /** Selects an index in a category; `null` clears it. */
  select(category: string, index: number | null): void {
    const { [category]: _, ...others } = this.selection;
    const now = index === null ? others : { ...others, [category]: index };
    this.#selection = { at: this.frame, indices: now };
  }
  get speed(): number {
    return this.#snapshot.context.speed;
  }
  /** Frames at which Step and Back halt. */
  get stops(): readonly number[] {
    return this.#snapshot.context.stops;
  }
  /** What is being played; `play` has no target. */
  get playback(): PlayKind | 'play' | null {
    return this.mode === 'playing' ? (this.#snapshot.context.playTarget?.kind ?? 'play') : null;
  }
  /** Index at which the reader's playback pauses: `Infinity` during Play, and `null` without any. */
  get playEnd(): number | null {
    if (!this.playback || this.playback === 'catch-up') return null;
    return this.#snapshot.context.playTarget?.frame ?? Infinity;
  }
  /** Effective playback speed. */
  get playbackRate(): number {
    return getPlaybackRate(this.#snapshot.context);
  }
  get mode(): PlayerMode {
    return this.#snapshot.value as PlayerMode;
  }
  get caption(): string {
    return this.getCaption(this.frame);
  }
  /** Message of the invariant that the current state violates; `null` if all hold. */
  readonly violation: string | null = $derived.by(() =>
    describeViolation(this.scenario, this.frame),
  );
  getCaption(frame: AnyFrame): string {
    return this.scenario.engine.caption(frame.state, frame.events);
  }
  /** Returns all text below the picture at a frame index: the caption, and any violation. */
  describeFrame(index: number): string {
    return this.describe(this.frames[index]!);
  }
  /** The same for a frame of any branch. */
  describe(frame: AnyFrame): string {
    const violation = describeViolation(this.scenario, frame);
    return this.getCaption(frame) + (violation ? ` Violation: ${violation}` : '');
  }
  /** Returns a frame's label, which survives changes of the run, or else its index. */
  getFrameName(index: number): string {
    return Object.keys(this.labels).find((label) => this.labels[label] === index) ?? String(index);
  }
  /** Frame numbers by label, on the branch that is shown. */
  labels = $derived.by(() => labelFrames(this.timeline.scenario, this.frames));

  /** The labels of the frame that is shown. */
  get currentLabels(): readonly string[] {
    return Object.keys(this.labels).filter((label) => this.labels[label] === this.index);
  }

  /** Story whose key frame is still ahead; `null` after any other command. */
  get story(): Story | null {
    return this.narrator.story;
  }

  /** Action with which Step extends the run; `null` before its last frame, and in a clip. */
  get continuation(): unknown {
    if (this.index < this.frames.length - 1 || this.#clip) return null;
    return this.scenario.continuation?.(this.frame.state) ?? null;
  }

  send(event: PlayerEvent, remarks: Remarks = {}): void {
    if (event.type === 'STEP' && this.continuation !== null) {
      this.#take(this.continuation);
      return;
    }
    if (event.type !== 'SPEED') this.narrator.end();
    this.#remarks = remarks;
    this.#actor.send(event);
  }

  /** Shows a message until the next command; `null` removes it. */
  showNotice(notice: string | null): void {
    this.#remarks = { ...this.#remarks, notice };
  }

  /** Goes to a frame by label or index. Sets `notice` if the branch has no such frame. */
  goto(indexOrLabel: number | string): void {
    try {
      this.send({
        type: 'GOTO',
        frame: resolveFrame(this.timeline, this.branchId, String(indexOrLabel)),
      });
    } catch (error) {
      this.showNotice(`${capitalize((error as Error).message)}.`);
    }
  }

  /** Restricts playback to a range of frames, by index or label. Throws if one does not exist. */
  clipTo(from: string | null, to: string | null): void {
    const at = (indexOrLabel: string | null, other: number) =>
      indexOrLabel === null ? other : resolveFrame(this.timeline, this.branchId, indexOrLabel);
    const [first, last] = [at(from, 0), at(to, this.frames.length - 1)];
    if (first > last) throw new Error(`frame ${first} comes after frame ${last}`);
    this.#clip = { first, last, branch: this.branchId };
    this.#load(this.branchId, this.index);
  }

  /**
   * Takes an action, after any operation in progress that it has to wait for. An illegal one sets
   * `refusedAction`.
   */
  act(action: unknown): void {
    const frame = findActionFrame(this, action);
    if (frame !== this.index) this.send({ type: 'GOTO', frame });
    const { steps, refusal } = prepareAction(this.scenario, this.frame.state, action);
    if (refusal === null) this.actInTurn([...steps, action]);
    else this.#refuse(action, refusal);
  }

  /** Takes several actions, and plays them frame by frame, under a summary if there is one. */
  actInTurn(actions: readonly unknown[], summary?: string): void {
    keepClockRunning(this, () => {
      const first = this.index + 1;
      if (!actions.every((action) => this.#take(action)) || this.index <= first) return;
      const end = this.index;
      this.send({ type: 'GOTO', frame: first });
      this.narrator.playConsequences(end, undefined, summary);
    });
  }

  /** End of the consequences that are playing; `null` if none are. */
  get consequencesEnd(): number | null {
    return this.playback === 'consequences' ? this.playEnd : null;
  }

  /** Returns whether the action was legal. */
  #take(action: unknown): boolean {
    try {
      const { timeline, branch, index } = this;
      const result = playAction(timeline, branch.id, index, action);
      const presses = { ...getPressesUpTo(branch, index), [index + 1]: true };
      if (this.frame === this.#pressedFrame) presses[index] = false;
      this.timeline = addPresses(result, presses);
      this.#load(result.branch, index + 1);
      this.#hasActed = true;
      this.#pressedFrame = this.frame;
      queueMicrotask(() => (this.#pressedFrame = null));
      return true;
    } catch (error) {
      if (!(error instanceof IllegalAction)) throw error;
      const reason = this.scenario.engine.refusalReason(this.frame.state, action);
      this.#refuse(action, reason ?? error.message);
      return false;
    }
  }

  #refuse(action: unknown, reason: string): void {
    this.#actor.send({ type: this.mode === 'playing' ? 'PAUSE' : 'DISMISS' });
    this.#remarks = { ...this.#remarks, refusedAction: { action, reason } };
  }

  /** Repeats the reader's run under another configuration, and shows the corresponding frame. */
  configure(config: unknown, { note, play, ...options }: ConfigureOptions = {}): void {
    const frame = (this.scenario.engine.isContinuous ? null : this.consequencesEnd) ?? this.index;
    const result = changeConfig(this.timeline, {
      ...options,
      config,
      branch: this.branchId,
      frame,
    });
    this.describeSettings = options.describeSettings;
    this.replacedRuns.keepIfOverwritten(result.timeline);
    keepClockRunning(this, () => this.show(result));
    play?.();
    // A literal replay shows its refusal when it gets there.
    if (play && options.isLiteral) return;
    const settingNote = result.hasLeftActions ? NEW_RUN_NOTE : this.branch.stop?.message;
    const notes = [this.scenario.explainConfig?.(config), settingNote ?? note];
    this.#remarks = { settingNote: notes.filter(Boolean).join(' ') || null };
  }

  /** The reader's latest action on this branch; `null` at frames before it. */
  get lastAction(): unknown {
    return getLastDeviation(this.timeline, this.branchId, this.index)?.action ?? null;
  }

  /** Replaces `lastAction`. Throws `IllegalAction`. */
  replaceLastAction(action: unknown): void {
    const { at } = getLastDeviation(this.timeline, this.branchId, this.index)!;
    this.timeline = replaceLastAction(this.timeline, this.branchId, action);
    this.#load(this.branchId, at + 1);
  }

  /** Replaces the timeline. Goes to the last frame of branch `end`, or stays if it is `null`. */
  setTimeline(timeline: Timeline, end: number | null): void {
    this.timeline = timeline;
    const branch = end ?? this.branchId;
    this.#load(branch, end === null ? this.index : getBranch(timeline, end).frames.length - 1);
  }

  /** Stays at the frame index, or from frame 0 goes to the branch's latest action. */
  showBranch(branch: number): void {
    const latest = getBranch(this.timeline, branch).run.deviations.at(-1);
    this.#load(branch, this.index === 0 && latest ? latest.at + 1 : this.index);
  }

  setStepSize(stepSize: number): void {
    this.stepSize = stepSize;
    this.#loadStops(this.index);
  }

  /** Starts over with another scenario. Throws nothing: its own course is always legal. */
  open(start: PlayerOptions): void {
    const opened = openStart(start);
    this.#clip = null;
    this.replacedRuns.replaceWith({ ...opened, usedHint: hasGivenActions(opened) });
    this.#remarks = { notice: opened.notice };
  }

  /** Shows a position, without keeping the current one. */
  show({ timeline, branch, frame, display, usedHint = this.#usedHint }: Position): void {
    this.#usedHint = usedHint;
    this.#hasActed = false;
    const { engine, id } = timeline.scenario;
    if (display || id !== this.scenario.id) this.display.values = display ?? {};
    if (engine !== this.scenario.engine) this.stepSize = engine.initialStepSize ?? this.stepSize;
    this.stepSize = Math.min(this.stepSize, engine.stepSizes.length - 1);
    this.branchId = 0;
    this.timeline = timeline;
    this.#load(branch, frame);
  }

  #load(branch: number, frame: number): void {
    this.#isOwnRun = true;
    this.branchId = branch;
    this.#loadStops(frame);
  }

  #loadStops(frame: number): void {
    const bounds = this.#bounds;
    const stops = listStops(this.scenario, this.frames, this.stepSize, bounds);
    this.send({ type: 'LOAD', frame, ...bounds, stops });
  }

  destroy(): void {
    this.#actor.stop();
  }
}

type Selection = Readonly<Record<string, number>>;
