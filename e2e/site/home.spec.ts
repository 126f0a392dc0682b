import type { Locator, Page } from '@playwright/test';
import { TEXT_KINDS } from '#catalog/text-kinds.ts';
import { expectWholeAtFirstSight } from '../support/first-sight.ts';
import { denyStorage, expect, FigureView, sharedPageTest, test } from '../support/site.ts';
import { shouldCheck } from '../support/thorough.ts';

test.use({ reducedMotion: 'no-preference' });

const LOSE = 'Lose the data';
const homeGame = (page: Page) => page.locator('#toy');
const picture = (page: Page) => homeGame(page).locator('svg.picture');
/** Waits for lazily loaded scripts, whose timers would otherwise start after the clock has run. */
async function openWithClock(page: Page): Promise<void> {
  await page.clock.install();
  await page.goto('/#toy', { waitUntil: 'networkidle' });
  await expect(homeGame(page)).toBeInViewport();
  await new FigureView(page, 'toy').waitUntilReady();
}

/** Counts the idle animations within a number of seconds. */
async function countIdleAnimations(page: Page, seconds: number): Promise<number> {
  const eyes = homeGame(page).locator('[data-destructive]');
  await eyes.evaluate((picture) => {
    const seen = new MutationObserver(() => {
      picture.setAttribute('data-moves', String(Number(picture.getAttribute('data-moves')) + 1));
    });
    picture.setAttribute('data-moves', '0');
    seen.observe(picture, { attributeFilter: ['data-idle'] });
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

for (const viewport of [
  { width: 1280, height: 585 },
  { width: 390, height: 664 },
]) {
  sharedPageTest(
    `the first screen at ${viewport.width} px has the running call, which the reader connects`,
    async ({ page }) => {
      await page.setViewportSize(viewport);
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      await page.goto('/');
      const figure = new FigureView(page, 'call');
      await figure.expectMode('playing');
      const seen = [
        page.getByRole('heading', { level: 1 }),
        figure.picture,
        figure.caption,
        figure.button('Pause'),
      ];
      for (const element of seen) expect(await isWhole(element), String(element)).toBe(true);
      const header = page.locator('.site-head');
      expect(await header.evaluate((e) => e.scrollWidth <= e.clientWidth)).toBe(true);
      const inMenu = viewport.width < 720 ? [] : ['Simulators', 'Slides', 'Course'];
      for (const name of ['Topics', ...inMenu, 'Search'])
        expect(await isWhole(header.getByRole('link', { name })), name).toBe(true);

      const box = await figure.root.boundingBox();
      await figure.press('Send from your friend’s phone');
      await expect(figure.root.locator('.caption')).toHaveAttribute('data-tone', 'good');
      expect(await figure.root.boundingBox()).toEqual(box);
    },
  );
}

sharedPageTest(
  'the five main topics are on the first screen, each with its article and simulator',
  async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.goto('/');
    const cards = page.locator('#articles .article-card');
    await expect(cards.locator('h3 a')).toHaveText([/LSM/, /Paxos/, /NAT/, /Fugue/, /FLP/]);
    for (const card of await cards.all())
      for (const link of [card.locator('h3 a'), card.getByRole('link', { name: /^Simulate/ })])
        await expect(link).toBeInViewport({ ratio: 1 });

    await test.step('the released anchor of the tea figure opens its run', async () => {
      await page.goto('about:blank');
      await page.goto('/#tea');
      await expect(page.locator('#typing')).toHaveAttribute('data-scenario', 'by-index');
      await expect(page.locator('#typing')).toHaveAttribute('data-frame', '3');
    });
  },
);

sharedPageTest('the switch turns the rule on, and the write then survives', async ({ page }) => {
  await page.goto('/');
  const figure = new FigureView(page, 'toy');
  await figure.waitUntilReady();
  await figure.root.getByRole('switch').check();
  await expect(figure.count).toHaveText('11 / 18');
  await figure.storyButton.click();
  await figure.skipStory();
  await expect(figure.count).toHaveText('18 / 18');
  await expect(figure.root.getByRole('row', { name: /^R0, ballot 2/ })).toContainText(/blue2 of 2/);
});

test.describe('the field', () => {
  const field = (page: Page) => page.getByRole('textbox', { name: 'Diagnose a problem' });
  const { sample } = TEXT_KINDS.find(({ id }) => id === 'nat')!;
  const paste = (page: Page, text: string) =>
    field(page).evaluate((element, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', text);
      element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    }, text);

  sharedPageTest('has four samples, each answered as its kind', async ({ page }) => {
    const kinds = { SQL: 'isolation', strace: 'plug', etcdctl: 'raft', netcheck: 'nat' };
    for (const [label, kind] of Object.entries(kinds)) {
      // `yours.spec.ts` has the answer to the example of every kind.
      if (!shouldCheck('more examples of a feature', label === 'SQL')) continue;
      await page.goto('/');
      await expect(page.locator('.case-field li')).toContainText(Object.keys(kinds));
      await page.locator('.case-field li').getByText(label, { exact: true }).click();
      await expect(page.locator('[data-shown]')).toHaveAttribute('data-shown', kind);
    }
  });

  sharedPageTest(
    'keeps its height on focus, and passes a paste on without the URL',
    async ({ page }) => {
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
    },
  );

  test('passes a typed text on without storage', async ({ page }) => {
    await denyStorage(page);
    await page.goto('/');
    await field(page).fill(sample);
    await field(page).press('Enter');
    await expect(page.locator('[data-shown]')).toHaveAttribute('data-shown', 'nat');
  });

  sharedPageTest(
    'refuses a text beyond the quota, and names the page that takes it',
    async ({ page }) => {
      await page.goto('/');
      await paste(page, 'x'.repeat(12_000_000));
      await expect(page.getByRole('alert').getByRole('link')).toHaveAttribute('href', '/yours/');
    },
  );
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

sharedPageTest(
  'the figure loses the data with the rule off, and keeps it with the rule on',
  async ({ page }) => {
    await page.goto('/');
    await expectWholeAtFirstSight(page);
    const figure = new FigureView(page, 'toy');
    await figure.waitUntilReady();
    await expect(figure.count).toHaveText('11 / 17');
    await figure.press(LOSE);
    await figure.skipStory();
    await expect(figure.count).toHaveText('17 / 17');
    await expect(picture(page)).toHaveAccessibleName(/R0 [^.]*green.*R1 [^.]*green/);
    await figure.press('Turn the rule on');
    await figure.expectMode('playing');
    await figure.skipStory();
    await expect(figure.count).toHaveText('18 / 18');
    await expect(picture(page)).toHaveAccessibleName(/R0 [^.]*blue.*R1 [^.]*blue/);
    await expect(figure.storyButton).toHaveAttribute('href', /\/start\/$/);
  },
);

test('with reduced motion the machines stand still', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openWithClock(page);
  expect(await countIdleAnimations(page, 30)).toBe(0);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the home page shows both figures, and no inactive control', async ({ page }) => {
    await page.goto('/');
    await expect(homeGame(page).locator('.words')).toBeVisible();
    await expect(picture(page)).toHaveAccessibleName(/R1 [^.]*blue.*R2 [^.]*blue/);
    await expect(new FigureView(page, 'call').caption).toContainText('router');
    await expect(page.locator('.figure').getByRole('button')).toHaveCount(0);
    const topic = page.locator('#articles').getByRole('link', { name: /^Paxos/ });
    await expect(topic).toHaveAttribute('href', /^\/articles\/paxos/);
  });
});
