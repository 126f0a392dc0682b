import type { Page } from '@playwright/test';
import { expectSlideFrame, formatRevealScript, serveDeck } from '../support/decks.ts';
import { createBlogPage, serveHostPage } from '../support/host-page.ts';
import { extractPageTexts, normalizeSpaces } from '../support/pdf-text.ts';
import { loadRunAt } from '../support/runs.ts';
import { expect, sharedPageTest as test } from '../support/site.ts';

/** The reveal.js plugin in a deck whose Markdown or figures arrive late. */
test.use({ viewport: { width: 1280, height: 720 } });

const run = await loadRunAt('/embed/nat/two-cones/');
const [dies, enters] = [run.labels.dies!, run.labels.enters!];

const formatFigure = (attributes: string, fallback = ''): string =>
  `<lockstep-figure topic="nat" scenario="two-cones" view="slide" steps style="height: 600px" ${attributes}>${fallback}</lockstep-figure>`;

const WITH_STOPS = 'frame="dies" data-stops="enters"';

const formatStart = (site: string): string => `${formatRevealScript('plugin/markdown.js')}
  <script type="module">
    import '${site}/embed/host.js';
    import lockstep from '${site}/embed/reveal.js';
    Reveal.initialize({ transition: 'none', plugins: [lockstep(), RevealMarkdown] });
  </script>`;

/**
 * Opens a deck whose first two slides come from a Markdown file, which arrives after the scripts
 * have run. The second slide has a figure with stops, and the third has `figure`.
 */
async function openDeck(page: Page, site: string, figure: string, query = ''): Promise<void> {
  const slides = `<section data-markdown="notes.md"></section><section>${figure}</section>`;
  const deck = await serveDeck(slides, formatStart(site));
  const { promise: loaded, resolve } = Promise.withResolvers<void>();
  await page.route('**/notes.md', async (route) => {
    await loaded;
    await route.fulfill({ body: `# Notes\n\n---\n\n${formatFigure(WITH_STOPS)}` });
  });
  await page.goto(deck + query, { waitUntil: 'domcontentloaded' });
  resolve();
  await expect(page.locator('.reveal')).toHaveClass(/ready/);
}

test('figures step in a deck whose Markdown arrives late', async ({ page, baseURL }) => {
  await openDeck(page, baseURL!, formatFigure(`class="fragment" frame="${run.last - 1}"`));
  const stepThrough = async (frames: readonly number[]) => {
    for (const frame of frames) {
      await page.keyboard.press('PageDown');
      await expectSlideFrame(page, frame);
    }
    await page.keyboard.press('PageDown');
  };
  await expect(page.locator('section.present')).toHaveText('Notes');
  await stepThrough([dies, enters]);

  await test.step('a figure that is a fragment appears first, and steps afterwards', async () => {
    await expect(page.locator('section.present datalist .fragment')).toHaveCount(1);
    await expect(page.locator('section.present lockstep-figure')).toBeHidden();
    await stepThrough([run.last - 1, run.last]);
  });
  await expect(page.locator('section.present')).toHaveText('After');
});

test('a deck whose Markdown arrives late prints its figures', async ({ page, baseURL }) => {
  await openDeck(page, baseURL!, formatFigure('frame="enters"'), '?print-pdf');
  await expect(page.locator('.pdf-page')).toHaveCount(4);
  const captions = [dies, enters].map(run.captionAt);
  for (const [i, caption] of captions.entries()) {
    const figure = page.locator('iframe').nth(i).contentFrame();
    await expect(figure.locator('.caption .words')).toHaveText(caption);
  }
  const texts = await extractPageTexts(await page.pdf({ preferCSSPageSize: true }));
  for (const [i, caption] of captions.entries())
    expect(texts[i + 1]).toContain(normalizeSpaces(caption));
});

test('a figure that starts at its iframe’s second load catches up', async ({ page, baseURL }) => {
  const placeholder = page.frameLocator('iframe').getByText('Preparing');
  const openWithPlaceholder = async (host: string) => {
    const url = await serveHostPage('<p>Preparing</p>');
    await page.route('**/embed/{nat,pieces}/**', (route) => route.continue({ url }), { times: 1 });
    await page.goto(host);
    await expect(placeholder).toBeAttached();
  };
  const reloadFigure = () => placeholder.evaluate(() => void setTimeout(() => location.reload()));

  await test.step('a slide shows its fallback meanwhile, and counts presses', async () => {
    const figure = formatFigure(`frame="2" data-stops="dies enters"`, 'Two cones');
    await openWithPlaceholder(
      await serveDeck(`<section>${figure}</section>`, formatStart(baseURL!)),
    );
    await expect(page.locator('section.present .fragment')).toHaveCount(2);
    await page.keyboard.press('PageDown');
    await expect(page.locator('iframe')).toBeHidden();
    await reloadFigure();
    await expectSlideFrame(page, dies);
    await page.keyboard.press('PageDown');
    await expectSlideFrame(page, enters);
  });

  await test.step('an element without a fallback shows the iframe, and queues steps', async () => {
    const code = `<script type="module" src="${baseURL}/embed/host.js"></script>
      <lockstep-figure topic="pieces" scenario="quorums" frame="2"></lockstep-figure>`;
    await openWithPlaceholder(await serveHostPage(createBlogPage(code)));
    await expect(page.locator('iframe')).toBeVisible();
    await page
      .locator('lockstep-figure')
      .evaluate((figure: HTMLElement & { step(by: number): void }) => figure.step(2));
    await reloadFigure();
    const figure = page.frameLocator('iframe').locator('section.figure[data-ready]');
    await expect(figure).toHaveAttribute('data-frame', '4');
  });
});
