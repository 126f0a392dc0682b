import type { Locator, Page } from '@playwright/test';
import { look, read } from './reading-probe.ts';
import { expect, type FigureView } from './site.ts';

/** Longer than the times within which the page relates a move of the focus to an input or a scroll. */
const PAUSE_MS = 1100;

/** Does what Orca does for its key B: it focuses a button, and then scrolls that to the top. */
const moveAsScreenReader = (button: Locator, distance: number): Promise<void> =>
  button.evaluate(async (element: HTMLElement, top) => {
    element.blur();
    element.focus({ preventScroll: true });
    scrollBy({ top, behavior: 'instant' });
    for (let i = 0; i < 3; i += 1) await new Promise(requestAnimationFrame);
  }, distance);

/** Orca's key H clears the focus and scrolls, which may change the figure before any timer runs. */
async function checkFocusLeaves({ root }: FigureView): Promise<void> {
  const isFetchedBack = await root.evaluate(async (figure) => {
    const step = figure.querySelector<HTMLElement>('footer .step')!;
    step.focus({ preventScroll: true });
    step.blur();
    document.dispatchEvent(new Event('scroll'));
    figure.setAttribute('class', figure.className);
    await new Promise((resume) => setTimeout(resume));
    return figure.contains(document.activeElement);
  });
  expect(isFetchedBack).toBe(false);
}

/**
 * Expects a screen reader's scroll from one passage to a later one to leave the figure as it is, and
 * each ordinary input after it to show that later passage.
 */
export async function checkExploring(
  page: Page,
  figure: FigureView,
  [from, to]: readonly [Locator, Locator],
): Promise<void> {
  const nudge = (): Promise<void> => page.evaluate(() => scrollBy({ top: 2, behavior: 'instant' }));
  const inputs: Readonly<Record<string, () => Promise<void>>> = {
    wheel: () => page.mouse.wheel(0, 2),
    key: () => page.keyboard.press('ArrowDown'),
    // Dragging the scrollbar and finding a word send the page no input.
    'no input': () => page.waitForTimeout(PAUSE_MS).then(nudge),
    'focus in the text': () =>
      to.getByRole('link').evaluate((link) => link.focus({ preventScroll: true })),
  };
  for (const [name, input] of Object.entries(inputs)) {
    await read(from);
    const frame = await figure.getFrame();
    const distance = (await to.boundingBox())!.y - (await from.boundingBox())!.y;
    await page.waitForTimeout(PAUSE_MS);
    await moveAsScreenReader(figure.button('Back'), distance);
    await expect(from, name).toHaveClass(/current/);
    expect(await figure.getFrame(), name).toBe(frame);
    await input();
    await expect.poll(() => look(to), name).toEqual([]);
  }
  // In the text, the visited passage counts, although the scroll puts a later one at the reading line.
  await page.waitForTimeout(PAUSE_MS);
  await moveAsScreenReader(from.getByRole('link'), 2);
  await expect(from).toHaveClass(/current/);
  await checkFocusLeaves(figure);
}
