import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import JSZip from 'jszip';
import { parse } from 'node-html-parser';
import { selectStops } from '../support/downloads.ts';
import { expect, FigureView, test } from '../support/site.ts';
import { LOAD_TIMEOUT, locateFigure } from '../support/talks.ts';

const MARKUP = '</title></script><img src=x onerror=alert(1)> $& & "é"';

const press = (page: Page, name: string) =>
  page.locator('[data-my-talk]').getByRole('button', { name }).click();

async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([
    page.waitForEvent('download', { timeout: 60_000 }),
    press(page, name),
  ]);
  const path = test.info().outputPath(file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

test('a talk from two topics runs from one file, and markup in it stays text', async ({
  page,
  browser,
}) => {
  test.slow();
  const own = await FigureView.open(page, '/embed/paxos/second-proposer/?f=4');
  await own.takeFirstChoice();
  await own.skipConsequences();
  const ownCaption = (await own.caption.textContent())!;
  await own.press('Embed');
  await own.root.getByLabel('Your action').check();
  await own.root.getByLabel('Title').fill(MARKUP);
  await own.press('Add to my talk');
  const { figure, first, last } = await selectStops(page);
  await figure.press('Add to my talk');

  await page.goto('/figures/sync/');
  await page.getByRole('button', { name: 'Add to my talk' }).first().click();

  await test.step('the list is edited', async () => {
    await page.getByRole('link', { name: 'Open my talk' }).click();
    await press(page, 'Remove slide 4');
    await page.getByLabel('Title of the talk').fill(MARKUP);
    await press(page, 'Move slide 3 up');
    await press(page, 'Remove slide 2');
    await expect(page.getByLabel('Title of slide 2')).toHaveValue(MARKUP);
    await press(page, 'Undo');
    await expect(page.getByLabel('Title of slide 3')).toHaveValue(MARKUP);
  });

  const saved: string[] = [];
  page.on('download', (file) => saved.push(file.suggestedFilename()));
  await test.step('a download is cancelled', async () => {
    const { promise: isReleased, resolve: release } = Promise.withResolvers<void>();
    await page.route('**/talk-files.*', (route) => isReleased.then(() => route.continue()));
    await press(page, 'Download HTML');
    await expect(page.getByRole('progressbar')).toBeVisible();
    await press(page, 'Cancel');
    release();
  });

  await test.step('PowerPoint has a slide for each stop', async () => {
    const zip = await JSZip.loadAsync(readFileSync(await download(page, 'Download PowerPoint')));
    expect(zip.file(/^ppt\/slides\/slide/)).toHaveLength(4);
    for (const part of zip.file(/\.xml$/))
      expect(await part.async('text'), part.name).not.toContain('<img');
    const { text } = parse(await zip.file('ppt/slides/slide4.xml')!.async('text'));
    expect(text).toContain(MARKUP);
    expect(text).toContain(ownCaption);
  });

  const file = await download(page, 'Download HTML');
  expect(saved.join()).toMatch(/^[\w-]+\.pptx,[\w-]+\.html$/);
  const laptop = await browser.newPage({ offline: true, reducedMotion: 'reduce' });
  const problems: string[] = [];
  laptop.on('pageerror', ({ message }) => problems.push(message));
  await laptop.goto(pathToFileURL(file).href);
  laptop.on('request', (request) => problems.push(request.url()));
  await expect(laptop).toHaveTitle(MARKUP);
  const shown = locateFigure(laptop);
  await laptop.keyboard.press('PageDown');
  await expect(shown).toHaveAttribute('data-frame', String(first), LOAD_TIMEOUT);

  await test.step('the speaker takes a what-if, and returns', async () => {
    // The clicker is pressed before the figure can have loaded, which must not close it.
    await laptop.evaluate(() => {
      for (const key of ['w', 'PageDown', 'PageDown'])
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    });
    const tried = locateFigure(laptop, '[title="The figure with its controls"]');
    await tried.getByRole('button', { name: 'What if…' }).click(LOAD_TIMEOUT);
    await tried.locator('.choices button').first().click();
    await expect(tried).not.toHaveAttribute('data-frame', String(first));
    await laptop.keyboard.press('Escape');
    await expect(laptop.getByRole('button', { name: 'Back to the slide' })).toHaveCount(0);
    await expect(shown).toHaveAttribute('data-frame', String(first));
  });

  await shown.click();
  await laptop.keyboard.press('PageDown');
  await expect(shown).toHaveAttribute('data-frame', String(last));
  await expect(laptop).toHaveURL(/#2\.2$/);
  await laptop.keyboard.press('PageDown');
  await expect(laptop.getByRole('heading')).toHaveText(MARKUP);
  await expect(shown.locator('.caption .words')).toHaveText(ownCaption, LOAD_TIMEOUT);
  await expect(laptop.locator('img')).toHaveCount(0);
  expect(problems).toEqual([]);
  await laptop.close();
});
