import { flushSync, mount, tick } from 'svelte';
import type { EmbedContext } from '../embed/context.ts';
import { listDrawnEntries, listEntries, showEntries } from '../legend/drawn-entries.ts';
import { waitForMotion } from '../legend/wait-for-motion.ts';
import { reportFit } from '../talk/report-fit.ts';
import { createFitter } from './fit.ts';
import StateLine from './StateLine.svelte';

/** Adds the line of state above the caption. */
function addStateLine({ root, outlet, player }: EmbedContext): void {
  mount(StateLine, {
    target: root,
    anchor: root.querySelector(':scope > .caption')!,
    props: {
      outlet,
      get caption() {
        return player.caption;
      },
    },
  });
  flushSync();
}

/** Tests whether a fact covers an entry of the legend, with which the facts may share a line. */
function isCrowded(root: HTMLElement): boolean {
  const measure = (elements: Iterable<Element>) =>
    Array.from(elements, (element) => element.getBoundingClientRect());
  const entries = measure(root.querySelectorAll('.side > .legend li:not([hidden])'));
  return measure(root.querySelectorAll('.state-line > *')).some((fact) =>
    entries.some(
      (entry) => entry.right + fact.height / 2 > fact.left && entry.bottom > fact.top + 1,
    ),
  );
}

/** Lays out `view=slide`: the figure fills its viewport, whenever either changes size. */
export function fillFrame(context: EmbedContext): void {
  const { root, player, searchParams } = context;
  root.toggleAttribute('data-top-level', window === window.top);
  // A question needs the room, and the state could give its answer away.
  if (searchParams.get('ask') !== '1') addStateLine(context);
  const fitToViewport = createFitter(root);
  const trimLegend = (): void => {
    showEntries(root, listDrawnEntries(root));
    root.toggleAttribute('data-crowded', root.dataset.state === 'shared-line' && isCrowded(root));
  };
  /** Height of the figure after the last fit; any other height means that its content has changed. */
  let fittedHeight = 0;
  const refit = (): void => {
    // A legend keeps the room of all its entries, so that a step does not change the scale.
    const entries = listEntries(root);
    const legends = new Set(entries.map((entry) => entry.parentElement!));
    for (const legend of legends) legend.style.removeProperty('min-height');
    showEntries(root, entries);
    fitToViewport();
    for (const legend of legends) legend.style.minHeight = getComputedStyle(legend).height;
    trimLegend();
    fittedHeight = root.offsetHeight;
  };
  refit();
  new ResizeObserver(() => {
    // Resizing an element in its own observer's callback is reported as an error.
    if (root.offsetHeight !== fittedHeight) requestAnimationFrame(refit);
  }).observe(root);
  window.addEventListener('resize', refit);
  matchMedia('print').addEventListener('change', refit);
  document.fonts.addEventListener('loadingdone', refit);
  void reportFit(root, () => root.offsetHeight === fittedHeight);
  $effect.root(() => {
    $effect(() => {
      void player.frame;
      void tick()
        .then(() => waitForMotion(root))
        .then(trimLegend);
    });
  });
  // Some stages compute their picture in the background.
  new MutationObserver(trimLegend).observe(root, { subtree: true, attributeFilter: ['aria-busy'] });
}
