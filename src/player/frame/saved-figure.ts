import type { Position } from '../replaced-runs.svelte.ts';
import { loadPosition, savePosition } from '../saved-position.ts';
import type { FigureState } from './figure-state.svelte.ts';

/** The reader's work in one figure, for a reload of its page. */
export interface SavedFigure {
  /** All branches; `null` if the page and its address determine what is shown. */
  readonly position: string | null;
  /** Whether only a choice of the drawing is the reader's, so that the text may move the figure. */
  readonly followsText: boolean;
  /** Latest run that was replaced; `null` if none was. */
  readonly replaced: string | null;
  readonly canUndo: boolean;
}

export function saveFigure({ player, options, follower }: FigureState): SavedFigure {
  const { branches, scenario } = player.timeline;
  const { latest, canUndo } = player.replacedRuns;
  const isChanged = options.simulator
    ? branches.length > 1 || scenario.hasCustomConfig || latest
    : follower.hasOwnRun || player.display.parameter;
  return {
    position: isChanged ? savePosition(player.position) : null,
    followsText: !follower.hasOwnRun,
    replaced: latest ? savePosition(latest) : null,
    canUndo: canUndo || follower.canReturn,
  };
}

/** Restores a figure, and returns whether that has determined the run that it shows. */
export async function restoreFigure(figure: FigureState, saved: SavedFigure): Promise<boolean> {
  const { player, follower, scenarios } = figure;
  // The entry may be from another version of the site. The address then still applies.
  const load = async (json: string | null): Promise<Position | null> =>
    json ? loadPosition(json, scenarios).catch(() => null) : null;
  const [position, replaced] = await Promise.all([load(saved.position), load(saved.replaced)]);
  if (position) player.show(position);
  if (saved.followsText) follower.adoptRun();
  if (replaced) player.replacedRuns.adopt(replaced, saved.canUndo);
  return position !== null;
}
