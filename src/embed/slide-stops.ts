/** The stops of slide files as fragments of their deck, in turn with the slide's own fragments. */

/** One step, in the markup that both reveal.js and Marp count as a fragment. */
const STOP = '<i class="fragment" data-marpit-fragment></i>';
export const FRAGMENT = '.fragment, [data-marpit-fragment]';
/** A fragment that reveal.js, Marp or Slidev shows. */
export const SHOWN_FRAGMENT =
  '.visible, [data-bespoke-marp-fragment=active], .slidev-vclick-target:not(.slidev-vclick-hidden)';
const INDEX = 'data-fragment-index';

export const listStops = (figure: Element): readonly string[] =>
  figure.getAttribute('stops')?.match(/[^\s,]+/g) ?? [];

/** Each slide file defines an element with its own name. */
export const isFigure = (element: Element | null): boolean =>
  /^lockstep-(?!figure$)/.test(element?.localName ?? '');

export const listFigures = (parent: ParentNode): readonly HTMLElement[] =>
  [...parent.querySelectorAll<HTMLElement>('[stops]')].filter(isFigure);

/** Gives a figure a fragment for each stop after the first, unless it is a copy that has them. */
export function addFragments(figure: Element): void {
  if (!figure.querySelector(FRAGMENT)) figure.innerHTML = STOP.repeat(listStops(figure).length - 1);
}

/**
 * reveal.js shows numbered fragments before all others. On a slide that has some, this numbers the
 * stops too, so that they directly follow the fragments above their figure.
 */
export function numberFragments(slide: Element): void {
  const fragments = [...slide.querySelectorAll('.fragment')];
  const ranks = new Map<Element, number>();
  /** Highest rank so far. After an unnumbered fragment, unnumbered stops are in the right place. */
  let highest = -1;
  for (const fragment of fragments) {
    const index = Number(fragment.getAttribute(INDEX) ?? Infinity);
    const rank = isFigure(fragment.parentElement) ? highest + 1 / (fragments.length + 1) : index;
    highest = Math.max(highest, rank);
    if (Number.isFinite(rank)) ranks.set(fragment, rank);
  }
  if (!fragments.some((fragment) => fragment.hasAttribute(INDEX))) return;
  const order = [...new Set(ranks.values())].sort((a, b) => a - b);
  for (const [fragment, rank] of ranks) fragment.setAttribute(INDEX, String(order.indexOf(rank)));
}

/** Calls back once the deck's slides are parsed, and before the script after them starts the deck. */
export function afterParsing(element: Element, callback: () => void): void {
  const deck = element.closest('.reveal');
  const check = (): void => {
    if (document.readyState === 'loading' && !deck?.nextSibling) return;
    observer.disconnect();
    document.removeEventListener('readystatechange', check);
    callback();
  };
  const observer = new MutationObserver(check);
  observer.observe(document, { childList: true, subtree: true });
  document.addEventListener('readystatechange', check);
  queueMicrotask(check);
}
