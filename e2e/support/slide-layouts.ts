/** A deck of ordinary layouts for slide files, and the rules that each of its slides must meet. */

/** How a slide tool writes the parts of a slide. */
export interface SlideSyntax {
  heading(text: string): string;
  /** A list, whose items appear one by one if `isStepped`. */
  list(items: readonly string[], isStepped?: boolean): string;
}

export const HTML_SYNTAX: SlideSyntax = {
  heading: (text) => `<h3>${text}</h3>`,
  list: (items, isStepped) =>
    `<ul>${items.map((item) => `<li${isStepped ? ' class="fragment"' : ''}>${item}</li>`).join('')}</ul>`,
};

export const BULLETS = ['No process crashes', 'Votes are only delayed', 'Every round is a tie'];
export const REMARK = 'So nobody ever decides';
const LONG_HEADING =
  'A heading that is long enough to need a second line in every one of the four slide tools';

/** Returns the slides by name. `next` returns the lines of a figure. Blank lines suit Markdown. */
export function formatLayouts(
  { heading, list }: SlideSyntax,
  next: () => string,
): Readonly<Record<string, string>> {
  const join = (...parts: readonly string[]): string => parts.join('\n\n');
  const wrap = (style: string, ...parts: readonly string[]): string =>
    join(`<div style="${style}">`, ...parts, '</div>');
  const columns = (style: string, ...parts: readonly string[]): string =>
    wrap(`${style}; gap: 20px`, ...parts.map((part) => wrap('', part)));
  const grid = 'display: grid; grid-template-columns: 1fr 1fr';
  const bullets = list(BULLETS);
  const slides = {
    'Only a figure': next(),
    'Bullets above': join(bullets, next()),
    [LONG_HEADING]: join(next(), `<p>${REMARK}</p>`),
    'Flex columns': columns('display: flex', bullets, next()),
    'Grid columns': columns(grid, bullets, next()),
    'A table': join(
      '<table><tbody><tr><td>',
      bullets,
      '</td><td>',
      next(),
      '</td></tr></tbody></table>',
    ),
    Centred: wrap('display: grid; place-content: center', next()),
    'Two side by side': columns(grid, next(), next()),
    'Two above each other': join(next(), next()),
    'Taking turns': join(list(BULLETS.slice(1), true), next(), list([REMARK], true)),
  };
  return Object.fromEntries(
    Object.entries(slides).map(([name, body]) => [name, join(heading(name), body)]),
  );
}

/**
 * Runs in a deck's page, and lists what is wrong with the slide that is shown. `frame` is the
 * selector of an element that has the slide's bounds.
 */
export function listLayoutFaults(slide: Element, frame: string): string[] {
  const bounds = slide.closest(frame)!.getBoundingClientRect();
  const isInside = ({ left, right, top, bottom }: DOMRect): boolean =>
    Math.max(bounds.left - left, right - bounds.right, bounds.top - top, bottom - bounds.bottom) <
    2;
  const overlap = (a: DOMRect, b: DOMRect): boolean =>
    Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top) > 3;
  const footers = [...document.querySelectorAll('body > footer, .reveal > .footer, .deck-footer')];
  const texts = [slide, ...footers]
    .flatMap((root) => [root, ...root.querySelectorAll(':not(script, style)')])
    .flatMap(({ childNodes }) => [...childNodes].filter((node) => node instanceof Text))
    .filter(({ data }) => data.trim())
    .map((text) => {
      const range = new Range();
      range.selectNode(text);
      const { x, y, width, height } = range.getBoundingClientRect();
      // The box of a font is higher than its letters, and can exceed its line.
      const blank = 0.15 * Math.min(height, range.getClientRects()[0]?.height ?? 0);
      return { text, box: new DOMRect(x, y + blank, width, height - 2 * blank) };
    })
    .filter(({ box }) => box.width > 0);
  const faults = texts
    .filter(({ text, box }) => slide.contains(text) && !isInside(box))
    .map(({ text }) => `“${text.data}” leaves the slide`);
  const figures = [...slide.querySelectorAll('[stops]')];
  if (figures.length === 0) faults.push('the slide has no figure');
  for (const figure of figures) {
    const box = figure.getBoundingClientRect();
    if (box.width < 0.4 * bounds.width) faults.push(`a figure is ${box.width} px wide`);
    if (box.height < 0.2 * bounds.width * (9 / 16))
      faults.push(`a figure is ${box.height} px high`);
    if (!isInside(box)) faults.push('a figure leaves the slide');
    for (const { text } of texts.filter((each) => overlap(each.box, box)))
      faults.push(`a figure overlaps “${text.data}”`);
  }
  return faults;
}
