import type { Page } from '@playwright/test';
import { installMotionProbe, listAnimatedElements } from '../support/motion-probe.ts';
import { loadRunAt } from '../support/runs.ts';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';
import { checkStepOrder } from '../support/step-order.ts';
import { tagPage } from '../support/tags.ts';
import { describeThorough } from '../support/thorough.ts';

test.use({ reducedMotion: 'no-preference' });

/** A picture in SVG alone, and one with HTML over it. */
const SAMPLE = ['nat/two-cones', 'paxos/three-rivals'];
const EXAMPLES = [...SAMPLE, 'lsm/uniform', 'flp/slow-or-dead', 'crdt/backward'];
/** Parts of a figure whose text changes when a message or an entry arrives. */
const RECEIVERS: Readonly<Record<string, string>> = {
  'nat/two-cones': '[data-device-table]',
  'paxos/three-rivals': '.column .outcome',
  'lsm/reads': '.picture .unread',
  'crdt/fugue-rule': '.origins',
  'crdt/backward': '.run .node.compared',
  'lsm/store': '.tally',
  'flp/slow-or-dead': '[data-name^=process-], .events',
  'crdt/two-recipes': '.editor .lines, .connection .count',
};
const countAnimations = (page: Page) => page.evaluate(() => document.getAnimations().length);

for (const example of new Set([...EXAMPLES, ...Object.keys(RECEIVERS)])) {
  describeThorough(
    'more examples of a feature',
    () => {
      test(
        `${example}: a step back starts in place and leaves nothing behind, and effects follow causes`,
        tagPage(`/embed/${example}/`),
        async ({ page }) => {
          await FigureView.open(page, `/embed/${example}/`);
          await page.evaluate(installMotionProbe);
          const [found, left] = await page.evaluate(async () => {
            const { measureElements, press, goTo, pressAndPause, listMoved } = window.motionProbe;
            const { dataset } = document.documentElement;
            /** All that is there, in whatever order attributes and classes are written. */
            const serializeStage = () =>
              [...document.querySelectorAll('section.figure .stage *')]
                // The description for screen readers, the picture's name and the legend follow later.
                .filter((element) => !element.closest('.description, [aria-label=Legend]'))
                .map(({ localName, attributes }) => {
                  const own = [...attributes]
                    .filter(({ name }) => localName !== 'svg' || name !== 'aria-label')
                    .map(({ name, value }) => [name, value.split(' ').toSorted()]);
                  return `${localName} ${own.toSorted()}`;
                })
                .join('\n');
            const found: string[] = [];
            const left: string[] = [];
            for (const frame of [3, 5, 6]) {
              dataset.motion = 'off';
              await goTo(frame);
              await press('ArrowLeft');
              const drawn = serializeStage();
              await goTo(frame);
              const before = measureElements();
              delete dataset.motion;
              await pressAndPause('ArrowLeft');
              found.push(...listMoved(before, measureElements()));
              await window.motionProbe.seek(Number.POSITIVE_INFINITY);
              if (serializeStage() !== drawn) left.push(`something at frame ${frame - 1}`);
              if (document.getAnimations().length > 0) left.push(`motion at frame ${frame - 1}`);
            }
            return [found, left];
          });
          expect(found).toEqual([]);
          expect(left).toEqual([]);
          const receivers = RECEIVERS[example];
          if (!receivers) return;
          const { changes, faults } = await checkStepOrder(page, receivers, 12);
          expect(faults).toEqual([]);
          expect(changes).toBeGreaterThan(0);
        },
      );
    },
    SAMPLE.includes(example),
  );
}

test('a claim is counted only on arrival', { tag: '@paxos' }, async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/paxos/two-claims/');
  // The first step removes the prerendered picture for other widths.
  await figure.press('Step');
  await page.evaluate(installMotionProbe);
  const { changes, faults } = await checkStepOrder(page, '[data-part$="’s votes"]', 4);
  expect(faults).toEqual([]);
  expect(changes).toBeGreaterThan(0);
});

test('a packet’s card is rewritten or rejected only on arrival', { tag: '@nat' }, async ({
  page,
}) => {
  const { path, labels } = await loadRunAt('/embed/nat/two-cones/');
  await FigureView.open(page, path);
  await page.evaluate(installMotionProbe);
  const marks = await page.evaluate(async (frame) => {
    const { goTo, pressAndPause, seek } = window.motionProbe;
    const isSeen = (mark: Element) => getComputedStyle(mark.closest('.card')!).opacity !== '0';
    const count = () =>
      ['.card .strike', '.card text.wrong'].map(
        (selector) => [...document.querySelectorAll(selector)].filter(isSeen).length,
      );
    await goTo(frame - 1);
    await seek(Number.POSITIVE_INFINITY);
    await pressAndPause('ArrowRight');
    await seek(200);
    const travelling = count();
    await seek(Number.POSITIVE_INFINITY);
    return { travelling, arrived: count() };
  }, labels.dies!);
  // A's NAT has rewritten the source, which B's NAT then rejects.
  expect(marks).toEqual({ travelling: [1, 0], arrived: [0, 1] });
});

for (const example of EXAMPLES) {
  describeThorough(
    'more examples of a feature',
    () => {
      test(
        `${example}: what goes is last seen where it stood, in a larger picture too`,
        tagPage(`/embed/${example}/`),
        async ({ page }) => {
          await page.setViewportSize({ width: 1600, height: 900 });
          for (const view of ['slide', 'screen']) {
            const figure = await FigureView.open(page, `/embed/${example}/?f=0&view=${view}`);
            if (view === 'screen') await figure.press('Expand');
            await page.evaluate(installMotionProbe);
            const { gone, found } = await page.evaluate(async () => {
              const { measureElements, pressAndPause, listMoved, getBox } = window.motionProbe;
              const found: string[] = [];
              let gone = 0;
              for (let frame = 0; frame < 20; frame += 1) {
                const before = measureElements();
                await pressAndPause('ArrowRight');
                const left = [...document.querySelectorAll<HTMLElement>('.gone [data-shared-id]')];
                gone += left.length;
                const now = new Map(
                  left.map((element) => [element.dataset.sharedId!, getBox(element)]),
                );
                found.push(...listMoved(before, now).map((name) => `${frame}: ${name}`));
                for (const animation of document.getAnimations()) animation.finish();
                await new Promise((done) => setTimeout(done, 20));
              }
              return { gone, found };
            });
            expect(gone, view).toBeGreaterThan(0);
            expect(found, view).toEqual([]);
          }
        },
      );
    },
    SAMPLE.includes(example),
  );
}

test('a second step finishes the first, and a jump over many frames is none', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/two-cones/');
  await page.evaluate(installMotionProbe);
  const states = await page.evaluate(async () => {
    await window.motionProbe.pressAndPause('ArrowRight');
    const first = document.getAnimations();
    await window.motionProbe.press('ArrowRight');
    return first.map(({ playState }) => playState);
  });
  expect(new Set(states)).toEqual(new Set(['idle']));
  await figure.root.press('End');
  expect(await countAnimations(page)).toBe(0);
});

test('nothing moves for a reader who wants no motion', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await FigureView.open(page, '/embed/nat/two-doors/');
  await page.evaluate(installMotionProbe);
  await page.evaluate(() => window.motionProbe.press('ArrowRight'));
  await figure.expectFrame(1);
  expect(await countAnimations(page)).toBe(0);

  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await FigureView.open(page, '/embed/nat/two-doors/?motion=off');
  await expect(page.locator('html')).toHaveAttribute('data-motion', 'off');
  expect(await listAnimatedElements(page)).toEqual([]);
});

test('the words for the ear are there at once, and those for the eye when it has happened', async ({
  page,
}) => {
  const figure = await FigureView.open(page, '/embed/nat/two-doors/');
  await page.evaluate(installMotionProbe);
  await page.evaluate(async () => {
    await window.motionProbe.pressAndPause('ArrowRight');
  });
  await expect(figure.liveRegion).toContainText('Frame 1 of');
  await expect(figure.caption).toHaveCSS('opacity', '0');
  // A click shows the held state, although the motion is still paused.
  const entries = figure.root.locator('tr.entry');
  await expect(entries).toHaveCount(0);
  await figure.caption.dispatchEvent('click');
  await expect(entries).toHaveCount(1);
  await page.evaluate(() => {
    for (const animation of document.getAnimations()) animation.finish();
  });
  await expect(figure.caption).toHaveCSS('opacity', '1');
});

test('hydration and steps leave out the hidden layout, which returns at its width', async ({
  page,
}) => {
  const figure = await FigureView.open(page, '/embed/pieces/merkle-tree/?f=1');
  const phoneTexts = figure.root.locator('.picture .narrow text');
  const wideTexts = figure.root.locator('.picture .is-wide-only text');
  await expect(phoneTexts).toHaveCount(0);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(phoneTexts.getByText('k=1').first()).toBeVisible();
  await figure.press('Step');
  await expect(wideTexts).toHaveCount(0);
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect(wideTexts.getByText('k=2')).toBeVisible();
});
