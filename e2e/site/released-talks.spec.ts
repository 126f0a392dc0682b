import type { Page } from '@playwright/test';
import { parseLecture, type Slide } from '#player/talk/talk.ts';
import type { RecordedStop, RecordedTalk } from '../../compat/recorders/talks.ts';
import { listEntries } from '../../compat/records.ts';
import { expect, sharedPageTest, test } from '../support/site.ts';
import { LOAD_TIMEOUT, locateFigure, readHeadline, readLecture } from '../support/talks.ts';

/** Presses the clicker once for each stop of the next slide. */
async function expectSlide(
  page: Page,
  slide: Slide,
  stops: readonly RecordedStop[],
): Promise<void> {
  const { show, question } = Object.fromEntries(new URLSearchParams(slide.figure!.query));
  const shown = locateFigure(page);
  for (const [i, { frame }] of stops.entries()) {
    await page.keyboard.press('PageDown');
    await expect(shown).toHaveAttribute('data-frame', String(frame), LOAD_TIMEOUT);
    if (i > 0) continue;
    await expect(page.getByRole('heading')).toHaveText(slide.title);
    await expect(shown.locator('.caption .notice')).toHaveCount(0);
    if (show) await expect(shown.locator(`.${show}`)).toBeVisible();
    if (question) await expect(shown.locator('.ask')).toContainText(question);
  }
}

async function expectTextSlide(
  page: Page,
  { title, points = [], table = [] }: Slide,
): Promise<void> {
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('heading')).toHaveText(title);
  for (const text of [...points, ...table.flat()].filter(Boolean))
    await expect(page.getByRole('main').getByText(text, { exact: true })).toBeVisible();
}

// `compat/` checks the facts of each stop.
for (const [commit, name, talk] of listEntries<RecordedTalk>('talks')) {
  const { html, stops, browser, address } = talk;

  // A lecture's copy has the same format, and many more stops.
  if (browser && !address) {
    test(`the talk that ${commit} stored is presented with every stop`, async ({ page }) => {
      test.slow();
      const { title, slides } = parseLecture(html);
      await page.addInitScript((items) => Object.assign(localStorage, items), browser.localStorage);
      await page.goto('/present/');
      await expect(page.getByRole('heading')).toHaveText(title);
      for (const [i, slide] of slides.entries()) {
        if (slide.figure) await expectSlide(page, slide, stops[i]!);
        else if (i > 0) await expectTextSlide(page, slide);
      }
      await page.goto('/present/#2.2');
      const frame = String(stops[1]![1]!.frame);
      await expect(locateFigure(page)).toHaveAttribute('data-frame', frame, LOAD_TIMEOUT);
    });
  }

  if (address) {
    sharedPageTest(`${address} of ${commit} opens a slide of its lecture`, async ({ page }) => {
      await page.goto(address);
      const titles = readLecture(name).slides.map(({ title }) => title);
      expect(titles).toContain(await readHeadline(page));
    });
  }
}
