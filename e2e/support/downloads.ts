import type { Page } from '@playwright/test';
import { tickMoments } from './host-page.ts';
import { type ExpectedRun, loadRun, scenarioPages } from './runs.ts';
import { FigureView } from './site.ts';

/** Presses a button of the Embed panel, and returns the path of the downloaded file. */
export async function downloadFile(figure: FigureView, name: string): Promise<string> {
  const [file] = await Promise.all([
    figure.page.waitForEvent('download', { timeout: 60_000 }),
    figure.press(name),
  ]);
  return file.path();
}

export interface StopSelection {
  readonly figure: FigureView;
  readonly run: ExpectedRun;
  /** Frame indices of the first and the last stop. */
  readonly first: number;
  readonly last: number;
}

/** Opens the Embed panel of nat/two-cones at frame 2, and selects the stops with these labels. */
export async function selectStops(
  page: Page,
  labels: readonly string[] = ['dies', 'enters'],
): Promise<StopSelection> {
  const known = scenarioPages.find(({ path }) => path === '/embed/nat/two-cones/')!;
  const run = await loadRun(known.topic, known.scenario);
  const figure = await FigureView.open(page, `${run.path}?f=2`);
  await figure.press('Embed');
  await tickMoments(figure, ...labels);
  return { figure, run, first: run.labels[labels[0]!]!, last: run.labels[labels.at(-1)!]! };
}
