import PptxGenJS from 'pptxgenjs';
import { exportPng } from '../export.ts';
import { readAsDataUrl } from '../fonts.ts';
import type { RenderedSlide } from './slide-rendering.ts';

/** Size of a 16:9 slide and boxes of its parts, in inches. */
const SIZE = { width: 13.333, height: 7.5 };
const PICTURE = { x: 0.5, y: 0.4, w: 12.333, h: 5.3 };
const CAPTION = { x: 0.7, y: 5.85, w: 11.9, h: 1 };
const LINK = { x: 0.7, y: 6.9, w: 11.9, h: 0.35 };

/** Resolves a CSS custom property to six hexadecimal digits. */
function resolveColour(name: string): string {
  const sample = document.body.appendChild(document.createElement('i'));
  sample.style.color = `var(${name})`;
  const context = document.createElement('canvas').getContext('2d', { willReadFrequently: true })!;
  context.fillStyle = getComputedStyle(sample).color;
  sample.remove();
  context.fillRect(0, 0, 1, 1);
  const [red, green, blue] = context.getImageData(0, 0, 1, 1).data;
  return [red, green, blue].map((part) => part!.toString(16).padStart(2, '0')).join('');
}

/**
 * Creates a PPTX file. Each slide has the picture, the caption as text and a link; its notes have
 * `summary`, the caption and the link.
 */
export async function createPowerPoint(
  slides: readonly RenderedSlide[],
  summary: string,
): Promise<Blob> {
  const deck = new PptxGenJS();
  deck.defineLayout({ name: 'wide', ...SIZE });
  deck.layout = 'wide';
  const color = resolveColour('--board');
  const [ink, accent] = [resolveColour('--ink'), resolveColour('--accent')];
  for (const { picture, caption, link } of slides) {
    const png = await exportPng(picture);
    const { width, height } = await createImageBitmap(png);
    const scale = Math.min(PICTURE.w / width, PICTURE.h / height);
    const [w, h] = [width * scale, height * scale];
    const [x, y] = [PICTURE.x + (PICTURE.w - w) / 2, PICTURE.y + (PICTURE.h - h) / 2];
    const slide = deck.addSlide();
    slide.background = { color };
    slide.addImage({ data: await readAsDataUrl(png), altText: caption, x, y, w, h });
    slide.addText(caption, { ...CAPTION, fontSize: 24, color: ink, valign: 'top', fit: 'shrink' });
    if (link) {
      const running = { text: 'Run it', options: { hyperlink: { url: link }, color: accent } };
      slide.addText([running], { ...LINK, fontSize: 14 });
    }
    slide.addNotes([summary, caption, link ?? ''].join('\n\n').trim());
  }
  return (await deck.write({ outputType: 'blob' })) as Blob;
}
