import type { Page } from '@playwright/test';
import { chooseDestination, saveDownload, tickStops } from './embed-panel.ts';
import { type ExpectedRun, loadRun, scenarioPages } from './runs.ts';
import { FigureView } from './site.ts';

/** Downloads a kind of file from the open Embed panel, and returns its path. */
export async function downloadFile(figure: FigureView, name: string): Promise<string> {
  await chooseDestination(figure, 'A file');
  return (await saveDownload(figure, name)).path;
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
  await tickStops(figure, ...labels);
  return { figure, run, first: run.labels[labels[0]!]!, last: run.labels[labels.at(-1)!]! };
}
