import { existsSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { parse } from 'node-html-parser';
import type { FrameChange } from '#player/figure-events.ts';
import { type Mount, parseGame, parseMounts } from '../../compat/built-site.ts';
import type { RecordedGames } from '../../compat/recorders/games.ts';
import type { RecordedFigure, RecordedPages } from '../../compat/recorders/pages.ts';
import { listReleasesFrom, readRecord } from '../../compat/releases.ts';
import { getBuiltFile } from '../support/built-site.ts';
import { mentions } from '../support/facts.ts';
import { expectOutcome } from '../support/game.ts';
import { releasedEmbeds } from '../support/released-embed.ts';
import { loadRunAt } from '../support/runs.ts';
import { browserlessTest, expect, simulateReader, test } from '../support/site.ts';

// A link that names no scenario opens the default of its figure. While the built page has the
// released default, that suffices. Every other figure, and a sample, is tested in the browser.
const SAMPLE = [
  '/pieces/token-bucket/#piece',
  '/articles/nat-traversal/#doors',
  '/simulators/sync/#simulator',
  '/play/sync/',
];
/** A page, and then perhaps another, on a busy machine. */
const NAVIGATION_TIMEOUT = { timeout: 20_000 };

const readPage = (path: string): string =>
  existsSync(getBuiltFile(path)) ? readFileSync(getBuiltFile(path), 'utf8') : '';

/** Finds the figure of a built page that has an ID, or had it formerly. */
function findMount(html: string, id: string): Mount | undefined {
  const named = parseMounts(html).find((mount) => mount.id === id);
  if (named) return named;
  const json = parse(html).getElementById(id)?.closest('[data-mount]')?.getAttribute('data-mount');
  return json ? JSON.parse(json) : undefined;
}

/** Keeps the last scenario and frame of each figure in `window.shown`. */
const trackFigures = (page: Page): Promise<unknown> =>
  page.addInitScript(() => {
    const shown: Record<string, FrameChange> = {};
    Object.assign(window, { shown });
    document.addEventListener('lockstep:frame', (event) => {
      const { detail } = event as CustomEvent<FrameChange>;
      shown[detail.figure] = detail;
    });
  });

/** Lists the ready figures that reach into the middle of the viewport, or lie above it in view. */
const listFiguresInView = (page: Page): Promise<readonly FrameChange[]> =>
  page.evaluate(() =>
    Object.values<FrameChange>(Reflect.get(window, 'shown')).filter(({ figure }) => {
      const root = document.getElementById(figure);
      const { top = 0, bottom = 0 } = root?.getBoundingClientRect() ?? {};
      return root?.hasAttribute('data-ready') && top < innerHeight / 2 && bottom > 0;
    }),
  );

/** Expects a link to show a scenario, on its own page or on one that it leads to. */
async function expectRun(page: Page, link: string, key: string, frame: number): Promise<void> {
  await page.goto('about:blank');
  await page.goto(link);
  const expected = { scenario: key.split('/')[1], index: frame };
  await expect(async () => {
    await simulateReader(page);
    expect(await listFiguresInView(page), link).toContainEqual(expect.objectContaining(expected));
  }).toPass(NAVIGATION_TIMEOUT);
  const run = await loadRunAt(`/embed/${key}/`);
  const caption = page.locator(`.figure[data-ready][data-frame="${frame}"] .words`);
  await expect(caption.getByText(run.captionAt(frame), { exact: true }).first()).toBeVisible();
}

function testFigure(title: string, path: string, { scenario, link, frame }: RecordedFigure): void {
  const unnamed = link.replace(/&scenario=[^&#]*/, '');
  const forms = [
    ['a copied link', link],
    ['a link without a scenario', unnamed],
  ] as const;
  for (const [form, address] of forms) {
    test(`${title}: ${form} opens ${scenario}`, async ({ page }) => {
      await trackFigures(page);
      await expectRun(page, `${path}${address}`, scenario, frame);
    });
  }
}

for (const commit of listReleasesFrom('176f4ba2')) {
  const pages = readRecord<RecordedPages>(commit, 'pages');
  for (const [path, { figures = {}, game }] of Object.entries(pages)) {
    const html = readPage(path);
    for (const [id, figure] of Object.entries(figures)) {
      const mount = findMount(html, id);
      const isUnchanged = `${mount?.topic}/${mount?.scenario}` === figure.scenario;
      if (isUnchanged && !SAMPLE.includes(`${path}#${id}`)) continue;
      testFigure(`${path}#${id} of ${commit}`, path, figure);
    }
    const isSampled = SAMPLE.some((prefix) => path.startsWith(prefix));
    if (!game || (parseGame(html) === game && !isSampled)) continue;
    test(`${path} of ${commit} replays a result of ${game}`, async ({ page }) => {
      const { link, moves } = readRecord<RecordedGames>(commit, 'games')[game]![0]!;
      await page.goto(`${path}?${link}`);
      await expectOutcome(page, 'shared', NAVIGATION_TIMEOUT.timeout);
      await expect(page.locator('.game-caption')).toHaveText(mentions(moves));
    });
  }
}

browserlessTest('every released embed page opens at its released frame', () => {
  const moved = [...releasedEmbeds].flatMap(([key, { opening }]) => {
    const frame = parseMounts(readPage(`/embed/${key}/`))[0]?.frame;
    return frame === opening ? [] : [`${key} opens at ${frame} instead of ${opening}`];
  });
  expect(moved).toEqual([]);
});
