import type { RecordedCase } from '../../compat/recorders/cases.ts';
import type { RecordedStorage } from '../../compat/recorders/storage.ts';
import { listReleasesFrom, readRecord } from '../../compat/releases.ts';
import { expect, test } from '../support/site.ts';

// Keys and names that only a page's own scripts know. `compat/` tests the formats.
for (const commit of listReleasesFrom('6948fc4d')) {
  const { days, progress } = readRecord<RecordedStorage>(commit, 'storage');
  const { plug } = readRecord<Record<'plug', RecordedCase>>(commit, 'cases');

  test(`pages read what ${commit} has left in a browser`, async ({ page }) => {
    const won = days.find(({ squares }) => squares !== null)!;
    await page.goto(progress.browser.address!);
    await expect
      .poll(() => page.evaluate(() => localStorage.getItem('progress')))
      .toBe(progress.browser.localStorage!.progress);

    await page.goto('/yours/');
    const { case: _, ...field } = plug.browser.sessionStorage!;
    await page.addInitScript(
      ([local, session]) => {
        Object.assign(localStorage, local);
        Object.assign(sessionStorage, session);
      },
      [{ ...won.browser.localStorage, theme: 'dark' }, field],
    );
    await page.reload();
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    // The field hydrates at the first input.
    await page.keyboard.press('Tab');
    await expect(page.getByLabel('What your system printed')).toHaveValue(plug.text);

    // The fake clock comes last, since it hides the type of a navigation.
    await page.clock.setFixedTime(new Date(`${won.date}T12:00`));
    await page.reload();
    await expect(page.locator('html')).toHaveAttribute('data-played');
  });
}
