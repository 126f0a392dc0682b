/** Smallest size of a compared picture, relative to its size in a figure that is not enlarged. */
const MIN_SCALE = 0.84;
/** A view is not made lower than this, in CSS pixels. */
const MIN_VIEW_HEIGHT_PX = 280;
const BAND = ':scope > :is(.caption, footer, .branches)';
const STAGES = ':scope > .stage, :scope > .opposite > .stage';
const PROPERTIES = ['--compared-room', '--compared-scale', '--compared-cut'];

/**
 * Fits both halves of a simulator's comparison above its caption. Pictures shrink by one factor, and
 * views get the height that is left. Returns its cleanup.
 */
export function fitComparison(opposite: HTMLElement): (() => void) | undefined {
  const figure = opposite.parentElement!;
  if (!figure.matches('.simulator')) return undefined;
  const list = (selector: string) => [...figure.querySelectorAll<HTMLElement>(selector)];
  const stages = list(STAGES);
  /** Greatest height of a picture so far, since a scale that followed each step would be restless. */
  let height = 0;

  function update(): void {
    const enlargement = figure.getBoundingClientRect().width / figure.offsetWidth;
    const scrolled = figure.matches('.expanded') ? figure.scrollTop : scrollY;
    const top = stages[0]!.getBoundingClientRect().top + scrolled;
    const band = list(BAND).reduce((sum, part) => sum + part.offsetHeight, 0);
    const room = Math.floor((innerHeight - top) / enlargement - band) - 6;
    if (!('viewing' in figure.dataset))
      height = Math.max(height, ...stages.map((stage) => stage.offsetHeight));
    const scale = Math.min(1, Math.max(MIN_SCALE / enlargement, room / height));
    const values = [`${Math.max(room, MIN_VIEW_HEIGHT_PX)}px`, scale, `${(scale - 1) * height}px`];
    for (const [i, name] of PROPERTIES.entries()) figure.style.setProperty(name, String(values[i]));
  }

  let request = 0;
  // Resizing an element in its own observer's callback is reported as an error.
  const resizes = new ResizeObserver(() => {
    cancelAnimationFrame(request);
    request = requestAnimationFrame(update);
  });
  for (const part of [figure, ...stages]) resizes.observe(part);
  update();
  return () => {
    cancelAnimationFrame(request);
    resizes.disconnect();
    for (const name of PROPERTIES) figure.style.removeProperty(name);
  };
}
