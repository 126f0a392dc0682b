import { getFoldingCaption, type Scene } from './marks.ts';

/** Two rows. A lower state is left to the expanded figure. */
const MIN_STATE_PX = 48;
/** A smaller picture would be unreadable. */
const MIN_SCALE = 0.8;

/**
 * Fits a piece's figure, whose picture is drawn for a whole phone screen, into the height that
 * `narrative.css` allows a docked one. The state gives way first, and then the picture shrinks.
 * Returns whether the figure fits. `piece-reading.css` applies the result.
 */
export function fitPiece(scene: Scene, figure: HTMLElement): boolean {
  const stage = figure.querySelector<HTMLElement>(':scope > .stage')!;
  const state = figure.querySelector<HTMLElement>(':scope > .side > .state');
  const { dataset, style } = scene.slot;
  delete dataset.fit;
  const limit = Number.parseFloat(getComputedStyle(figure).maxHeight);
  dataset.fit = 'measuring';
  const room = limit - figure.offsetHeight;
  const roomWhileReading = room + (getFoldingCaption(scene)?.offsetHeight ?? 0);
  const hasState = state && (roomWhileReading >= MIN_STATE_PX || figure.closest('.keeps-controls'));
  const excess = Math.max(0, (hasState ? MIN_STATE_PX : 0) - roomWhileReading);
  const scale = 1 - excess / stage.offsetHeight;
  style.setProperty('--state-height', `${Math.max(room, MIN_STATE_PX)}px`);
  style.setProperty('--picture-excess', `${excess}px`);
  style.setProperty('--picture-scale', String(scale));
  dataset.fit = hasState ? 'with-state' : 'without-state';
  return scale >= MIN_SCALE;
}
