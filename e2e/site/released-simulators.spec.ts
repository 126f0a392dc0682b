import { DISPLAY_CONTROLS } from '../../compat/display-controls.ts';
import type { RecordedEntry } from '../../compat/recorders/history.ts';
import type { RecordedOwnRun } from '../../compat/recorders/own-runs.ts';
import { keepDistinct, listEntries } from '../../compat/records.ts';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';
import { tagPage } from '../support/tags.ts';

const entries = keepDistinct(listEntries<RecordedEntry>('history'), ([, , { address }]) => address);

for (const [commit, name, { address, figure: id, frame }] of entries) {
  const [path, query] = address.split('?');
  const { display, show } = Object.fromEntries(new URLSearchParams(query));
  if (!display) continue;
  test(`a simulator’s address of ${commit} shows ${name}`, tagPage(path!), async ({ page }) => {
    const figure = await FigureView.open(page, address, id);
    await figure.expectFrame(frame);
    await expect(figure.notice).toHaveCount(0);
    if (show) await expect(figure.root.locator(`.${show}`)).toBeVisible();
    await DISPLAY_CONTROLS[display]!.expectChosen(figure);
  });
}

// `compat/` checks the facts of these runs, and of those without names.
for (const [commit, name, run] of listEntries<RecordedOwnRun>('own-runs')) {
  const { address, figure: id, frame, names } = run;
  if (names.length === 0) continue;
  test(
    `the link of ${commit} to ${name} shows its names`,
    tagPage(address.split('?')[0]!),
    async ({ page }) => {
      const figure = await FigureView.open(page, address, id);
      await figure.expectFrame(frame);
      await expect(figure.notice).toHaveCount(0);
      for (const each of names) await expect(figure.drawing).toContainText(each);
    },
  );
}
