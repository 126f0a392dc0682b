import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';
import { describeScreens, LAPTOP, PHONE } from '../../support/topic-cases.ts';

/** Expects the bookings that a phone or the server shows, such as “Ada 2”. */
async function expectBookings(
  figure: FigureView,
  place: string,
  expected: readonly string[],
): Promise<void> {
  const bookings = figure.picture
    .locator(`[data-place=${place}] [data-booking]`)
    .filter({ visible: true });
  const read = () =>
    bookings.evaluateAll((all) => all.map((each) => each.getAttribute('data-booking')).toSorted());
  await expect.poll(read).toEqual(expected);
}

describeScreens([PHONE, LAPTOP], ({ width, height }) => {
  test(`at ${width} px a rebase moves a seat, and the same run with writes loses a booking`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    const figure = await FigureView.open(page, '/simulators/sync/', 'simulator');
    const verdict = figure.root.locator('[data-check=kept]');

    // The preset takes Ada offline, so this run is the reader's own.
    await figure.press('Take Ben offline');
    await figure.press('Ben: book any seat');
    await expectBookings(figure, 'Ben', ['Ben 1']);
    await figure.press('Ada: book any seat');
    await figure.press('Reconnect Ben');
    await expectBookings(figure, 'Ben', ['Ada 1', 'Ben 2']);
    await expect(verdict).toHaveAttribute('data-verdict', 'good');
    await expect(figure.root.getByRole('tab', { selected: true })).toContainText('Reconnect Ben');

    // The changed run plays from just before its rebase, so the loss is still to come.
    await figure.press('the write');
    await figure.expectMode('playing');
    await expect(verdict).toHaveAttribute('data-verdict', 'good');
    await figure.root.getByRole('slider').press('End');
    for (const place of ['Ada', 'server', 'Ben']) await expectBookings(figure, place, ['Ben 1']);
    await expect(verdict).toBeVisible();
    await expect(verdict).toHaveAttribute('data-verdict', 'bad');
  });
});

test('the two bookings can be run in another system, order and form', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/sync/two-edits/');
  await figure.root.getByRole('combobox', { name: 'System' }).selectOption({ label: 'LiveStore' });
  await expectBookings(figure, 'server', ['Ben 1']);
  await figure.press(/^Ben$/);
  await expectBookings(figure, 'server', ['Ada 1']);
  await figure.press('the intent');
  await expectBookings(figure, 'server', ['Ada 2', 'Ben 1']);
});

test('a row keeps both bookings once its UPDATE merges', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/sync/postgres-row/?f=seen');
  for (const place of ['Ada', 'server']) await expectBookings(figure, place, ['Ben 4']);
  await figure.press('merges');
  for (const place of ['Ada', 'server']) await expectBookings(figure, place, ['Ada 1', 'Ben 4']);
});

test('the Braid preset shows the headers of the merged update', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/sync/braid-http/?f=merged');
  const message = figure.root.locator('code').filter({ visible: true });
  await expect(message).toContainText('Version: "A1", "B1"');
});

test('the reader runs the query that a Convex mutation has invalidated', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/sync/convex-request/?f=committed');
  await figure.press('Run Ben’s query');
  await expectBookings(figure, 'Ben', []);
  await figure.press('Deliver the update to Ben');
  await expectBookings(figure, 'Ben', ['Ada 1']);
});
