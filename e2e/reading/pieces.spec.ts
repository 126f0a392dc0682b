import type { Locator, Page } from '@playwright/test';
import { pieces } from '#catalog/pieces.ts';
import { skipPainting } from '../support/painting.ts';
import { listFaults, look, openArticle, read, watchShifts } from '../support/reading-probe.ts';
import { sampledPieces } from '../support/runs.ts';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';
import { tagPage } from '../support/tags.ts';
import { describeThorough } from '../support/thorough.ts';
import { LAPTOP, PHONE } from '../support/windows.ts';

/** A piece's figure leaves its wide place, and follows the text as in an article. */

const VIEWPORTS = [LAPTOP, PHONE];
const STEP_PX = 100;
/** This picture needs a window of 673 px to dock. In a lower one a pointer expands it. */
const TOO_HIGH_FOR_PHONE = 'join-order';
const PIECE = '/pieces/skip-list/';

const isUncovered = (element: Locator) =>
  element.evaluate((target) => {
    const { left, top, height } = target.getClientRects()[0]!;
    return target.contains(document.elementFromPoint(left + 4, top + height / 2));
  });

async function expectToFollowScrolling(page: Page, label: string): Promise<void> {
  const passages = await page
    .locator('.passage')
    .evaluateAll((all) => all.map((passage) => passage.textContent.trim().slice(0, 50)));
  expect(passages).not.toEqual([]);
  const shifts = await watchShifts(page);
  const seen = await page.evaluate((step) => window.reading.sweep(step), STEP_PX);
  expect
    .soft(
      seen.map(({ text }) => text),
      label,
    )
    .toEqual(passages);
  expect.soft(listFaults(seen), label).toEqual([]);
  expect.soft(await shifts.evaluate((set) => [...set]), label).toEqual([]);
  const covered = await page
    .locator('#checked, .further a, [data-link=next] a')
    .evaluateAll((all) =>
      all.flatMap((part) => {
        part.scrollIntoView({ block: 'center' });
        const { right, top, height } = part.getClientRects()[0]!;
        return part.contains(document.elementFromPoint(right - 4, top + height / 2))
          ? []
          : part.textContent;
      }),
    );
  expect.soft(covered, label).toEqual([]);
}

for (const piece of pieces) {
  const path = `/pieces/${piece.id}/`;
  describeThorough(
    'more examples of a feature',
    () => {
      test(`scrolling ${path} shows each passage's frame`, tagPage(path), async ({ page }) => {
        await page.emulateMedia({ reducedMotion: 'reduce' });
        for (const viewport of piece.id === TOO_HIGH_FOR_PHONE ? [LAPTOP] : VIEWPORTS) {
          await page.setViewportSize(viewport);
          await openArticle(page, path);
          await skipPainting(page);
          await page.evaluate(async () => {
            scrollTo(0, 0);
            document.querySelector('.folded-figure')?.setAttribute('open', '');
            await window.reading.rest();
          });
          await expectToFollowScrolling(page, `at ${viewport.width} px`);
        }
      });
    },
    sampledPieces.includes(piece),
  );
}

for (const viewport of VIEWPORTS) {
  test(`scrolling keeps an own run, and any pointer leaves it, at ${viewport.width} px`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openArticle(page, '/pieces/byzantine/');
    const figure = new FigureView(page, 'piece');
    const generals = figure.root.getByLabel('Generals', { exact: true });
    await generals.selectOption({ label: '4' });
    await expect(figure.root).toHaveClass(/own-run/);
    const frame = await figure.root.getAttribute('data-frame');
    const pointer = page.locator('a[data-frame=split]');
    await pointer.evaluate((link) => link.scrollIntoView({ block: 'center' }));
    await expect(figure.root).toHaveClass(/teaching/);
    await read(page.locator('.passage', { has: pointer }));
    await expect(figure.root).toHaveAttribute('data-frame', frame!);

    // This is the second pointer of its paragraph.
    await pointer.dispatchEvent('click');
    await expect(pointer).toHaveAttribute('aria-current', 'true');
    await expect(figure.picture).toBeInViewport({ ratio: 0.99 });
    await figure.unfold();
    await figure.press('Back to your run');
    await page.evaluate(() => scrollTo(0, 0));
    await expect(figure.root).not.toHaveClass(/teaching/);
    await expect(generals.locator(':checked')).toHaveText('4');
  });

  test(`a pointer and a link open a folded figure at ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openArticle(page, '/pieces/write-conflict/');
    const second = new FigureView(page, 'second');
    await expect(second.root).toBeHidden();
    await page.locator('[data-points=second]').first().click();
    await expect(second.root).toHaveAttribute('data-scenario', 'write-conflict-skew');
    await expect(second.picture).toBeInViewport({ ratio: 0.99 });

    await page.goto('/pieces/write-conflict/?figure=second&scenario=write-conflict-update&v=1&f=2');
    await expect(second.root).toHaveAttribute('data-frame', '2');
    await expect(second.picture).toBeInViewport({ ratio: 0.99 });
  });
}

test('a paragraph goes on to its later pointers, until the reader presses one', async ({
  page,
}) => {
  await page.setViewportSize(LAPTOP);
  await openArticle(page, '/pieces/crypto-shredding/');
  const passage = page.locator('.passage', { hasText: 'the same read fails' });
  const [first, last] = [passage.locator('.points').first(), passage.locator('.points').last()];
  await read(passage);
  await expect(first).toHaveAttribute('aria-current');
  await expect(last).toHaveAttribute('aria-current', { timeout: 15_000 });
  await expect(passage).not.toHaveClass(/left/);
  await expect(new FigureView(page, 'piece').liveRegion).toBeEmpty();

  await read(page.locator('.passage').last());
  await read(passage);
  await first.click();
  // The longest pause is 4 seconds.
  await page.evaluate(() => new Promise((resume) => setTimeout(resume, 4200)));
  await expect(first).toHaveAttribute('aria-current');
});

test('at a zoom of 200% a pressed pointer expands the figure', async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 360 });
  const figure = await FigureView.open(page, PIECE, 'piece');
  const pointer = page.locator('a.points').last();
  await pointer.click();
  await expect(figure.root).toHaveClass(/expanded/);
  await expect(figure.caption).toBeInViewport({ ratio: 0.99 });
  await page.keyboard.press('Escape');
  await expect(pointer).toBeFocused();
  expect(await isUncovered(pointer)).toBe(true);
});

test('on a phone the field precedes the caption, and state and presets follow the bar', async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  const figure = await FigureView.open(page, PIECE, 'piece');
  // Until the first action, the question stands above the picture.
  await figure.root.press('Home');
  await figure.picture.evaluate((picture) => picture.scrollIntoView());
  const parts = [
    figure.picture,
    figure.root.getByRole('list', { name: 'Legend' }),
    figure.root.getByRole('textbox'),
    figure.caption.locator('..'),
    figure.button('Step'),
    figure.root.locator('.state').getByRole('table'),
    figure.root.getByRole('combobox', { name: 'Preset' }),
  ];
  const tops = await Promise.all(parts.map(async (part) => (await part.boundingBox())!.y));
  expect(tops).toEqual(tops.toSorted((a, b) => a - b));
  // With this button in the middle of the window, the figure would dock.
  await figure.button('What if…').evaluate((button) => button.scrollIntoView({ block: 'end' }));
  await figure.takeFirstChoice();
  await expect(figure.tabs).toHaveCount(2);
});

test('arrow keys move the figure that is in view', async ({ page }) => {
  await openArticle(page, '/pieces/byzantine/');
  const [first, second] = [new FigureView(page, 'piece'), new FigureView(page, 'second')];
  await first.waitUntilReady();
  const next = String(Number(await first.root.getAttribute('data-frame')) + 1);
  await page.keyboard.press('ArrowRight');
  await expect(first.root).toHaveAttribute('data-frame', next);
  await expect(second.root).toHaveAttribute('data-frame', '0');

  const passage = page.locator('.passage[data-figure=second]').first();
  await read(passage);
  expect(await look(passage)).toEqual([]);
  const frame = Number(await second.root.getAttribute('data-frame'));
  await page.keyboard.press('ArrowRight');
  await expect(second.root).toHaveAttribute('data-frame', String(frame + 1));
  await expect(first.root).toHaveAttribute('data-frame', next);
});
