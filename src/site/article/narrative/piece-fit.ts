import { getFoldingCaption, type Scene } from './marks.ts';

/** Three rows. A state with less room is left to the expanded figure. */
const USEFUL_STATE_PX = 72;
/** One row of the controls that the text names. */
const MIN_STATE_PX = 48;
/** A smaller picture would be unreadable. */
const MIN_SCALE = 0.8;

/** Heights with which each figure has docked, and of the picture that was last fitted. */
const fitted = new WeakMap<Scene, { readonly figure: number; stage: number }>();

const getStage = ({ mount }: Scene): HTMLElement => mount.querySelector('.figure > .stage')!;

/** The state gives way first, and then the picture shrinks. `piece-reading.css` applies the result. */
function fitInto(scene: Scene, limit: number): boolean {
  const stage = getStage(scene);
  const figure = stage.parentElement!;
  const { dataset, style } = scene.slot;
  dataset.fit = 'measuring';
  const room = limit - figure.offsetHeight;
  const roomWhileReading = room + (getFoldingCaption(scene)?.offsetHeight ?? 0);
  const hasState = room >= USEFUL_STATE_PX || figure.closest('.keeps-controls');
  const excess = Math.max(0, (hasState ? MIN_STATE_PX : 0) - roomWhileReading);
  const scale = Math.max(MIN_SCALE, 1 - excess / stage.offsetHeight);
  style.setProperty('--state-height', `${Math.max(room, MIN_STATE_PX)}px`);
  style.setProperty('--picture-excess', `${(1 - scale) * stage.offsetHeight}px`);
  style.setProperty('--picture-scale', String(scale));
  dataset.fit = hasState ? 'with-state' : 'without-state';
  return scale > MIN_SCALE;
}

/**
 * Fits a piece's figure, whose picture is drawn for a whole phone screen, into the height that
 * `narrative.css` allows a docked one. Returns whether it fits.
 */
export function fitPiece(scene: Scene, figure: HTMLElement): boolean {
  delete scene.slot.dataset.fit;
  const fits = fitInto(scene, Number.parseFloat(getComputedStyle(figure).maxHeight));
  fitted.set(scene, { figure: figure.offsetHeight, stage: getStage(scene).offsetHeight });
  return fits;
}

/** Keeps a docked piece off its text when a scenario has a picture of another height. */
export function refitPiece(scene: Scene): void {
  const heights = fitted.get(scene);
  if (!heights || !scene.mount.querySelector('[data-docked] .teaching')) return;
  const { offsetHeight } = getStage(scene);
  if (offsetHeight === heights.stage) return;
  heights.stage = offsetHeight;
  fitInto(scene, heights.figure - (getFoldingCaption(scene)?.offsetHeight ?? 0));
}
