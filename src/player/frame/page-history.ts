import { getPageUrl } from '../page-url.ts';
import { MAX_KEPT_RUNS, type Position } from '../replaced-runs.svelte.ts';
import { getFrameLink } from '../share/frame-link.ts';
import type { FigureState } from './figure-state.svelte.ts';
import { type SavedFigure, saveFigure } from './saved-figure.ts';

/** State of a page's entry in the browser's history. */
export interface HistoryEntry {
  readonly key: number;
  /** The reader's branches in each figure, by its ID. An address has at most one branch. */
  readonly figures: Readonly<Record<string, SavedFigure>>;
}

/**
 * Stores a figure's branches in its page's entry. A simulator also keeps its run in the address, and
 * gives each replaced run an entry of its own.
 */
export class PageHistory {
  readonly #figure: FigureState;
  /** Positions of the entries that the reader has left. Unlike an address, they have all branches. */
  readonly #positions = new Map<number, Position>();
  #key: number = history.state?.key ?? Math.random();

  constructor(figure: FigureState) {
    this.#figure = figure;
    // A link to a heading makes a new entry, which has no state.
    if (!figure.options.simulator) window.addEventListener('hashchange', () => this.update());
    // A frame shares its history with the page around it.
    if (window.parent !== window || !figure.options.simulator) return;
    figure.player.replacedRuns.onkeep = () => this.#addEntry();
    window.addEventListener('popstate', ({ state }) => this.#showEntry(state));
  }

  update(): void {
    const { options, id } = this.#figure;
    const entry: HistoryEntry = {
      key: this.#key,
      figures: { ...history.state?.figures, [id]: saveFigure(this.#figure) },
    };
    history.replaceState(entry, '', options.simulator && this.#getAddress());
  }

  #getAddress(): string {
    const { player, topic, id, views, scenarios } = this.#figure;
    // Without a fragment, a reload does not scroll.
    return (
      getFrameLink(player, topic, id, views.selected, scenarios)?.split('#')[0] ??
      getPageUrl().pathname
    );
  }

  #leaveEntry(nextKey: number): void {
    this.#positions.set(this.#key, this.#figure.player.position);
    for (const key of [...this.#positions.keys()].slice(0, -MAX_KEPT_RUNS))
      this.#positions.delete(key);
    this.#key = nextKey;
  }

  #addEntry(): void {
    this.update();
    this.#leaveEntry(Math.random());
    history.pushState({ key: this.#key }, '');
  }

  #showEntry(entry: HistoryEntry | null): void {
    // A link to a fragment makes an entry for the same run.
    if (!entry || entry.key === this.#key) return;
    const position = this.#positions.get(entry.key);
    if (!position) {
      location.reload();
      return;
    }
    this.#leaveEntry(entry.key);
    this.#figure.navigation.cancel();
    this.#figure.player.replacedRuns.restore(position);
  }
}
