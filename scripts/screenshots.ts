import { createHash, randomUUID } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { type BrowserContextOptions, chromium, type Page } from '@playwright/test';
import { readBase, serveBuilt } from '../src/cli/server/static-server.ts';
import { BROWSER_ARGS, ensureChromium } from './browser.mjs';

export const DIST = join(import.meta.dirname, '..', 'dist');
const CACHE = join(import.meta.dirname, '..', '.cache', 'cards');
/** Number of pictures between two lines of progress. */
const PROGRESS_INTERVAL = 200;

/** Picture that is drawn from a built page. */
export interface Screenshot {
  /** Path of the page's `index.html` below `dist`. */
  readonly page: string;
  /** File to write. */
  readonly target: string;
  /** Everything besides the page on which the picture depends. */
  readonly variant: string;
  /** Draws the picture into `file`. `url` is the page's address. */
  draw(page: Page, url: string, file: string): Promise<void>;
}

/** Returns a picture's place in the cache: the same for the same page, but for its scripts' names. */
function getCachePath({ page, variant }: Screenshot): string {
  const html = readFileSync(join(DIST, page), 'utf8').replaceAll(/\/_astro\/[^"]+\.js/g, '');
  return join(CACHE, `${createHash('sha256').update(variant).update(html).digest('hex')}.png`);
}

/** Draws a picture under a temporary name, so that an interruption leaves no partial file to reuse. */
async function drawIntoCache(page: Page, site: string, screenshot: Screenshot): Promise<void> {
  const url = `${site}/${screenshot.page.replace('index.html', '')}`;
  const temporary = join(CACHE, `partial-${randomUUID()}.png`);
  await screenshot.draw(page, url, temporary).catch((cause) => {
    throw new Error(`Could not draw ${screenshot.target} from ${url}`, { cause });
  });
  renameSync(temporary, getCachePath(screenshot));
  await page.unrouteAll();
}

/** Writes the pictures, from the cache where possible. Returns how many were drawn. */
export async function writeScreenshots(
  screenshots: readonly Screenshot[],
  options: BrowserContextOptions,
): Promise<number> {
  mkdirSync(CACHE, { recursive: true });
  const missing = screenshots.filter((screenshot) => !existsSync(getCachePath(screenshot)));
  if (missing.length > 0) {
    const server = serveBuilt(DIST);
    await new Promise<void>((resolve) => server.listen(0, resolve));
    const site = `http://localhost:${(server.address() as AddressInfo).port}${readBase(DIST)}`;
    const executablePath = await ensureChromium((text: string) => console.log(text));
    const browser = await chromium.launch({ args: BROWSER_ARGS, executablePath });
    const context = await browser.newContext(options);
    const queue = missing.values();
    let drawn = 0;
    const work = async () => {
      const page = await context.newPage();
      for (const screenshot of queue) {
        await drawIntoCache(page, site, screenshot);
        drawn += 1;
        if (drawn % PROGRESS_INTERVAL === 0)
          console.log(`Drew ${drawn} of ${missing.length} images.`);
      }
    };
    try {
      await Promise.all([work(), work()]);
    } finally {
      await browser.close();
      server.close();
    }
  }
  for (const screenshot of screenshots) {
    mkdirSync(dirname(screenshot.target), { recursive: true });
    copyFileSync(getCachePath(screenshot), screenshot.target);
  }
  return missing.length;
}
