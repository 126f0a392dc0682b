import { printAlone } from './print.ts';
import type { RenderedSlide } from './slide-rendering.ts';

/** Each slide on a page of its own, as large as that of a projector. */
const PAGE_RULE = 'size: 13.333in 7.5in; margin: 0';
const STYLE = `
  .handout figure {
    display: grid; grid-template-rows: auto minmax(0, 1fr) auto auto; box-sizing: border-box;
    height: 7.49in; margin: 0; padding: 0.15in 0.4in 0; break-after: page;
    font: 22pt/1.25 var(--sans); -webkit-print-color-adjust: exact; print-color-adjust: exact;
  }
  .handout h2 { margin: 0; font: 700 24pt/1.2 var(--sans); letter-spacing: 0 }
  .handout img { width: 100%; height: 100%; padding-block: 0.06in; object-fit: contain }
  .handout :is(figcaption, a) {
    margin: 0 -0.4in; padding: 0.12in 0.4in; background: var(--band); color: var(--on-band);
  }
  .handout a { margin-top: -0.06in; padding-top: 0; font-size: 12pt; overflow-wrap: anywhere }`;

/** Opens the print dialog with one slide a page. A resulting PDF has real text. */
export async function printSlides(
  slides: readonly RenderedSlide[],
  root: HTMLElement,
): Promise<void> {
  // The screen's colours are kept, since the print style sheet changes them.
  const { backgroundColor, color } = getComputedStyle(root);
  const pages = slides.map(({ title, picture, caption, link }) => {
    const page = document.createElement('figure');
    const src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(picture)}`;
    const image = Object.assign(new Image(), { src, alt: caption });
    const words = Object.assign(document.createElement('figcaption'), { textContent: caption });
    Object.assign(page.style, { backgroundColor, color });
    page.append(Object.assign(document.createElement('h2'), { textContent: title }), image, words);
    if (link)
      page.append(Object.assign(document.createElement('a'), { href: link, textContent: link }));
    return page;
  });
  const handout = document.createElement('div');
  handout.append(Object.assign(document.createElement('style'), { textContent: STYLE }), ...pages);
  const images = [...handout.querySelectorAll('img')];
  await printAlone(handout, PAGE_RULE, () => Promise.all(images.map((image) => image.decode())));
}
