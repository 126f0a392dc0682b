import type { Locator, Page } from '@playwright/test';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';

async function openTimeline(page: Page, path: string) {
  const figure = await FigureView.open(page, `${path}&show=timeline`);
  const view = figure.root.locator('.timeline');
  const picture = view.getByRole('img', { name: /^Timeline/ });
  await expect(picture).toBeVisible();
  return { figure, view, picture };
}

async function getCentre(locator: Locator): Promise<[number, number]> {
  const { x, y, width, height } = (await locator.boundingBox())!;
  return [x + width / 2, y + height / 2];
}

async function getRange(picture: Locator): Promise<readonly number[]> {
  return (await picture.getAttribute('aria-label'))!.match(/\d+/g)!.map(Number);
}

test('pointing describes a frame of the Timeline, and a click or a key selects it', async ({
  page,
}) => {
  const { figure, view, picture } = await openTimeline(page, '/embed/paxos/takeover/?f=30');
  await expect(picture.getByText('green is chosen')).toBeVisible();
  const [x, y] = await getCentre(picture.locator('[data-kind=crash]'));
  await page.mouse.move(x, y);
  await expect(view.locator('.description')).toContainText(/Frame 16.*R4 crashes/);
  await page.mouse.click(x, y);
  await figure.expectFrame(16);
  await expect(picture.getByText('green is chosen')).toHaveCount(0);

  await view.locator('[aria-current=step]').focus();
  await page.keyboard.press('ArrowRight');
  await expect(
    view.getByRole('button', { name: /^Frame 17.*R1 sends prepare\(1\)/ }),
  ).toBeFocused();
  await expect(view.locator('.description')).toContainText('prepare(1)');
  await figure.expectFrame(16);
  await page.keyboard.press('Enter');
  await figure.expectFrame(17);
});

for (const width of [1280, 390]) {
  test(`a long run folds, opens and scrolls in the Timeline, ${width} px wide`, async ({
    page,
  }) => {
    const isDown = width < 600;
    await page.setViewportSize({ width, height: isDown ? 844 : 720 });
    const { figure, view, picture } = await openTimeline(
      page,
      '/embed/raft/running-cluster/?f=200',
    );
    const bands = picture.getByText(/\d+ heartbeats/);
    await expect(bands).toHaveCount(2);
    await page.mouse.click(...(await getCentre(bands.first())));
    await expect(picture.getByText('now')).toHaveCount(0);
    await figure.expectFrame(200);

    await figure.press('Step');
    await expect(picture.getByText('now')).toBeVisible();
    const [first] = await getRange(picture);
    expect(first).toBeGreaterThan(100);
    // Eight of every nine frames end a message, so the whole run has over 300.
    expect(await picture.locator('.arrow').count()).toBeLessThan(100);

    await page.mouse.move(...(await getCentre(picture)));
    await page.mouse.wheel(isDown ? 0 : -240, isDown ? -240 : 0);
    await expect.poll(async () => (await getRange(picture))[0]).toBeLessThan(first! - 10);
    const [scrolled] = await getRange(picture);
    await view.getByRole('button', { name: /scroll back/ }).click();
    await expect.poll(async () => (await getRange(picture))[0]).toBeLessThan(scrolled! - 10);
    await figure.expectFrame(201);

    await view.getByRole('button', { name: /^Fold/ }).click();
    await expect(bands).toHaveCount(2);
  });
}
