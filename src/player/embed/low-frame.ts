/** Time that a host gets to adjust the iframe to the reported height. */
const HOST_DELAY_MS = 300;

/**
 * Keeps picture, caption and bar in view in an iframe of fixed height. If they would not fit, the
 * attribute `data-low` moves the figure's state and legend below the bar. If they still do not, or
 * the figure grows later, `data-holds-bar` holds the bar at the iframe's bottom edge. `layout`
 * resolves once the figure has shrunk.
 */
export function keepBarInView(root: HTMLElement, layout?: Promise<void>): void {
  const reset = (): void => {
    root.removeAttribute('data-low');
    root.removeAttribute('data-holds-bar');
  };
  const arrange = (): void => {
    const ends = [...root.querySelectorAll(':scope > .caption, .transport')];
    const bottom = Math.max(...ends.map((end) => end.getBoundingClientRect().bottom));
    // WebKit's rectangles leave out the zoom, and the page's height does not.
    const needed = Math.min(bottom + window.scrollY, document.documentElement.scrollHeight);
    // The iframe of a hidden slide has no height.
    root.toggleAttribute('data-low', window.innerHeight > 0 && needed > window.innerHeight + 2);
    root.toggleAttribute('data-holds-bar', true);
  };
  // With `view=fit`, the figure chooses its zoom between these two listeners.
  window.addEventListener('resize', reset);
  setTimeout(async () => {
    await layout;
    arrange();
    window.addEventListener('resize', arrange);
  }, HOST_DELAY_MS);
}
