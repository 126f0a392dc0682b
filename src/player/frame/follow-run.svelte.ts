import type { FigureState } from './figure-state.svelte.ts';
import type { HistoryEntry, PageHistory } from './page-history.ts';

/** Browsers limit the rate of history changes. */
const UPDATE_DELAY_MS = 300;

/** Tests whether a figure has a fixed place in a simulator's page, an article or a piece. */
const ownsHistory = ({ options }: FigureState): boolean =>
  !options.onleave && Boolean(options.simulator ?? options.text);

/** Keeps the page's entry in the history up to date. Call while a component is initialized. */
export function followRunInHistory(figure: FigureState): void {
  const { player, views } = figure;
  /** Fetched when the reader first changes something. */
  let pageHistory: Promise<PageHistory> | undefined;
  $effect(() => {
    if (!figure.isReady || !ownsHistory(figure)) return;
    void [player.position, views.selected];
    const hasChanged = figure.options.simulator
      ? !player.isUntouched || player.display.parameter || views.selected
      : figure.player.isOwnRun || player.display.parameter;
    if (player.notice || !(hasChanged || pageHistory)) return;
    pageHistory ??= import('./page-history.ts').then((module) => new module.PageHistory(figure));
    const timer = setTimeout(async () => (await pageHistory)!.update(), UPDATE_DELAY_MS);
    return () => clearTimeout(timer);
  });
}

/** Shows the branches that the page had before a reload. Returns whether it did. */
export async function restoreFromHistory(figure: FigureState): Promise<boolean> {
  const { figures }: Partial<HistoryEntry> = (ownsHistory(figure) && history.state) || {};
  const saved = figures?.[figure.id];
  if (!saved) return false;
  const module = await import('./saved-figure.ts').catch(() => null);
  return module?.restoreFigure(figure, saved) ?? false;
}
