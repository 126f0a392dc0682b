/** Tests whether the reader's system, or the page around an embedded figure, has turned motion off. */
export const isMotionOff = (): boolean =>
  typeof document !== 'undefined' &&
  (document.documentElement.dataset.motion === 'off' ||
    matchMedia('(prefers-reduced-motion: reduce)').matches);
