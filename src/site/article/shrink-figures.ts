/**
 * Tells `columns.css` by how much a figure beside the text is higher than its room. The style sheet
 * limits that excess, and shrinks the figure by it.
 */

/** Greatest height of each figure in its present room, so that a step does not enlarge it again. */
const measured = new WeakMap<Element, { readonly room: string; readonly height: number }>();

function shrink(mount: HTMLElement): void {
  const figure = mount.querySelector<HTMLElement>(':scope > .teaching');
  const { display, paddingTop, paddingBottom } = getComputedStyle(mount);
  if (!figure?.offsetHeight || display !== 'flex') return;
  const free =
    mount.clientHeight - Number.parseFloat(paddingTop) - Number.parseFloat(paddingBottom);
  const room = `${mount.clientWidth} ${free} ${figure.dataset.scenario}`;
  const last = measured.get(mount);
  const height = Math.max(figure.offsetHeight, last?.room === room ? last.height : 0);
  measured.set(mount, { room, height });
  if (height > free) figure.style.setProperty('--shrunk', String(free / height));
  else figure.style.removeProperty('--shrunk');
}

const resizes = new ResizeObserver((entries) => {
  for (const { target } of entries)
    if (target.isConnected) shrink(target.closest('.figure-mount')!);
});

export function shrinkToFit(mount: HTMLElement): void {
  if (!mount.closest('.narrative')) return;
  mount.dataset.shrinks = '';
  resizes.observe(mount);
  resizes.observe(mount.querySelector(':scope > .figure')!);
}
