import { findFitFaults } from './legible.ts';
import type { ExpectedRun } from './runs.ts';
import { expect, type FigureView } from './site.ts';

/** Expects no text that is too small or clipped, and no horizontal overflow of the page. */
export async function expectFitted({ page }: FigureView, label: string): Promise<void> {
  // The picture is laid out again once its new width is known.
  await expect
    .poll(() => findFitFaults(page), { message: label, intervals: [20, 100] })
    .toEqual({ small: [], clipped: [], sideways: 0 });
}

/** What a figure shows after a key press or a move of its slider. */
interface Shown {
  readonly frame: number;
  readonly caption: string;
}

/**
 * Presses keys, or moves the slider to frames given by number, and returns what each shows. The
 * loop runs in the page, because a round trip takes longer than a step.
 */
const visitFrames = (
  { root }: FigureView,
  moves: readonly (string | number)[],
): Promise<readonly Shown[]> =>
  root.evaluate(async (figure, moves) => {
    const shown: Shown[] = [];
    for (const move of moves) {
      if (typeof move === 'string') {
        const init = { key: move, bubbles: true, cancelable: true };
        figure.dispatchEvent(new KeyboardEvent('keydown', init));
      } else {
        const slider = figure.querySelector<HTMLInputElement>('input[aria-label=Frame]')!;
        slider.value = String(move);
        for (const type of ['input', 'change'])
          slider.dispatchEvent(new Event(type, { bubbles: true }));
      }
      await new Promise((done) => setTimeout(done));
      const caption = figure.querySelector('.caption .words')!.textContent;
      shown.push({ frame: Number(figure.dataset.frame), caption });
    }
    return shown;
  }, moves);

/** Goes to frames by the slider, and expects each with its caption. */
export async function expectFrames(
  figure: FigureView,
  run: ExpectedRun,
  frames: readonly number[],
): Promise<void> {
  const expected = frames.map((frame) => ({ frame, caption: run.captionAt(frame) }));
  expect(await visitFrames(figure, frames)).toEqual(expected);
}

/** Steps forward from the first frame and jumps to the last. Expects each to fit, with its caption. */
export async function expectSteps(figure: FigureView, run: ExpectedRun): Promise<void> {
  for (const key of ['Home', 'ArrowRight', 'End']) {
    const [{ frame, caption }] = (await visitFrames(figure, [key])) as [Shown];
    // One step may pass several frames.
    if (key === 'ArrowRight') expect(frame, key).toBeGreaterThanOrEqual(Math.min(1, run.last));
    else expect(frame, key).toBe(key === 'Home' ? 0 : run.last);
    expect(caption, key).toBe(run.captionAt(frame));
    await expectFitted(figure, `after ${key}`);
  }
}
