import type { Page } from '@playwright/test';

/** Smallest legible font sizes. The size for print equals 5.9 pt. */
const MIN_FONT_PX = 12;
export const MIN_PRINT_FONT_PX = 7.9;

/** Faults in how the visible pictures fit their page, with up to five texts of each kind. */
export interface FitFaults {
  /** Texts that are drawn too small, with their size in CSS pixels. */
  readonly small: readonly string[];
  /** Texts that extend beyond their figure's left or right edge. */
  readonly clipped: readonly string[];
  /** Horizontal overflow of the page, in CSS pixels. */
  readonly sideways: number;
}

/** Measures all faults in one round trip. */
export function findFitFaults(page: Page, smallest = MIN_FONT_PX): Promise<FitFaults> {
  return page.evaluate((smallest) => {
    const small: string[] = [];
    const clipped: string[] = [];
    for (const text of document.querySelectorAll<SVGTextElement>('svg.picture text')) {
      const box = text.getBoundingClientRect();
      const frame = text.closest('.figure')?.getBoundingClientRect();
      if (frame && box.width > 0 && (box.left < frame.left - 0.5 || box.right > frame.right + 0.5))
        clipped.push(`${text.textContent} (${Math.round(box.left)} to ${Math.round(box.right)})`);
      const matrix = text.getScreenCTM();
      // A preview in the gallery is a reduced copy of its figure.
      if (text.closest('.poster') || !matrix || text.getClientRects().length === 0) continue;
      for (const piece of [text, ...text.querySelectorAll('tspan')]) {
        const size =
          Number.parseFloat(getComputedStyle(piece).fontSize) * Math.hypot(matrix.a, matrix.b);
        if (size < smallest - 0.05 && piece.textContent?.trim())
          small.push(`${size.toFixed(1)} px: ${piece.textContent}`);
      }
    }
    const { scrollWidth, clientWidth } = document.documentElement;
    return {
      small: small.slice(0, 5),
      clipped: clipped.slice(0, 5),
      sideways: scrollWidth - clientWidth,
    };
  }, smallest);
}

export const findSmallTexts = async (page: Page, smallest?: number): Promise<readonly string[]> =>
  (await findFitFaults(page, smallest)).small;

export const measureHorizontalOverflow = (page: Page) =>
  page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
