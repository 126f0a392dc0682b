import type { SlideFile } from './slide-file-data.ts';
import { MAX_SHARE } from './slide-fit.ts';

/** Share of the window's width that a what-if takes. */
export const WHAT_IF_SHARE = 0.94;
/** Aspect ratio below which the live figure is upright, as in `player/layout/breakpoints.ts`. */
const MAX_COLUMN_ASPECT = 1.3;

/**
 * Formats the shadow DOM of a slide file's element. Only the two struts are in the flow. The first
 * gives the element a natural and a minimal width, and the second its height. Any style of the
 * speaker's overrides those of `:host`.
 */
export const formatShadow = ({ sheet, band, caption }: SlideFile['colours']): string => `<style>
  :host { --slide: var(--lockstep-slide, 720px); display: inline-block; width: 100%; height: fit-content; contain: layout }
  :host(.r-stretch), :host(.stretch) { display: block }
  .width { display: grid; grid: 0 / minmax(calc(.4 * var(--slide)), calc(4 / 3 * var(--slide))); contain: paint }
  .height { width: 100%; aspect-ratio: 4 / 5; max-height: var(--lockstep-room, calc(${MAX_SHARE} * var(--slide))) }
  figure, iframe, button { position: absolute; inset: 0; width: 100%; height: 100%; margin: 0; border: 0 }
  figure { display: grid; grid: minmax(0, 1fr) auto / minmax(0, 3fr) minmax(0, 1fr); container-type: size; background: ${sheet}; print-color-adjust: exact }
  img { grid-area: 1 / 1 / 2 / 3; width: 100%; height: 100%; object-fit: contain }
  figcaption { grid-area: 2 / 1 / 3 / 3; display: grid; align-items: center; box-sizing: content-box; min-height: 2.5em; padding: .25em .9em; font: max(14px, min(2.2cqw, 5cqh)) / 1.25 sans-serif; text-align: left; background: ${band}; color: ${caption} }
  @container (aspect-ratio < ${MAX_COLUMN_ASPECT}) { .wide { display: none } }
  @container (aspect-ratio >= ${MAX_COLUMN_ASPECT}) { .upright { display: none } }
  @container (aspect-ratio > 2.6) { img { grid-area: 1 / 1 / 3 / 2 } figcaption { grid-area: 1 / 2 / 3 / 3; font-size: min(1.8cqw, 7cqh) } }
  iframe:not(.ready), .unknown ~ iframe { opacity: 0; pointer-events: none }
  button { z-index: 1; background: none; cursor: pointer }
  .what-if { position: absolute; inset: 0; z-index: 2; width: auto; height: auto; margin: 0; padding: 0; border: 0; overflow: hidden; background: #000c; cursor: pointer; color: white; font: min(2.6vh, 4vw) / 5vh sans-serif; text-align: center }
  .what-if:popover-open { position: fixed }
  .what-if iframe { inset: 5% calc(50% * (1 - ${WHAT_IF_SHARE})); width: calc(100% * ${WHAT_IF_SHARE} / var(--scale, 1)); height: calc(90% / var(--scale, 1)); scale: var(--scale, 1); transform-origin: 0 0 }
  @media screen { figure:not(.unknown):has(~ .ready) { visibility: hidden } }
  @media print { iframe, button, .what-if { display: none } }
</style><div class="width"></div><div class="height"></div>
<figure><img class="wide"><img class="upright"><figcaption></figcaption></figure><button title="Try something else in this figure"></button>`;
