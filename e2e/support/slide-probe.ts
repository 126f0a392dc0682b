import type { Page } from '@playwright/test';
import sharp from 'sharp';

/** Rectangle in viewport pixels. */
interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** Visible word of a figure. The box approximates its glyphs, without the leading. */
export interface Word extends Box {
  readonly text: string;
  /** Font size in viewport pixels, after all transforms. */
  readonly size: number;
  /** Red, green and blue, from 0 to 255. */
  readonly colour: readonly number[];
  /** Opacity above 0 and up to 1, including that of the colour and of all ancestors. */
  readonly opacity: number;
  /** Whether the viewport or an ancestor clips a part of the word. */
  readonly isClipped: boolean;
  /** Whether the word is rotated, so that its box is much larger than its glyphs. */
  readonly isRotated: boolean;
}

/**
 * Lists the visible words of a figure, in SVG and HTML. Without `id` it is the page's first figure,
 * which has to be within the viewport.
 */
export async function listWords(page: Page, id?: string): Promise<readonly Word[]> {
  const json = await page.evaluate((id) => {
    const canvas = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true })!;
    /** Scale, opacity and clips that an element and its ancestors apply, innermost clip first. */
    type Effects = { scale: number; opacity: number; clips: readonly DOMRect[] };
    const known = new Map<Element, Effects>([[document.body, { scale: 1, opacity: 1, clips: [] }]]);
    const getEffects = (element: Element): Effects => {
      if (known.has(element)) return known.get(element)!;
      const { scale, opacity, clips } = getEffects(element.parentElement!);
      const style = getComputedStyle(element);
      // On a slide, only the band's background may leave the figure.
      const isClipping =
        element.matches('.figure') ||
        (element instanceof HTMLElement && style.overflow !== 'visible');
      const effects = {
        scale: scale * (Number.parseFloat(style.scale) || 1) * new DOMMatrix(style.transform).d,
        // `checkVisibility` is true inside an SVG group that is not displayed.
        opacity: style.display === 'none' ? 0 : opacity * Number(style.opacity),
        clips: isClipping ? [element.getBoundingClientRect(), ...clips] : clips,
      };
      known.set(element, effects);
      return effects;
    };
    const inspect = (element: Element) => {
      const style = getComputedStyle(element);
      const matrix = element.closest('text')?.getScreenCTM();
      const { scale, opacity, clips } = getEffects(element);
      canvas.clearRect(0, 0, 1, 1);
      canvas.fillStyle = matrix ? style.fill : style.color;
      canvas.fillRect(0, 0, 1, 1);
      const [red, green, blue, alpha] = canvas.getImageData(0, 0, 1, 1).data;
      const size =
        Number.parseFloat(style.fontSize) * (matrix ? Math.hypot(matrix.c, matrix.d) : scale);
      return {
        size,
        clips,
        isRotated: Boolean(matrix?.b),
        colour: [red!, green!, blue!],
        opacity: (opacity * (matrix ? Number(style.fillOpacity) : 1) * alpha!) / 255,
      };
    };
    const words: Word[] = [];
    const walker = document.createTreeWalker(
      document.querySelector(id ? `#${id}` : '.figure')!,
      NodeFilter.SHOW_TEXT,
    );
    const range = new Range();
    while (walker.nextNode()) {
      const node = walker.currentNode;
      const element = node.parentElement!;
      if (!node.nodeValue!.trim() || element.closest('.visually-hidden')) continue;
      if (!element.checkVisibility({ visibilityProperty: true })) continue;
      const { clips, ...appearance } = inspect(element);
      if (appearance.opacity === 0) continue;
      const scroller = element.closest('.teaching > .side > .state')?.getBoundingClientRect();
      const row = element.closest('.teaching .state .choices')?.getBoundingClientRect();
      for (const { 0: text, index } of node.nodeValue!.matchAll(/\S+/g)) {
        range.setStart(node, index);
        range.setEnd(node, index + text.length);
        for (const { left, right, y, height } of range.getClientRects()) {
          const inset = Math.min(height / 2, appearance.size * 0.28);
          const [top, bottom] = [y + inset, y + height - inset];
          const isOutside = (clip: DOMRect) =>
            right <= clip.left || left >= clip.right || bottom <= clip.top || top >= clip.bottom;
          // The innermost clips belong to scrolling lists; the last is the figure's own.
          if (left === right || clips.slice(0, -1).some(isOutside)) continue;
          // The state of a teaching figure scrolls, so its edge may cross a row.
          if (scroller && (top < scroller.top || bottom > scroller.bottom)) continue;
          // So does FLP's row of events on a phone, sideways.
          if (row && right > row.right) continue;
          const viewport = id ? [] : [new DOMRect(0, 0, innerWidth, innerHeight)];
          const isClipped = [...clips, ...viewport].some(
            (clip) =>
              Math.max(clip.left - left, right - clip.right, clip.top - top, bottom - clip.bottom) >
              1,
          );
          words.push({ text, ...appearance, isClipped, left, right, top, bottom });
        }
      }
    }
    // Playwright transfers one string much faster than thousands of objects.
    return JSON.stringify(words);
  }, id);
  return JSON.parse(json);
}

/** Lists the pairs of words whose boxes intersect by more than a tenth of their font size. */
export function findOverlaps(words: readonly Word[]): readonly string[] {
  const intersects = (a: Word, b: Word): boolean =>
    !(a.isRotated && b.isRotated) &&
    Math.min(
      Math.min(a.right, b.right) - Math.max(a.left, b.left),
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top),
    ) >
      Math.min(a.size, b.size) / 10;
  const downwards = words.toSorted((a, b) => a.top - b.top);
  const overlaps: string[] = [];
  for (const [i, word] of downwards.entries()) {
    for (let j = i + 1; j < downwards.length && downwards[j]!.top < word.bottom; j += 1) {
      if (intersects(word, downwards[j]!)) overlaps.push(`${word.text} | ${downwards[j]!.text}`);
    }
  }
  return overlaps;
}

/** Screenshot with three bytes per pixel. */
interface Bitmap {
  readonly data: Buffer;
  readonly width: number;
  readonly height: number;
}

/** Takes a screenshot in which text is transparent. A text's halo stays. */
export async function captureBackground(page: Page): Promise<Bitmap> {
  // This selector outranks the important paints of parts that recede. A cascade layer would do so too, but
  // Chromium then reloads the fonts, and the slide is fitted again.
  const style = `.figure :is(text, tspan) { fill: transparent !important; transition: none !important }
    * { -webkit-text-fill-color: transparent !important }
    .view-tabs * { text-shadow: none !important }`;
  const image = sharp(
    await page.screenshot({ style, type: 'jpeg', quality: 95, caret: 'initial' }),
  );
  const { data, info } = await image.raw().toBuffer({ resolveWithObject: true });
  return { data, width: info.width, height: info.height };
}

/** Relative luminance of an sRGB colour (WCAG 2). */
function getLuminance(colour: readonly number[]): number {
  const [red, green, blue] = colour.map((byte) =>
    byte <= 10 ? byte / 255 / 12.92 : ((byte / 255 + 0.055) / 1.055) ** 2.4,
  );
  return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!;
}

/** Returns a word's median contrast ratio (WCAG 2) over a grid of the pixels behind it. */
export function measureContrast(word: Word, { data, width, height }: Bitmap): number {
  const shares = [0.1, 0.3, 0.5, 0.7, 0.9];
  const interpolate = (from: number, to: number, share: number): number =>
    from + (to - from) * share;
  const clamp = (value: number, length: number): number =>
    Math.min(length - 1, Math.max(0, Math.round(value)));
  const ratios = shares.flatMap((across) =>
    shares.map((down) => {
      const x = clamp(interpolate(word.left, word.right, across), width);
      const y = clamp(interpolate(word.top, word.bottom, down), height);
      const background = [...data.subarray(3 * (y * width + x), 3 * (y * width + x + 1))];
      const colour = word.colour.map((byte, i) => interpolate(background[i]!, byte, word.opacity));
      const ratio = (getLuminance(colour) + 0.05) / (getLuminance(background) + 0.05);
      return Math.max(ratio, 1 / ratio);
    }),
  );
  return ratios.toSorted((a, b) => a - b)[Math.floor(ratios.length / 2)]!;
}

/** Returns the highest band of rows in the page's background colour, as a share of the height. */
export function measureEmptyBand({ data, width, height }: Bitmap, words: readonly Word[]): number {
  let [band, highest] = [0, 0];
  for (let y = 0; y < height; y += 1) {
    const row = data.subarray(3 * width * y, 3 * width * (y + 1));
    const isEmpty =
      !words.some(({ top, bottom }) => top <= y && y <= bottom) &&
      row.every((byte, i) => Math.abs(byte - data[i % 3]!) < 8);
    band = isEmpty ? band + 1 : 0;
    highest = Math.max(highest, band);
  }
  return highest / height;
}
