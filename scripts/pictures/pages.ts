import type { Browser, Page } from '@playwright/test';
import { isReady } from './camera.ts';
import type { Form } from './forms.ts';
import type { Site } from './site.ts';

/** Pictures of whole pages, in which a style of one part can break another. */

/** One page of each kind. */
export const PAGES: readonly string[] = [
  '/',
  '/start/',
  '/articles/',
  '/articles/nat-traversal/',
  '/pieces/two-phase-commit/',
  '/simulators/',
  '/simulators/paxos/',
  '/play/',
  '/play/flp/',
  '/play/flp/keep-the-vote-tied/',
  '/play/paxos/levels/',
  '/today/',
  '/slides/',
  '/present/nat-traversal/',
  '/figures/',
  '/yours/',
  '/search/',
  '/glossary/',
  '/proofs/',
  '/proofs/nat/linux/',
  '/about/',
];

export const PAGE_FORMS: readonly Form[] = (['light', 'dark'] as const).flatMap((colorScheme) =>
  [
    { name: `page-wide-${colorScheme}`, viewport: { width: 1280, height: 800 }, columns: 2 },
    { name: `page-phone-${colorScheme}`, viewport: { width: 390, height: 800 }, columns: 4 },
  ].map((form) => ({ ...form, colorScheme, isSlide: false })),
);

/** A picture has this many windows from the top of its page. */
const SCREENS = 2;
/** The figures that start without the reader: an embedded one, and a simulator. */
const STARTING_FIGURE = 'lockstep-figure .waiting, #simulator:not([data-ready])';

/** Runs in the page. Removes the server's port from printed addresses, since each side has its own. */
function hidePort(): void {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = texts.nextNode(); node; node = texts.nextNode())
    if (node.nodeValue!.includes(location.host))
      node.nodeValue = node.nodeValue!.replaceAll(location.host, location.hostname);
}

/** A page that keeps changing is compared as it is after this many screenshots. */
const MAX_SCREENSHOTS = 5;

/** Takes screenshots until two in a row are equal, since a simulator resizes after it has started. */
async function captureAtRest(page: Page, { width, height }: Form['viewport']): Promise<Buffer> {
  const clip = { x: 0, y: 0, width, height: SCREENS * height };
  const capture = () => page.screenshot({ clip, fullPage: true, animations: 'disabled' });
  let latest = await capture();
  for (let count = 1; count < MAX_SCREENSHOTS; count += 1) {
    const previous = latest;
    latest = await capture();
    if (latest.equals(previous)) break;
  }
  return latest;
}

/** Returns a PNG of the top of a page, as a new visitor sees it, or `null` if the site lacks the page. */
export async function takePage(
  browser: Browser,
  { url }: Site,
  path: string,
  { viewport, colorScheme }: Form,
): Promise<Buffer | null> {
  const page = await browser.newPage({ viewport, colorScheme, reducedMotion: 'reduce' });
  try {
    const response = (await page.goto(url + path, { waitUntil: 'networkidle' }))!;
    if (response.status() === 404) return null;
    await page.evaluate(() => document.fonts.ready);
    // On a busy machine, the network can be idle before a figure has started.
    await page.locator(STARTING_FIGURE).waitFor({ state: 'detached' });
    for (const frame of page.mainFrame().childFrames())
      await frame.waitForFunction(isReady, frame.url().includes('view=slide'));
    await page.evaluate(hidePort);
    return await captureAtRest(page, viewport);
  } finally {
    await page.close();
  }
}
