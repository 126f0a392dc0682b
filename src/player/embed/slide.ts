/** Layout width of a slide, which is then scaled to its iframe. */
const WIDTH_PX = 960;
/** Layout width for a tall figure, whose parts then stand side by side. */
const WIDE_WIDTH_PX = 1440;

/** Scales a figure to fill its iframe, with picture and caption whole and no scrolling. */
export function fillFrame(root: HTMLElement): void {
  let width = WIDTH_PX;
  const layOut = () => {
    const { offsetHeight: height } = root;
    if (width === WIDTH_PX && height * window.innerWidth > 1.4 * width * window.innerHeight) {
      width = WIDE_WIDTH_PX;
    }
    root.style.width = `${width}px`;
    root.style.scale = String(
      Math.min(window.innerWidth / width, window.innerHeight / root.offsetHeight),
    );
  };
  layOut();
  new ResizeObserver(layOut).observe(root);
  window.addEventListener('resize', layOut);
}

/**
 * Zooms a full-screen figure so that picture, caption and controls fill the viewport. Returns the
 * function that undoes it.
 */
export function fillScreen(root: HTMLElement): () => void {
  return zoomToFit(root, () => window.innerWidth / WIDTH_PX, 1, root.querySelector('footer')!);
}

/** Zoom below which text is illegible. */
const MIN_ZOOM = 0.65;

/** Shrinks a figure to fit an iframe of fixed height. */
export function fitFrame(root: HTMLElement): void {
  zoomToFit(root, () => 1, MIN_ZOOM, root);
}

/**
 * Reduces the zoom from its maximum until `end` is in the viewport. Returns the cleanup function.
 */
function zoomToFit(
  root: HTMLElement,
  getMaxZoom: () => number,
  minZoom: number,
  end: Element,
): () => void {
  let zoom = 1;
  const setZoom = (to: number) => {
    zoom = Math.max(minZoom, to);
    root.style.zoom = String(zoom);
  };
  /** Only reduces the zoom, since two values could otherwise alternate. */
  const reduceZoom = () => {
    const { top } = root.getBoundingClientRect();
    const height = end.getBoundingClientRect().bottom - top + root.scrollTop * zoom;
    if (height > window.innerHeight + 1) setZoom((zoom * window.innerHeight) / height);
  };
  const observer = new ResizeObserver(reduceZoom);
  const resetZoom = () => {
    setZoom(getMaxZoom());
    reduceZoom();
  };
  resetZoom();
  observer.observe(root.querySelector('.stage')!);
  window.addEventListener('resize', resetZoom);
  return () => {
    observer.disconnect();
    window.removeEventListener('resize', resetZoom);
    root.style.zoom = '';
  };
}
