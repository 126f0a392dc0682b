import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import {
  getFigurePath,
  getLecturePath,
  parseLecture,
  type Slide,
  type Talk,
} from '#player/talk/talk.ts';
import { getBuiltFile } from './built-site.ts';
import { loadRunAt } from './runs.ts';
import { expect } from './site.ts';

/** A figure in an iframe loads a page and its scripts, which takes seconds on a busy machine. */
export const LOAD_TIMEOUT = { timeout: 20_000 };

export const readLecture = (slug: string): Talk =>
  parseLecture(readFileSync(getBuiltFile(getLecturePath(slug)), 'utf8'));

/** Locates the running figure of the current slide, or that of another iframe. */
export const locateFigure = (page: Page, iframe = '[title="The current figure"]'): Locator =>
  page.frameLocator(iframe).locator('section.figure[data-ready]');

/** Reads the current slide's headline, without the name of a section that it starts. */
export const readHeadline = (page: Page): Promise<string> =>
  page.locator('.slide h1').evaluate((heading) => heading.lastChild!.textContent!.trim());

/** Waits until a figure shows the frame of a lecture's slide, and returns the frame's index. */
export async function expectFrameOf(shown: Locator, { figure }: Slide): Promise<number> {
  const { labels, captionAt } = await loadRunAt(getFigurePath(figure!));
  const frame = labels[figure!.stops[0]!] ?? Number(figure!.stops[0]);
  await expect(shown).toHaveAttribute('data-frame', String(frame), LOAD_TIMEOUT);
  await expect(shown.locator('.caption .words')).toHaveText(captionAt(frame));
  return frame;
}
