import { type AnyScenario, loadConfig } from '#core/engine.ts';
import { runInSlices } from '#core/slices.ts';
import { createMainRun, type Deviation, openRunSliced } from '#core/timeline.ts';
import { prepareTimeline } from '../loading/prepare-timeline.ts';
import { retryLoad } from '../loading/retry-load.ts';
import type { Player } from '../player.svelte.ts';

interface Options {
  readonly player: Pick<Player, 'timeline' | 'display' | 'open' | 'showNotice'>;
  /** Scenarios that the figure can show. */
  readonly scenarios: () => readonly AnyScenario[];
  /** Wrapper around the replacement of the scenario, which has to call `open`. */
  readonly switchScenario: (open: () => void) => void;
  /** Shows a view by its name, or else the picture. */
  readonly showView: (name: string | undefined) => Promise<void>;
}

/** Opens scenarios, links and saved runs in a player; the latest request counts. */
export class Navigation {
  readonly #options: Options;
  /** Number of requests so far: a scenario that is slow to fetch must not replace a later one. */
  #requests = 0;

  constructor(options: Options) {
    this.#options = options;
  }

  async open(
    definition: AnyScenario,
    deviations: readonly Deviation[] = [],
    frame = 0,
  ): Promise<void> {
    const request = ++this.#requests;
    const scenario = await retryLoad(() => loadConfig(definition));
    const main = await runInSlices(prepareTimeline(scenario));
    const timeline = await runInSlices(
      openRunSliced(main, { ...createMainRun(scenario), deviations }),
    );
    if (request !== this.#requests) return;
    const opened = { timeline, branch: timeline.nextId - 1, frame, notice: null };
    this.#options.switchScenario(() => this.#options.player.open({ scenario, opened }));
  }

  /** Abandons the scenario that is being opened, if any. */
  cancel(): void {
    this.#requests += 1;
  }

  async followLink(scenario: AnyScenario, link: URLSearchParams): Promise<void> {
    const { player } = this.#options;
    const base = scenario === player.timeline.scenario ? player.timeline : undefined;
    // Fetched only where there is a link to follow.
    const { openPageLink } = await retryLoad(() => import('./open-link.ts'));
    player.open({ scenario, opened: await openPageLink(scenario, link, base) });
    player.display.readLink(link);
  }

  async openFile(file: File): Promise<void> {
    this.cancel();
    const { openSavedRun } = await import('./saved-run.ts');
    const { player, scenarios, showView } = this.#options;
    await openSavedRun(player, file, scenarios(), showView);
  }
}
