/** Time that a host gets to adjust the iframe to the reported height. */
const HOST_DELAY_MS = 300;

/**
 * Keeps picture, caption and bar in view in an iframe of fixed height. If they would not fit, the
 * attribute `data-low` moves the figure's state and legend below the bar.
 */
export function keepBarInView(root: HTMLElement): void {
  const arrange = (): void => {
    root.removeAttribute('data-low');
    const ends = [...root.querySelectorAll(':scope > .caption, .transport')];
    const bottom = Math.max(...ends.map((end) => end.getBoundingClientRect().bottom));
    // The iframe of a hidden slide has no height.
    const isLow = window.innerHeight > 0 && bottom + window.scrollY > window.innerHeight + 2;
    root.toggleAttribute('data-low', isLow);
  };
  setTimeout(() => {
    arrange();
    window.addEventListener('resize', arrange);
  }, HOST_DELAY_MS);
}
