import { type AnyScenario, loadConfig } from '#core/engine.ts';
import { capitalize } from '#core/format.ts';
import { runInSlices, yieldToEventLoop } from '#core/slices.ts';
import { resolveFrame, type Timeline } from '#core/timeline.ts';
import { planCatchUp } from './catch-up.ts';
import type { FrameRequest } from './figure-events.ts';
import type { Player } from './player.svelte.ts';
import { prepareTimeline } from './prepare-timeline.ts';
import type { Position } from './replaced-runs.svelte.ts';
import { retryLoad } from './retry-load.ts';

const prefersReducedMotion = (): boolean =>
  globalThis.matchMedia?.('(prefers-reduced-motion: reduce)').matches ?? false;

/**
 * Moves a player to the frames that the text asks for. A run that the reader has made is left only
 * on a press, and is then kept, so that the reader can return to it.
 */
export class TextFollower {
  readonly #player: Player;
  readonly #scenarios: readonly AnyScenario[];
  readonly #switchScenario: (open: () => void) => void;
  readonly #opening: { readonly timeline: Timeline; readonly index: number };
  /** Main lines of the scenarios that the text has asked for, by ID. */
  readonly #timelines = new Map<string, Promise<Timeline>>();
  /** Latest request, which an own run postpones. */
  #request: FrameRequest = { figure: '' };
  /** Revision of the player that the text has made, or has accepted. */
  #revision: object;
  /** Frame that the text has asked for. */
  #target = $state.raw<{ readonly timeline: Timeline; readonly index: number }>();
  #ownRun = $state.raw<Position>();
  isLoading = $state(false);

  /** `switchScenario` wraps each replacement of the player's run, and has to call `open`. */
  constructor(
    player: Player,
    scenarios: readonly AnyScenario[],
    switchScenario: (open: () => void) => void,
  ) {
    this.#player = player;
    this.#scenarios = scenarios;
    this.#switchScenario = switchScenario;
    this.#opening = { timeline: player.timeline, index: player.index };
    this.#timelines.set(player.scenario.id, Promise.resolve(player.timeline));
    this.#revision = $state.raw(player.revision);
  }

  /** Whether the figure shows the result of the reader's action, setting, preset or link. */
  get hasOwnRun(): boolean {
    return this.#player.revision !== this.#revision;
  }

  /** Whether the figure has left an own run to follow the text. */
  get canReturn(): boolean {
    return this.#ownRun !== undefined && !this.hasOwnRun;
  }

  /** Whether the figure neither shows the frame that the text has asked for, nor is on its way. */
  get isAway(): boolean {
    const { timeline, index, isCatchingUp } = this.#player;
    if (this.isLoading || isCatchingUp) return false;
    return this.hasOwnRun || timeline !== this.#target?.timeline || index !== this.#target.index;
  }

  get isInOpeningScenario(): boolean {
    return this.#player.scenario.id === this.#opening.timeline.scenario.id;
  }

  /** Shows a requested frame, or prepares its scenario. Waits for `ready` first, if it is given. */
  async handle(request: FrameRequest, ready?: Promise<void>): Promise<void> {
    const id = request.scenario ?? this.#opening.timeline.scenario.id;
    if (request.cause === 'preload') {
      // A failure is reported when the scenario is needed.
      await this.#load(id).catch(() => {});
      return;
    }
    this.#request = request;
    const isPostponed = (): boolean => request.cause === 'scroll' && this.hasOwnRun;
    this.isLoading = !isPostponed();
    try {
      await ready;
      const timeline = await this.#load(id);
      // A scroll event is part of a display frame, which must not wait for the new picture.
      if (request.cause === 'scroll') await yieldToEventLoop();
      if (request === this.#request && !isPostponed()) this.#show(timeline, request);
    } catch (error) {
      const { message } = error as Error;
      if (request === this.#request) this.#player.notice = capitalize(message).replace(/\.?$/, '.');
    } finally {
      if (request === this.#request) this.isLoading = false;
    }
  }

  /** Leaves the reader's own run for the frame that the text has last asked for. */
  readonly followText = (): Promise<void> => this.handle({ ...this.#request, cause: 'press' });

  readonly returnToOwnRun = (): void => {
    this.#switchScenario(() => this.#player.replacedRuns.restore(this.#ownRun));
  };

  /** Counts the current run as one of the text, which scrolling may replace. */
  adoptRun(): void {
    this.#revision = this.#player.revision;
  }

  #load(id: string): Promise<Timeline> {
    const known = this.#timelines.get(id);
    if (known) return known;
    const scenario = this.#scenarios.find((each) => each.id === id);
    if (!scenario) return Promise.reject(new Error(`this figure has no run called “${id}”`));
    const timeline = retryLoad(() => loadConfig(scenario)).then((loaded) =>
      runInSlices(prepareTimeline(loaded)),
    );
    this.#timelines.set(id, timeline);
    timeline.catch(() => this.#timelines.delete(id));
    return timeline;
  }

  #show(timeline: Timeline, { frame, isLeadIn, cause }: FrameRequest): void {
    const player = this.#player;
    // The notice about a refused link has to outlast the jump to that link's figure.
    const notice = this.#target === undefined && cause === 'scroll' ? player.notice : null;
    const opening = timeline === this.#opening.timeline ? this.#opening.index : undefined;
    const named = frame === undefined ? (opening ?? 0) : resolveFrame(timeline, 0, frame);
    const isSameRun = timeline === player.timeline && !this.hasOwnRun;
    if (!isSameRun) this.#open(timeline, named);

    // The opening frame has the figure's question, which introduces it better than a caption.
    const isOpening = frame === undefined || (isLeadIn && opening !== undefined && opening < named);
    const before = player.stops.findLast((stop) => stop < named) ?? named;
    const index = isOpening ? (opening ?? named) : isLeadIn ? before : named;
    this.#target = { timeline, index };
    if (isSameRun && index > player.index && !isOpening && !prefersReducedMotion()) {
      const { isContinuous = false } = timeline.scenario.engine;
      const plan = planCatchUp(player.stops, player.index, index, isContinuous);
      player.send({ type: 'PLAY_VIA', ...plan });
    } else player.send({ type: 'GOTO', frame: index });
    player.notice = notice;
    player.isUntouched = Boolean(isOpening);
    player.isUnannounced = cause === 'scroll';
  }

  #open(timeline: Timeline, frame: number): void {
    const player = this.#player;
    if (this.hasOwnRun) {
      this.#ownRun = player.position;
      player.replacedRuns.keep();
    }
    this.#switchScenario(() => player.show({ timeline, branch: 0, frame }));
    this.adoptRun();
  }
}
