import type { RenderedSlide } from './slide-rendering.ts';

/** Each slide on a page of its own, as large as that of a projector. */
const STYLE = `
  @page { size: 13.333in 7.5in; margin: 0 }
  @media screen { .handout { display: none } }
  @media print {
    body > :not(.handout) { display: none !important }
    .handout figure {
      display: grid; grid-template-rows: 5.4in 1fr auto; gap: 0.15in; box-sizing: border-box;
      height: 7.49in; margin: 0; padding: 0.4in 0.6in; break-after: page;
      font: 24pt/1.3 var(--sans); print-color-adjust: exact;
    }
    .handout img { width: 100%; height: 100%; object-fit: contain }
    .handout a { color: inherit; font-size: 12pt }
  }`;

/** Opens the print dialog with one slide a page. A resulting PDF has real text. */
export async function printSlides(
  slides: readonly RenderedSlide[],
  root: HTMLElement,
): Promise<void> {
  // The screen's colours are kept, since the print style sheet changes them.
  const { backgroundColor, color } = getComputedStyle(root);
  const pages = slides.map(({ picture, caption, link }) => {
    const page = document.createElement('figure');
    const src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(picture)}`;
    const image = Object.assign(new Image(), { src, alt: caption });
    const words = Object.assign(document.createElement('figcaption'), { textContent: caption });
    Object.assign(page.style, { backgroundColor, color });
    page.append(image, words);
    if (link)
      page.append(Object.assign(document.createElement('a'), { href: link, textContent: link }));
    return page;
  });
  const handout = Object.assign(document.createElement('div'), { className: 'handout' });
  const style = Object.assign(document.createElement('style'), { textContent: STYLE });
  handout.append(style, ...pages);
  document.body.append(handout);
  await Promise.all([...handout.querySelectorAll('img')].map((image) => image.decode()));
  window.addEventListener('afterprint', () => handout.remove(), { once: true });
  window.print();
}
