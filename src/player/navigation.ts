import { type AnyScenario, loadConfig } from '#core/engine.ts';
import { runInSlices } from '#core/slices.ts';
import {
  createMainRun,
  type Deviation,
  openRunSliced,
  openTimelineSliced,
} from '#core/timeline.ts';
import type { FrameRequest } from './figure-events.ts';
import { isOfflinePage } from './page-url.ts';
import type { Player } from './player.svelte.ts';

interface Options {
  readonly player: Player;
  /** Scenarios that the figure can show. */
  readonly scenarios: () => readonly AnyScenario[];
  /** Wrapper around the replacement of the scenario, which has to call `open`. */
  readonly switchScenario: (open: () => void) => void;
}

/** Opens scenarios, links and saved runs in a player; the latest request counts. */
export class Navigation {
  readonly #options: Options;
  /** Number of requests so far: a scenario that is slow to fetch must not replace a later one. */
  #requests = 0;
  /** Number of clicked requests whose scenario is loading. Scrolling does not override them. */
  #pending = 0;

  constructor(options: Options) {
    this.#options = options;
  }

  async open(
    definition: AnyScenario,
    deviations: readonly Deviation[] = [],
    frame = 0,
  ): Promise<void> {
    const request = ++this.#requests;
    const scenario = await loadConfig(definition);
    const main = await runInSlices(openTimelineSliced(scenario));
    const timeline = await runInSlices(
      openRunSliced(main, { ...createMainRun(scenario), deviations }),
    );
    if (request !== this.#requests) return;
    const opened = { timeline, branch: timeline.nextId - 1, frame, notice: null };
    this.#options.switchScenario(() => this.#options.player.open({ scenario, opened }));
  }

  /** Shows a frame that a sentence points to, of this scenario or of another one. */
  async handleRequest({ frame, scenario: id, isFromScroll = false }: FrameRequest): Promise<void> {
    const { player, scenarios } = this.#options;
    // Scrolling never leaves a run that the reader has made.
    const isOwnRun = player.scenario.hasCustomConfig || player.branchId !== 0;
    if (frame === undefined || (isFromScroll && (this.#pending > 0 || isOwnRun))) return;
    this.#requests += 1;
    const other = scenarios().find((scenario) => scenario.id === id);
    if (other && (other.id !== player.scenario.id || player.scenario.hasCustomConfig)) {
      this.#pending += isFromScroll ? 0 : 1;
      await this.open(other);
      this.#pending -= isFromScroll ? 0 : 1;
      if (player.scenario.id !== other.id) return;
    }
    player.goto(frame);
    player.isUnannounced = isFromScroll;
  }

  async followLink(scenario: AnyScenario, link: URLSearchParams): Promise<void> {
    const { player } = this.#options;
    const base = scenario === player.scenario ? player.timeline : undefined;
    // Fetched only where there is a link to follow.
    const { FILE_LIMITS, LINK_LIMITS, openLink } = await import('#core/link.ts');
    const limits = isOfflinePage() ? FILE_LIMITS : LINK_LIMITS;
    player.open({ scenario, opened: await openLink(scenario, link, { limits, base }) });
  }

  async openFile(file: File): Promise<void> {
    this.#requests += 1;
    const { openSavedRun } = await import('./saved-run.ts');
    await openSavedRun(this.#options.player, file, this.#options.scenarios());
  }
}
