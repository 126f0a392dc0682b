import { type Page, test } from '@playwright/test';

/** Painting without a GPU takes much of the time of a test that only measures the layout. */

const STYLE_ID = 'skipped-painting';
/**
 * An opaque layer covers the page, so Chromium draws nothing below it. With an opacity of 0 it would
 * report no layout shifts. The layer takes no pointer events, so hit tests are unchanged.
 */
const STYLE = `@media screen {
  body { opacity: 0.0001 }
  html::after { content: ''; position: fixed; inset: 0; z-index: 2147483647;
    background: #fff; pointer-events: none; will-change: transform }
}`;

/**
 * Leaves the screen blank until `restorePainting` or the next navigation. By default a retry paints,
 * so that its trace shows the page.
 */
export async function skipPainting(
  page: Page,
  isSkipped: boolean = test.info().retry === 0,
): Promise<void> {
  if (!isSkipped) return;
  await page.evaluate(
    ({ id, textContent }) => {
      if (document.getElementById(id)) return;
      document.head.append(Object.assign(document.createElement('style'), { id, textContent }));
    },
    { id: STYLE_ID, textContent: STYLE },
  );
}

/** Undoes `skipPainting`, if it was called. Call it before anything that depends on colours. */
export async function restorePainting(page: Page): Promise<void> {
  await page.evaluate((id) => document.getElementById(id)?.remove(), STYLE_ID);
}
