import type { LanesState } from '#topics/overload/engine/lanes.ts';
import { replayFigure } from '../../support/facts.ts';
import { expect, type FigureView } from '../../support/site.ts';

const WINDOW_MS = 2_000;

/** Waits until a figure shows a frame at which each server has goodput or has none, as listed. */
export async function expectGoodput(
  figure: FigureView,
  servers: readonly boolean[],
): Promise<void> {
  await expect(async () => {
    const { state, caption } = await replayFigure(figure);
    const { traces, now } = state as LanesState;
    const isRecent = (time: number) => time > now - WINDOW_MS && time <= now;
    const hasGoodput = traces.map(({ requests }) =>
      requests.some(({ isAnswered, endedAt }) => isAnswered && isRecent(endedAt)),
    );
    expect(hasGoodput).toEqual(servers);
    await expect(figure.caption).toHaveText(caption, { timeout: 500 });
  }).toPass({ timeout: 20_000 });
}
