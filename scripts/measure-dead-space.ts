import { readdirSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { median } from 'd3-array';
import sharp from 'sharp';
import { serveBuilt } from '../src/cli/server/static-server.ts';
import { measureDeadSpace } from './benchmarks/dead-space.ts';
import { BROWSER_ARGS, findBrowser } from './setup/browser.mjs';

/**
 * Prints the dead space of figures at first sight: of the given paths, or else of all articles and
 * pieces. `--site` is the folder of a built site (default: dist), or the URL of a running one.
 *
 * An area counts as dead if it is a square of one colour that is at least 48 px wide.
 */
const { values, positionals } = parseArgs({
  options: { site: { type: 'string', default: 'dist' } },
  allowPositionals: true,
});
const VIEWPORTS = [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
];
/** Share above which a figure is named. */
const LIMIT = 0.5;
/** Keeps caption and bar off the picture. */
const IN_PLACE = '.figure > * { bottom: auto !important }';

const listPages = (folder: string): readonly string[] =>
  readdirSync(`${values.site}/${folder}`, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => `/${folder}/${name}/`);

/** Returns the dead space of each figure of the open page, by its ID. */
async function measurePage(page: Page): Promise<ReadonlyMap<string, number>> {
  const shares = new Map<string, number>();
  for (const figure of await page.locator('section.figure').all()) {
    // Beside an article's text, only the current figure is shown.
    const id = await figure.evaluate((root) => {
      for (const slot of document.querySelectorAll('.figure-slot'))
        slot.classList.toggle('current', slot.contains(root));
      return root.id;
    });
    const image = sharp(
      await figure.screenshot({ animations: 'disabled', style: IN_PLACE }),
    ).removeAlpha();
    const { data, info } = await image.raw().toBuffer({ resolveWithObject: true });
    shares.set(id, measureDeadSpace({ data, width: info.width, height: info.height }));
  }
  return shares;
}

const formatShare = (share = 0): string => `${Math.round(100 * share)}%`;

const server = URL.canParse(values.site) ? undefined : serveBuilt(values.site);
if (server) await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
const baseURL = server ? `http://localhost:${(server.address() as AddressInfo).port}` : values.site;
const paths = positionals.length > 0 ? positionals : ['articles', 'pieces'].flatMap(listPages);
const executablePath = findBrowser()?.path;
const browser = await chromium.launch({
  args: BROWSER_ARGS,
  ...(executablePath && { executablePath }),
});
for (const viewport of VIEWPORTS) {
  console.log(`${viewport.width} × ${viewport.height}`);
  const page = await browser.newPage({ baseURL, viewport, reducedMotion: 'reduce' });
  const all: number[] = [];
  for (const path of paths) {
    await page.goto(path);
    await page.waitForSelector('[data-deferred] [data-mount]:not([data-laid-out])', {
      state: 'detached',
    });
    await page.evaluate(() => document.fonts.ready);
    const shares = await measurePage(page);
    const worst = [...shares].filter(([, share]) => share > LIMIT);
    const names = worst.map(([id, share]) => `#${id} ${formatShare(share)}`).join(', ');
    console.log(`  ${path.padEnd(36)} ${formatShare(median(shares.values()))}  ${names}`);
    all.push(...shares.values());
  }
  const aboveLimit = all.filter((share) => share > LIMIT).length;
  console.log(
    `  median of ${all.length} figures: ${formatShare(median(all))}; ${aboveLimit} above 50%`,
  );
  await page.close();
}
await browser.close();
server?.close();
