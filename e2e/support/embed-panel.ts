import { readFileSync } from 'node:fs';
import { expect, type Locator } from '@playwright/test';
import type { FigureView } from './site.ts';

/** Operates a figure's open Embed panel. */

export const chooseDestination = (
  figure: FigureView,
  destination: 'My slides' | 'A web page' | 'A file' | 'My talk',
): Promise<void> => figure.press(destination);

async function chooseForm(figure: FigureView, form: string): Promise<Locator> {
  await chooseDestination(figure, 'A web page');
  await figure.root.getByLabel('Form', { exact: true }).selectOption(form);
  return figure.root.locator('.share textarea[readonly]');
}

/** Reads a code for a web page. */
export async function readEmbedCode(figure: FigureView, form: string): Promise<string> {
  const field = await chooseForm(figure, form);
  await expect(field).toBeEnabled();
  return field.inputValue();
}

/** Shows the panel's link, and returns its field. */
export const showLink = (figure: FigureView): Promise<Locator> => chooseForm(figure, 'link');

/** Unfolds the list of stops. */
export async function showStops(figure: FigureView): Promise<void> {
  const toggle = figure.root.locator('.share .stops [aria-expanded]');
  if ((await toggle.getAttribute('aria-expanded')) === 'false') await toggle.click();
}

/** Makes the frames with these labels or numbers the only stops. */
export async function tickStops(figure: FigureView, ...labels: readonly string[]): Promise<void> {
  await showStops(figure);
  await figure.press('Untick all');
  for (const label of labels)
    await figure.root.locator(`[type=checkbox][value="${label}"]`).check();
}

export async function addToTalk(figure: FigureView): Promise<void> {
  await chooseDestination(figure, 'My talk');
  await figure.press('Add to my talk');
}

/** Presses a button that makes a file, and returns the file's name and path. */
export async function saveDownload(
  figure: FigureView,
  button: string,
): Promise<{ name: string; path: string }> {
  const [file] = await Promise.all([
    figure.page.waitForEvent('download', { timeout: 60_000 }),
    figure.press(button),
  ]);
  return { name: file.suggestedFilename(), path: await file.path() };
}

/** A slide file, and the lines that refer to it. */
export interface CopiedSlide {
  readonly name: string;
  readonly script: string;
  readonly lines: string;
}

export const locateLines = (figure: FigureView): Locator => figure.root.getByLabel('The lines');

export async function copySlide(figure: FigureView, tool = 'reveal'): Promise<CopiedSlide> {
  await chooseDestination(figure, 'My slides');
  await figure.root.getByLabel('Slide tool').selectOption(tool);
  const { name, path } = await saveDownload(figure, 'Download the file');
  return {
    name,
    script: readFileSync(path, 'utf8'),
    lines: await locateLines(figure).inputValue(),
  };
}
