import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { importFile } from '#core/testing/import-file.ts';
import type { Slide } from '#player/talk/talk.ts';
import type { BrowserState } from '../browser.ts';
import { projectFrame } from '../facts/index.ts';
import type { Facts } from '../facts/projection.ts';
import type { Item } from '../records.ts';
import { visitSite } from '../site-in-browser.ts';
import { collectOwnTalk } from './own-talk.ts';

/** A downloaded talk, and what the release shows of it. */
export interface RecordedTalk {
  readonly fileName: string;
  /** The file. Its scripts, styles and embed pages are empty elements, and the rest is unchanged. */
  readonly html: string;
  /** The stops of each slide; none for a text slide. */
  readonly stops: readonly (readonly RecordedStop[])[];
  /** The storage with the reader's own talk, or with their copy of the lecture. */
  readonly browser?: BrowserState;
  /** For a lecture, the address of its last slide. */
  readonly address?: string;
}

export interface RecordedStop {
  readonly frame: number;
  readonly shows: Facts;
}

/** Together they have questions, broken protocols and views. */
const LECTURES = ['paxos-board-game', 'replication'];
const DOWNLOAD_TIMEOUT = { timeout: 120_000 };

async function loadModules(checkout: string) {
  const load = <Module>(path: string): Promise<Module> => importFile(checkout, path);
  return {
    ...(await load<typeof import('#catalog/topics.ts')>('src/catalog/topics.ts')),
    ...(await load<typeof import('#core/link.ts')>('src/core/link.ts')),
    ...(await load<typeof import('#core/timeline.ts')>('src/core/timeline.ts')),
    ...(await load<typeof import('#player/talk/talk.ts')>('src/player/talk/talk.ts')),
  };
}

type ReleaseModules = Awaited<ReturnType<typeof loadModules>>;

/** Empties all script and style elements but one. They have megabytes, and code of other projects. */
const removeCode = (html: string, keptId: string): string =>
  html.replaceAll(/(<(script|style)\b[^>]*>).*?(<\/\2>)/gs, (element, start, _, end) =>
    start.includes(`id="${keptId}"`) ? element : start + end,
  );

async function listStops(
  code: ReleaseModules,
  { figure }: Slide,
): Promise<readonly RecordedStop[]> {
  if (!figure) return [];
  const { scenarios } = code.topics.find(({ id }) => id === figure.topic)!;
  const scenario = scenarios.find(({ id }) => id === figure.scenario)!;
  const link = new URLSearchParams(figure.query);
  const { timeline, branch, notice } = await code.openLink(scenario, link);
  if (notice) throw new Error(`${figure.scenario}: ${notice}`);
  const { frames } = code.getBranch(timeline, branch);
  return figure.stops.map((stop) => {
    const frame = code.resolveFrame(timeline, branch, stop);
    return { frame, shows: projectFrame(figure.topic, scenario, frames[frame]!) };
  });
}

async function download(code: ReleaseModules, panel: Locator): Promise<RecordedTalk> {
  const [file] = await Promise.all([
    panel.page().waitForEvent('download', DOWNLOAD_TIMEOUT),
    panel.getByRole('button', { name: 'Download HTML' }).click(),
  ]);
  const html = readFileSync(await file.path(), 'utf8');
  return {
    fileName: file.suggestedFilename(),
    html: removeCode(html, code.TALK_ID),
    stops: await Promise.all(code.parseLecture(html).slides.map((each) => listStops(code, each))),
  };
}

const readStorage = (page: Page): Promise<BrowserState> =>
  page.evaluate(() => ({ localStorage: { ...localStorage } }));

/** Presses “Edit a copy” in a lecture, and returns the storage of a browser that had no talk. */
async function copyLecture(page: Page): Promise<BrowserState> {
  await page.evaluate(() => localStorage.clear());
  await page.getByRole('link', { name: 'Edit a copy' }).click();
  await page.getByRole('link', { name: 'Present my talk' }).waitFor();
  return readStorage(page);
}

export async function record(checkout: string): Promise<readonly Item<RecordedTalk>[]> {
  const code = await loadModules(checkout);
  return visitSite(checkout, async (page, origin) => {
    await collectOwnTalk(page);
    const own = await download(code, page.locator('[data-my-talk]'));
    const browser = await readStorage(page);
    const talks: Record<string, RecordedTalk> = { own: { ...own, browser } };
    for (const slug of LECTURES) {
      await page.goto(code.getLecturePath(slug));
      await page.getByRole('button', { name: 'Download this talk' }).click();
      const lecture = await download(code, page.locator('#downloads'));
      await page.keyboard.press('End');
      await page.waitForURL(/#/);
      const address = page.url().slice(origin.length);
      talks[slug] = { ...lecture, address, browser: await copyLecture(page) };
    }
    return Object.entries(talks);
  });
}
