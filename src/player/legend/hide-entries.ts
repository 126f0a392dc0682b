/**
 * Hides legend entries without changing the layout. The others are shifted over the gaps, because in
 * another order they could wrap differently, and change the figure's height.
 */

function closeGaps(legend: HTMLElement): void {
  const entries = [...legend.children] as HTMLElement[];
  const hidden = entries.filter((entry) => 'undrawn' in entry.dataset);
  const locate = (entry: HTMLElement): readonly [x: number, y: number] => [
    entry.offsetLeft - legend.offsetLeft,
    entry.offsetTop - legend.offsetTop,
  ];
  const places = entries.map(locate);
  for (const entry of hidden) entry.style.order = '1';
  const targets = entries.map(locate);
  for (const [i, entry] of entries.entries()) {
    const [[x, y], [toX, toY]] = [places[i]!, targets[i]!];
    entry.style.order = '';
    entry.style.setProperty('--legend-shift', `${toX - x}px ${toY - y}px`);
  }
}

function closeGapsAround(elements: readonly Element[]): void {
  for (const legend of new Set(elements.map((element) => element.closest('ul'))))
    if (legend?.isConnected) closeGaps(legend);
}

const resizes = new ResizeObserver((changes) =>
  closeGapsAround(changes.map(({ target }) => target)),
);

/** Shows all of the entries but the `hidden` ones. */
export function hideEntries(entries: readonly HTMLElement[], hidden: readonly HTMLElement[]): void {
  for (const entry of entries) {
    entry.toggleAttribute('data-undrawn', hidden.includes(entry));
    resizes.observe(entry);
    resizes.observe(entry.parentElement!);
  }
  closeGapsAround(entries);
}
