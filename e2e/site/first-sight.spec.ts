import { expectSteadyHeights, expectWholeAtFirstSight } from '../support/first-sight.ts';
import { articles } from '../support/runs.ts';
import { sharedPageTest as test } from '../support/site.ts';
import { tagPage } from '../support/tags.ts';

/** The figures of articles before any press. `pieces.spec.ts` has the same checks for pieces. */

for (const path of articles) {
  test(
    `the figures of ${path} show their controls, labels and state`,
    tagPage(path),
    async ({ page }) => {
      test.setTimeout(120_000);
      await page.goto(path);
      await expectWholeAtFirstSight(page);
      await expectSteadyHeights(page);
    },
  );
}
