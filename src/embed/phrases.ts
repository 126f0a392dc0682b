/**
 * Phrases of a host page that move a `<lockstep-figure id="run">`, written as
 * `<a href="#run" data-frame="16">`. Without scripts such a link still leads to the figure.
 */

const PHRASE = 'a[data-frame]';

const listPhrases = ({ id }: Element): readonly HTMLAnchorElement[] =>
  [...document.querySelectorAll<HTMLAnchorElement>(PHRASE)].filter(
    ({ hash }) => decodeURIComponent(hash) === `#${id}`,
  );

/** Marks the phrases of a figure that name its present frame by any of these numbers and labels. */
export function markPhrases(figure: Element, names: readonly unknown[]): void {
  for (const phrase of listPhrases(figure))
    phrase.ariaCurrent = names.map(String).includes(phrase.dataset.frame!) ? 'true' : null;
}

/** If a click was on a phrase of the figure, brings the figure into view and returns the frame. */
export function followPhrase(figure: HTMLElement, event: MouseEvent): string | undefined {
  const phrase = listPhrases(figure).find((each) => each.contains(event.target as Node));
  if (!phrase || event.ctrlKey || event.metaKey || event.shiftKey) return undefined;
  event.preventDefault();
  // The element's own margin clears a sticky header, unless the page's padding does that already.
  if (Number.parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop))
    figure.style.scrollMarginTop = '0';
  // The picture is at the top of a figure that is too high for the window.
  figure.scrollIntoView({ block: figure.clientHeight > innerHeight - 80 ? 'start' : 'nearest' });
  return phrase.dataset.frame;
}

/** Highlights the current phrase. Any rule of the page takes precedence. */
export function stylePhrases(): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(
    `:where(${PHRASE}[aria-current]){background:color-mix(in oklab,currentColor 22%,transparent);border-radius:3px}`,
  );
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
}
