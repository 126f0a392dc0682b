import { expect, type FigureView } from '../../support/site.ts';

/** Waits until a figure has tried all interleavings, and marks this many of them as anomalies. */
export async function expectAnomalies(figure: FigureView, count: number): Promise<void> {
  await expect(figure.picture.locator('.wrong:visible')).toHaveCount(count);
  await expect(figure.button('Step')).toBeDisabled();
  await expect(figure.picture.locator('.wrong:visible')).toHaveCount(count);
}
