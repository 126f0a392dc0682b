import type { Locator, Page } from '@playwright/test';
import { TEXT_KINDS } from '#catalog/text-kinds.ts';
import { denyStorage, expect, test } from '../support/site.ts';

test.use({ reducedMotion: 'no-preference' });

const LOSE = 'Lose the data';
const homeGame = (page: Page) => page.getByRole('region', { name: 'A game to lose' });
const picture = (page: Page) => homeGame(page).locator('svg.picture');
const button = (page: Page, name: string) =>
  homeGame(page).getByRole('button', { name, exact: true });
const press = (page: Page, name: string) => button(page, name).click();
/** Waits for lazily loaded scripts, whose timers would otherwise start after the clock has run. */
async function openWithClock(page: Page): Promise<void> {
  await page.clock.install();
  await page.goto('/', { waitUntil: 'networkidle' });
}
const expectPhase = (page: Page, phase: string, frame: number) =>
  expect(homeGame(page).and(page.locator(`[data-phase="${phase}"]`))).toHaveAttribute(
    'data-frame',
    String(frame),
  );

/** Counts the idle animations within a number of seconds. */
async function countIdleAnimations(page: Page, seconds: number): Promise<number> {
  const eyes = picture(page);
  await eyes.evaluate((picture) => {
    const seen = new MutationObserver(() => {
      picture.setAttribute('data-moves', String(Number(picture.getAttribute('data-moves')) + 1));
    });
    picture.setAttribute('data-moves', '0');
    seen.observe(
      picture.querySelector('[data-shared-id^=machine]')!.parentElement!.parentElement!,
      {
        attributes: true,
        attributeFilter: ['class', 'x', 'y'],
        subtree: true,
      },
    );
  });
  await page.clock.runFor(seconds * 1000);
  return Number(await eyes.getAttribute('data-moves'));
}

async function isWhole(element: Locator): Promise<boolean> {
  return element.evaluate((e) => {
    const { top, left, right, bottom } = e.getBoundingClientRect();
    return top >= 0 && left >= 0 && right <= innerWidth && bottom <= innerHeight;
  });
}

for (const [width, height, fieldPart] of [
  [1280, 800, '.frame'],
  [390, 844, '.frame'],
  [1280, 720, 'li:first-child'],
] as const) {
  test(`the first screen of ${width} × ${height} has the game and the field`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto('/');
    const seen = [
      page.getByRole('heading', { level: 1 }),
      picture(page),
      button(page, LOSE),
      page.locator(`.case-field ${fieldPart}`),
    ];
    for (const element of seen) expect(await isWhole(element), String(element)).toBe(true);
    const header = page.locator('.site-head');
    expect(await header.evaluate((e) => e.scrollWidth <= e.clientWidth)).toBe(true);
    for (const name of ['Start here', 'Articles', 'Your case', 'About']) {
      const links = page.locator('.site-head, .site-foot').getByRole('link', { name });
      await expect(links, name).toHaveCount(1);
    }
  });
}

test.describe('the field', () => {
  const field = (page: Page) => page.getByRole('textbox', { name: 'What happened to you?' });
  const { sample } = TEXT_KINDS.find(({ id }) => id === 'nat')!;
  const paste = (page: Page, text: string) =>
    field(page).evaluate((element, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', text);
      element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    }, text);

  test('has four samples, each answered as its kind', async ({ page }) => {
    const kinds = { SQL: 'isolation', strace: 'plug', etcdctl: 'raft', netcheck: 'nat' };
    for (const [label, kind] of Object.entries(kinds)) {
      await page.goto('/');
      await page.locator('.case-field li').getByText(label, { exact: true }).click();
      await expect(page.locator('[data-shown]')).toHaveAttribute('data-shown', kind);
    }
  });

  test('keeps its height on focus, and passes a paste on without the URL', async ({ page }) => {
    await page.goto('/');
    const frame = page.locator('.case-field .frame');
    const { height } = (await frame.boundingBox())!;
    await field(page).focus();
    await expect(frame.locator('ul')).toHaveCSS('opacity', '0');
    expect((await frame.boundingBox())!.height).toBe(height);
    await paste(page, sample);
    await expect(page.locator('[data-shown]')).toHaveAttribute('data-shown', 'nat');
    await expect(page).toHaveURL(/\/yours\/$/);
    expect(await page.evaluate(() => sessionStorage.getItem('case'))).toBeNull();
  });

  test('passes a typed text on without storage', async ({ page }) => {
    await denyStorage(page);
    await page.goto('/');
    await field(page).fill(sample);
    await field(page).press('Enter');
    await expect(page.locator('[data-shown]')).toHaveAttribute('data-shown', 'nat');
  });

  test('refuses a text beyond the quota, and names the page that takes it', async ({ page }) => {
    await page.goto('/');
    await paste(page, 'x'.repeat(12_000_000));
    await expect(page.getByRole('alert').getByRole('link')).toHaveAttribute('href', '/yours/');
  });
});

test('machines move by themselves within 10 seconds, and only where they are seen', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 500 });
  await openWithClock(page);
  expect(await countIdleAnimations(page, 10)).toBeGreaterThan(0);
  await page.locator('.site-foot').scrollIntoViewIfNeeded();
  await page.clock.runFor(1000);
  expect(await countIdleAnimations(page, 30)).toBe(0);
});

test('one button loses the data in 12 seconds, puts the rule back, and cannot lose it again', async ({
  page,
}) => {
  await openWithClock(page);
  await expectPhase(page, 'quiet', 11);
  await press(page, LOSE);
  await page.clock.runFor(12_000);
  await expectPhase(page, 'lost', 17);
  await expect(homeGame(page)).toContainText('Lost in 17 moves');
  await press(page, 'Put the rule back');
  await page.clock.runFor(5000);
  await expect(homeGame(page)).toContainText(
    'R0 tries to send its old g, and is stopped: b is newer',
  );
  await page.clock.runFor(12_000);
  await expectPhase(page, 'safe', 18);
  await expect(homeGame(page)).toContainText('b is still there');
  await expect(homeGame(page).getByRole('link')).toHaveAttribute('href', '/start/');
});

test('the game stops when it is scrolled away, and goes on by steps and pegs', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 500 });
  await page.goto('/');
  await press(page, LOSE);
  await page.locator('.site-foot').scrollIntoViewIfNeeded();
  await expect(homeGame(page)).not.toBeInViewport();
  const at = Number(await homeGame(page).getAttribute('data-frame'));
  await page.waitForTimeout(2500);
  await expectPhase(page, 'game', at);
  await press(page, 'Step');
  await expectPhase(page, 'game', at + 1);
  await press(page, 'Back');
  await expectPhase(page, 'game', at);
  // There is a hole for each of the 17 moves; this is the third.
  const holes = homeGame(page).locator('.holes > svg');
  await expect(holes).toHaveCount(17);
  const third = (await holes.nth(2).locator('circle').boundingBox())!;
  await page.mouse.click(third.x + third.width / 2, third.y + third.height / 2);
  await expectPhase(page, 'game', 3);
});

test('the game is played with the keyboard alone, and respects reduced motion', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openWithClock(page);
  expect(await countIdleAnimations(page, 30)).toBe(0);
  const main = homeGame(page).getByRole('button').first();
  await main.focus();
  for (let frame = 12; frame <= 17; frame++) {
    await page.keyboard.press('Enter');
    await expectPhase(page, 'game', frame);
    expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
    await page.clock.runFor(450);
  }
  await page.keyboard.press('Enter');
  await expectPhase(page, 'lost', 17);
  await expect(main).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(button(page, 'Back')).toBeFocused();
  await page.keyboard.press('Tab');
  await page.keyboard.press('ArrowLeft');
  await expectPhase(page, 'game', 16);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the home page shows the saved value, and no inactive control', async ({ page }) => {
    await page.goto('/');
    await expect(homeGame(page)).toContainText('Your write is b. Two of three machines hold it');
    await expect(picture(page)).toHaveAccessibleName(/R1 holds b\. R2 holds b\./);
    await expect(homeGame(page).getByRole('button')).toHaveCount(0);
    const topic = page.getByRole('link', { name: /^Paxos/ });
    await expect(topic).toHaveAttribute('href', /^\/articles\/paxos/);
  });
});
