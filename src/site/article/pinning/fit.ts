import { getBox, type Slot } from './slots.ts';

/**
 * Parts that a pinned figure drops to fit, cumulatively, each with the smallest zoom that is accepted
 * before more is dropped. `extras` is whatever a stage has below its picture, unless `data-kept`.
 */
const LEVELS = [
  { dropped: '', minZoom: 0.92 },
  { dropped: 'legend', minZoom: 0.8 },
  { dropped: 'legend state', minZoom: 0.8 },
  { dropped: 'legend state extras', minZoom: 0 },
] as const;
/** Zoom at which a picture rather exceeds the preferred height than shrinks further. */
const PREFERRED_MIN_ZOOM = 0.7;
const MIN_ZOOM = 0.45;

/** Heights that a pinned figure may have, in CSS pixels. */
export interface Room {
  readonly preferred: number;
  /** Height beyond which the figure would cover the sentence that it illustrates. */
  readonly limit: number;
}

/** Returns the distance from the top of a stage to the end of its picture and of the kept parts. */
function measurePicture(stage: Element): number {
  const parts = [...stage.querySelectorAll('.picture, [data-kept]')];
  const bottoms = parts.filter((part) => part.checkVisibility()).map((part) => getBox(part).bottom);
  return Math.ceil(Math.max(...bottoms) - getBox(stage).top) + 4;
}

/** Fits a pinned figure into its room, by dropping parts and zooming the rest. Returns the zoom. */
export function fitPinnedFigure({ element, figure }: Slot, { preferred, limit }: Room): number {
  const { style, dataset } = element;
  const stage = figure.querySelector('.stage')!;
  style.setProperty('--zoom', '1');
  style.removeProperty('--room');
  const getZoomFor = (height: number): number => {
    const zoomed = getBox(figure.querySelector('.caption')!).top - getBox(stage).top;
    return Math.min(1, 1 - (getBox(figure).height - height + 1) / zoomed);
  };
  for (const { dropped, minZoom } of LEVELS) {
    dataset.dropped = dropped;
    if (dropped.includes('extras')) {
      style.removeProperty('--picture-height');
      style.setProperty('--picture-height', `${measurePicture(stage)}px`);
    }
    if (getZoomFor(preferred) >= minZoom) break;
  }
  const legibleZoom = Math.max(getZoomFor(preferred), PREFERRED_MIN_ZOOM);
  const zoom = Math.max(MIN_ZOOM, Math.min(legibleZoom, getZoomFor(limit)));
  style.setProperty('--zoom', String(zoom));
  return zoom;
}
