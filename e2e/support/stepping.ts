import { findClippedTexts, findSmallTexts, measureHorizontalOverflow } from './legible.ts';
import type { ExpectedRun } from './runs.ts';
import { expect, type FigureView } from './site.ts';

/** Expects no text that is too small or clipped, and no horizontal overflow of the page. */
export async function expectFitted({ page }: FigureView, label: string): Promise<void> {
  const findFaults = async () => ({
    small: await findSmallTexts(page),
    clipped: await findClippedTexts(page),
    sideways: await measureHorizontalOverflow(page),
  });
  // The picture is laid out again once its new width is known.
  await expect
    .poll(findFaults, { message: label, intervals: [20, 100] })
    .toEqual({ small: [], clipped: [], sideways: 0 });
}

/** Steps forward from the first frame and jumps to the last. Expects each to fit, with its caption. */
export async function expectSteps(figure: FigureView, run: ExpectedRun): Promise<void> {
  for (const key of ['Home', 'ArrowRight', 'End']) {
    await figure.root.press(key);
    if (key !== 'ArrowRight') await figure.expectFrame(key === 'Home' ? 0 : run.last);
    // One step may pass several frames.
    else if (run.last > 0) await expect(figure.root).not.toHaveAttribute('data-frame', '0');
    await expect(async () => {
      expect(await figure.caption.textContent()).toBe(run.captionAt(await figure.getFrame()));
    }).toPass({ timeout: 5_000, intervals: [20, 100] });
    await expectFitted(figure, `after ${key}`);
  }
}
