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

/** Code with several highlights. A plugin of reveal.js or Quarto adds their fragments later. */
const STEPPED_CODE = 'code[data-line-numbers*="|"], [data-code-line-numbers*="|"] code';

/** Returns the number of a fragment, or of the first that a block of code will get. */
const getFirstIndex = (element: Element): number => Number(element.getAttribute(INDEX) ?? Infinity);

function getLastIndex(element: Element): number {
  if (!element.matches(STEPPED_CODE)) return getFirstIndex(element);
  const highlights =
    element.getAttribute('data-line-numbers') ??
    element.closest<HTMLElement>('[data-code-line-numbers]')!.dataset.codeLineNumbers!;
  return getFirstIndex(element) + highlights.split('|').length - 2;
}

/** Numbers a figure's stops, and shifts only the numbers that have to follow them. */
function numberStops(figure: Element, fragments: readonly Element[]): void {
  const stops = fragments.filter(({ parentElement }) => parentElement === figure);
  const above = fragments.slice(0, fragments.indexOf(stops[0]!));
  let last = Math.max(-1, ...above.map(getLastIndex));
  // After an unnumbered fragment, unnumbered stops are in the right place.
  if (stops.length === 0 || last === Infinity) return;
  const numbered = fragments
    .filter((each) => each.hasAttribute(INDEX) && !stops.includes(each))
    .sort((a, b) => getFirstIndex(a) - getFirstIndex(b));
  // The highlights of a block have consecutive numbers, so no stop can come between them.
  for (const each of numbered)
    if (getFirstIndex(each) <= last) last = Math.max(last, getLastIndex(each));
  const later = numbered.filter((each) => getFirstIndex(each) > last);
  const shift = Math.max(0, ...later.map((each) => last + stops.length + 1 - getFirstIndex(each)));
  for (const each of later) each.setAttribute(INDEX, String(getFirstIndex(each) + shift));
  for (const [i, stop] of stops.entries()) stop.setAttribute(INDEX, String(last + 1 + i));
}

/**
 * reveal.js shows numbered fragments before all others. On a slide that has some, this numbers the
 * stops too, so that they directly follow the fragments above their figure.
 */
export function numberFragments(slide: Element): void {
  const fragments = [...slide.querySelectorAll(`.fragment, ${STEPPED_CODE}`)];
  if (!fragments.some((fragment) => fragment.hasAttribute(INDEX))) return;
  for (const figure of listFigures(slide)) numberStops(figure, fragments);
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
