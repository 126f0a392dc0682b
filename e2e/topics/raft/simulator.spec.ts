import { expect, FigureView, sharedPageTest as test } from '../../support/site.ts';

/** The three tasks of the simulator, by the buttons on its page. */

async function pressAll(figure: FigureView, ...names: string[]) {
  for (const name of names) {
    await figure.press(name);
    await figure.skipConsequences();
  }
}
const locateRow = (figure: FigureView, name: string) =>
  figure.picture.locator(`[data-name=server-${name}]`);
const locateLog = (figure: FigureView, name: string) => locateRow(figure, name).locator('.command');

for (const width of [1280, 390]) {
  test(`a committed write survives the crash of its leader, ${width} px wide`, async ({ page }) => {
    await page.setViewportSize({ width, height: width > 600 ? 720 : 844 });
    const figure = await FigureView.open(page, '/simulators/raft/', 'simulator');
    await pressAll(figure, 'Time out', 'Deliver all', 'Client request', 'Deliver all');
    await expect(locateRow(figure, 'A')).toContainText(/Leader.*commitIndex 1,/);
    await pressAll(figure, 'Crash', 'C', 'Time out', 'Deliver all');
    await expect(locateRow(figure, 'C')).toContainText(/Leader.*commitIndex 2,/);
    await expect(locateLog(figure, 'C')).toHaveText(['x=1', 'no-op']);
    await expect(figure.button('Step')).toBeInViewport({ ratio: 1 });
  });
}

test('the log of a partitioned leader is truncated, and the link keeps the run', async ({
  page,
}) => {
  const figure = await FigureView.open(page, '/simulators/raft/', 'simulator');
  await pressAll(figure, 'Time out', 'Deliver all', 'Client request', 'Deliver all');
  await pressAll(figure, 'Partition', 'Client request', 'B', 'Time out', 'Deliver all');
  await expect(locateLog(figure, 'A')).toHaveText(['x=1', 'x=2']);
  await pressAll(figure, 'A', 'Reconnect', 'Deliver all');
  await expect(page).toHaveURL(new RegExp(`f=${await figure.getFrame()}&a=`));
  await page.reload();
  await figure.waitUntilReady();
  await expect(locateLog(figure, 'A')).toHaveText(['x=1', 'no-op']);
  await expect(locateRow(figure, 'A').locator('.warning')).toContainText('x=2');
});

test('Deliver all plays each delivery, and a press during that comes after them', async ({
  page,
}) => {
  const figure = await FigureView.open(page, '/simulators/raft/', 'simulator');
  await figure.press('Time out');
  await figure.press('Deliver all');
  await figure.expectMode('playing');
  // Four requests for votes, four heartbeats, and a reply to each.
  expect(await figure.getFrame()).toBeLessThan(1 + 16);
  await figure.press('Client request');
  await figure.expectFrame(1 + 16 + 1);
  await expect(locateLog(figure, 'A')).toHaveText(['x=1']);
});

test('with timers the cluster elects a leader, and the key C sends it a write', async ({
  page,
}) => {
  const figure = await FigureView.open(page, '/simulators/raft/', 'simulator');
  await figure.root.getByLabel('Deliver messages').selectOption('timers');
  await figure.root.press('End');
  await expect(figure.picture.locator('.leader')).toHaveCount(1);
  await figure.root.press('c');
  await figure.root.press('End');
  await expect(figure.picture.locator('.committed .command')).toHaveText(Array(5).fill('x=1'));
});

test('a replicated entry travels from the leader’s row to the follower’s', async ({ page }) => {
  const figure = await FigureView.open(page, '/simulators/raft/', 'simulator');
  await pressAll(figure, 'Time out', 'Deliver all', 'Client request');
  await expect(figure.picture.locator('.entry')).toHaveCount(1);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const step = await figure.button('Step').elementHandle();
  // Measured in the page, since a round trip is slower than the motion.
  const tops = await figure.root.evaluate(async (root, button) => {
    const findEntry = (name: string) => root.querySelector(`[data-name=server-${name}] .entry`);
    const getTop = (name: string) => findEntry(name)!.getBoundingClientRect().top;
    (button as HTMLElement).click();
    while (!findEntry('B')) await new Promise((done) => setTimeout(done));
    await new Promise((done) => setTimeout(done));
    const animations = document.getAnimations();
    for (const animation of animations) {
      animation.pause();
      animation.currentTime = 0;
    }
    const start = getTop('B');
    for (const animation of animations) animation.finish();
    return { leader: getTop('A'), start, end: getTop('B') };
  }, step);
  expect(Math.abs(tops.start - tops.leader)).toBeLessThan(3);
  expect(tops.end - tops.leader).toBeGreaterThan(40);
});
