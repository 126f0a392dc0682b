import type { Locator, Page } from '@playwright/test';
import { scanQrCode } from '../support/qr-code.ts';
import { loadRunAt } from '../support/runs.ts';
import { expect, holdScripts, sharedPageTest as test } from '../support/site.ts';

const ARTICLE = '/articles/nat-traversal/';
/** A figure in an iframe loads a page and its scripts, which takes seconds on a busy machine. */
const LOAD_TIMEOUT = { timeout: 20_000 };

/** Lists the sentences that point to a frame, with the paths of that frame's page and of its run. */
const listSentences = (page: Page) =>
  page.locator('.article a.points').evaluateAll((links: HTMLAnchorElement[]) =>
    links.map(({ pathname, textContent, dataset }, i) => ({
      words: textContent,
      paragraph: links[i]!.closest('p, li')!.textContent,
      page: pathname,
      run: pathname.replace(/[^/]+\/$/, ''),
      label: dataset.frame!,
    })),
  );
type Sentence = Awaited<ReturnType<typeof listSentences>>[number];

const locateFigure = (host: Page | Locator, state = '') =>
  host.frameLocator('iframe').locator(`section.figure${state}`);

/** Waits until the figure in a host's iframe is running and shows a sentence's frame. Returns the frame's index. */
async function expectFrameOf(host: Page | Locator, { run, label }: Sentence): Promise<number> {
  const { labels, captionAt } = await loadRunAt(run);
  const frame = labels[label]!;
  const shown = locateFigure(host, `[data-ready][data-frame="${frame}"]`);
  await expect(shown.locator('.caption .words')).toHaveText(captionAt(frame), LOAD_TIMEOUT);
  return frame;
}

test('an article is presented sentence by sentence, each with its frame', async ({ page }) => {
  // A host that only has files answers with a page, or with an error.
  await page.route('/rooms/', (route) => route.fulfill({ status: 200 }));
  await page.goto(ARTICLE);
  const sentences = await listSentences(page);
  const talk = page.getByRole('dialog', { name: /talk/ });
  await page.getByRole('button', { name: 'Present' }).click();
  for (const [i, sentence] of sentences.slice(0, 6).entries()) {
    const { words, paragraph } = sentence;
    await expect(talk).toContainText(`${i + 1} of ${sentences.length}`);
    await expect(talk.locator('.sentence')).toContainText(words);
    expect(paragraph).toContain((await talk.locator('.sentence').textContent())!);
    await expectFrameOf(talk, sentence);
    await expect(locateFigure(talk).locator('.caption .words')).toBeInViewport({ ratio: 0.98 });
    await page.keyboard.press('PageDown');
  }
  await page.keyboard.press('PageUp');
  await expect(talk).toContainText(`6 of ${sentences.length}`);
  await talk.getByRole('button', { name: 'Code' }).click();
  const sixth = new URL(sentences[5]!.page, page.url()).href;
  expect(await scanQrCode(talk.getByRole('img', { name: sixth }))).toBe(sixth);
  const [notes] = await Promise.all([
    page.waitForEvent('popup'),
    talk.getByRole('button', { name: 'Notes' }).click(),
  ]);
  await expect(notes.locator('body')).toContainText(sentences[5]!.paragraph);
  await notes.keyboard.press('PageDown');
  await expect(talk).toContainText(`7 of ${sentences.length}`);
  await expect(notes.locator('body')).toContainText(sentences[6]!.paragraph);
  await talk.getByRole('button', { name: 'Back to the text' }).click();
  await expect(talk).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Present' })).toBeFocused();
});

test('the slides of one run load their figure once, and it catches up with them', async ({
  page,
}) => {
  await page.goto(ARTICLE);
  const sentences = await listSentences(page);
  const first = sentences.findIndex(({ run }, i) =>
    [1, 2].every((offset) => sentences[i + offset]?.run === run),
  );
  const [loading, skippedTo, next] = sentences.slice(first) as [Sentence, Sentence, Sentence];
  const talk = page.getByRole('dialog', { name: /talk/ });
  const loadedPages: string[] = [];
  page.on('framenavigated', (frame) => loadedPages.push(frame.url()));
  await page.getByRole('button', { name: 'Present' }).click();
  await expect(talk).toBeVisible();
  const release = await holdScripts(page);
  for (let i = 0; i <= first; i += 1) await page.keyboard.press('PageDown');
  release();
  await expectFrameOf(talk, skippedTo);
  await page.keyboard.press('PageDown');
  await expectFrameOf(talk, next);
  const paths = loadedPages.map((url) => new URL(url).pathname);
  expect(paths.filter((path) => path.startsWith(loading.run))).toEqual([loading.page]);
});

test('a phone follows the talk from sentence to sentence, and can play by itself', async ({
  page,
  browser,
}) => {
  await page.goto(ARTICLE);
  const sentences = await listSentences(page);
  await page.getByRole('button', { name: 'Present' }).click();
  const talk = page.getByRole('dialog', { name: /talk/ });
  await talk.getByRole('button', { name: 'Code' }).click();
  const address = new URL(await scanQrCode(talk.getByRole('img', { name: /code for/ })));
  expect(address.pathname).toBe('/follow/');
  const phone = await browser.newPage({ viewport: { width: 390, height: 844 } });
  await phone.goto(address.href);
  let frame = 0;
  for (const [i, sentence] of sentences.slice(0, 6).entries()) {
    if (i > 0) await page.keyboard.press('PageDown');
    await expect(phone.locator('.sentence')).toContainText(sentence.words);
    frame = await expectFrameOf(phone, sentence);
  }
  const figure = locateFigure(phone);
  await figure.getByRole('button', { name: 'Back', exact: true }).click();
  await expect(figure).toHaveAttribute('data-frame', String(frame - 1));
  await phone.close();
});

test('a phone catches up with slides that were shown while its figure was loading', async ({
  page,
  request,
}) => {
  const { name, key } = await (await request.post('/rooms/')).json();
  const run = '/embed/nat/two-cones';
  const show = async (label: string) => {
    await request.post(`/rooms/${name}?key=${key}`, { data: { run, label, sentence: label } });
    await expect(page.locator('.sentence')).toHaveText(label);
  };
  const { promise: isReleased, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/embed/**', async (route) => {
    await isReleased;
    await route.continue();
  });
  await page.goto(`/follow/#${name}`);
  await show('1');
  await show('3');
  release();
  await expect(locateFigure(page, '[data-ready]')).toHaveAttribute('data-frame', '3', LOAD_TIMEOUT);
});

test('posting to a room needs its key', async ({ request }) => {
  const { name, key } = await (await request.post('/rooms/')).json();
  const post = (by: string) => request.post(`/rooms/${name}?key=${by}`, { data: '{}' });
  expect((await post('')).status()).toBe(403);
  expect((await post(key)).status()).toBe(204);
  expect((await request.post('/rooms/nothere?key=x')).status()).toBe(404);
});
