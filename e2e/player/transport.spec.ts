import { loadDefaultRun } from '../support/runs.ts';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';

test('the bar steps by buttons, by the scrubber and by grains', async ({ page }) => {
  const run = await loadDefaultRun();
  const figure = await FigureView.open(page, run.path);

  await test.step('step and back move by one frame, and the caption is the engine’s', async () => {
    await figure.expectFrame(0);
    await expect(figure.button('Back')).toBeDisabled();
    for (const frame of [1, 2, 3]) {
      await figure.press('Step');
      await figure.expectFrame(frame);
      await expect(figure.caption).toHaveText(run.captionAt(frame));
    }
    await figure.press('Back');
    await figure.expectFrame(2);
    await expect(figure.caption).toHaveText(run.captionAt(2));
  });

  await test.step('the bar has its buttons in order and the count, and a press at the end does nothing', async () => {
    await figure.slider.fill(String(run.last - 1));
    await expect(figure.root.locator('.transport button')).toHaveText(['', 'Back', 'Step', 'Play']);
    await expect(figure.count).toHaveText(`${run.last - 1} / ${run.last}`);
    await figure.button('Step').press('Enter');
    await expect(figure.button('Step')).toBeDisabled();
    await page.keyboard.press('Enter');
    await expect(figure.count).toHaveText(`${run.last} / ${run.last}`);
    // The disabled button keeps the focus, so the keys still work.
    await page.keyboard.press('ArrowLeft');
    await figure.expectFrame(run.last - 1);
  });

  await test.step('the scrubber has the slider’s own keys, a value in words, and no step of two', async () => {
    await figure.root.press('Home');
    await figure.slider.focus();
    await page.keyboard.press('ArrowRight');
    await figure.expectFrame(1);
    await expect(figure.slider).toHaveAttribute('aria-valuetext', `1 of ${run.last}`);
    await expect(figure.liveRegion).toContainText(run.captionAt(1));
    await page.keyboard.press('PageUp');
    expect(await figure.getFrame()).toBeGreaterThan(1);
    await page.keyboard.press('End');
    await figure.expectFrame(run.last);
    await page.keyboard.press('Home');
    await figure.expectFrame(0);
  });

  await test.step('the scrubber follows a drag and stays where it is let go', async () => {
    const box = (await figure.slider.boundingBox())!;
    const y = box.y + box.height / 2;
    await page.mouse.move(box.x + 9, y);
    await page.mouse.down();
    const seen = new Set<number>();
    for (const share of [0.2, 0.4, 0.6]) {
      await page.mouse.move(box.x + box.width * share, y, { steps: 4 });
      seen.add(await figure.getFrame());
      await figure.expectMode('scrubbing');
    }
    expect(seen.size).toBe(3);
    await page.mouse.up();
    await figure.expectMode('paused');
    const frame = await figure.getFrame();
    expect(frame / run.last).toBeGreaterThan(0.55);
    expect(frame / run.last).toBeLessThan(0.65);
    await expect(figure.caption).toHaveText(run.captionAt(frame));
  });

  await test.step('a coarser grain steps to its own stops', async () => {
    const { engine } = run.scenario;
    await figure.root.press('Home');
    const select = figure.root.getByLabel('Step by');
    const grain = engine.stepSizes.length - 1;
    await select.selectOption(String(grain));
    const stops = run.frames.filter((f) => f.index > 0 && engine.stepSize(f.events) >= grain);
    for (const stop of stops.slice(0, 3)) {
      await figure.press('Step');
      await figure.expectFrame(stop.index);
    }
    await figure.press('Back');
    await figure.expectFrame(stops[1]!.index);
    await select.selectOption('0');
    await figure.press('Step');
    await figure.expectFrame(stops[1]!.index + 1);
  });
});

test('a figure plays at its speed, until it is paused, hidden or at its end', async ({ page }) => {
  const run = await loadDefaultRun();
  const figure = await FigureView.open(page, run.path);

  await test.step('play goes on by itself, pauses, and ends at the last frame', async () => {
    await figure.slider.fill(String(run.last - 3));
    await figure.expectFrame(run.last - 3);
    await figure.press('Play');
    await figure.expectMode('playing');
    await expect.poll(() => figure.getFrame()).toBeGreaterThan(run.last - 3);
    await figure.press('Pause');
    await figure.expectMode('paused');
    const paused = await figure.getFrame();
    await page.waitForTimeout(1_000);
    await figure.expectFrame(paused);
    await figure.press('Play');
    await figure.expectMode('ended');
    await figure.expectFrame(run.last);
    await expect(figure.button('Play')).toBeDisabled();
  });

  await test.step('an off-screen figure pauses', async () => {
    await figure.root.press('Home');
    await figure.press('Play');
    await figure.expectMode('playing');
    await page.evaluate(() => {
      Object.defineProperty(document, 'hidden', { configurable: true, get: () => true });
      document.dispatchEvent(new Event('visibilitychange'));
    });
    await figure.expectMode('paused');
    await page.evaluate(() => Reflect.deleteProperty(document, 'hidden'));
    await figure.press('Play');
    await figure.expectMode('playing');
    await page.evaluate(() => {
      document.body.style.paddingTop = '3000px';
    });
    await figure.expectMode('paused');
  });

  await test.step('speed goes round, and play keeps to it', async () => {
    await page.evaluate(() => document.body.style.removeProperty('padding-top'));
    await figure.root.press('Home');
    await figure.press('More');
    const speed = figure.button(/^Speed/);
    await expect(speed).toContainText('1×');
    const seen: string[] = [];
    for (let i = 0; i < 5; i++) {
      await speed.click();
      seen.push((await speed.textContent())!.split(':')[1]!.trim());
    }
    expect(seen).toEqual(['2×', '4×', '8×', '0.5×', '1×']);
    for (let i = 0; i < 3; i++) await speed.click();
    await figure.press('Play');
    // Ten frames a second at 8×; at 1× there would be two at most.
    await page.waitForTimeout(1_500);
    expect(await figure.getFrame()).toBeGreaterThan(6);
  });
});
