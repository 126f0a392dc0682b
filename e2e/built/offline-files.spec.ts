import { readFile } from 'node:fs/promises';
import { expect, test } from '@playwright/test';
import { articleTopics } from '#catalog/article-topics.ts';
import { listPackages, parseNotices } from '#player/offline/licences.ts';
import { packPage } from '#player/offline/pack-page.ts';
import { packTalk } from '#player/offline/pack-talk.ts';
import { getFigurePath, type SlideFigure } from '#player/talk/talk.ts';
import { readTalkFile } from '#site/talk/editor/read-talk-file.ts';
import { getBuiltFile } from '../support/built-site.ts';
import { loadRunAt } from '../support/runs.ts';
import { readLecture } from '../support/talks.ts';

const SITE = new URL('http://localhost:4321');
const read = (path: string) => readFile(getBuiltFile(path));

const listTopicsIn = (html: string) =>
  articleTopics
    .filter(({ scenarios }) => scenarios.some(({ summary }) => html.includes(summary)))
    .map(({ id }) => id);

/** A download has the notices of the packages in it, and not those of the site's exporters. */
function expectOwnNotices(html: string) {
  const ids = [...parseNotices(/id="licences">(.*?)<\/script>/s.exec(html)![1]!).keys()];
  const names = ids.map((id) => id.replace(/(?<=.)@.*/, ''));
  expect(names).toEqual(
    expect.arrayContaining(['Lockstep', 'svelte', 'xstate', '@fontsource/recursive']),
  );
  expect(names).not.toContain('mediabunny');
  const bundled = html.split('data:text/javascript').flatMap(listPackages);
  expect(ids).toEqual(expect.arrayContaining(bundled));
}

for (const id of ['lsm', 'paxos', 'nat', 'crdt', 'flp']) {
  const { article, simulator } = articleTopics.find((topic) => topic.id === id)!;

  test(`a Page of the ${id} simulator has only its own topic`, async () => {
    const html = await packPage(new URL(`/embed/${id}/${simulator!.presets[0]}/`, SITE), read);
    expect(listTopicsIn(html)).toEqual([id]);
    expect(Buffer.byteLength(html)).toBeLessThan(1.5e6);
    expectOwnNotices(html);
  });

  test(`the ${id} lecture is under 8 MB, and stores each font and style once`, async () => {
    const html = await packTalk(readLecture(article!), SITE, read);
    expect(Buffer.byteLength(html)).toBeLessThan(8e6);
    expect(await readTalkFile(new Blob([html]))).toEqual(readLecture(article!));
    expectOwnNotices(html);
    expect(listTopicsIn(html)).toEqual([id]);
    for (const pattern of [/font\/woff2;base64,.{200}/g, /style id=\\"svelte-\w+/g]) {
      const found = html.match(pattern)!;
      expect(found).toHaveLength(new Set(found).size);
    }
  });
}

/** Words that fit two lines above a figure. */
const MAX_HEADLINE_WORDS = 20;

async function findFrame(figure: SlideFigure): Promise<number> {
  const name = figure.stops[0]!;
  const { labels } = await loadRunAt(getFigurePath(figure));
  return labels[name] ?? Number(name);
}

for (const id of ['lsm', 'paxos', 'nat', 'crdt', 'flp', 'raft', 'isolation']) {
  const { article } = articleTopics.find((topic) => topic.id === id)!;

  test(`the ${id} lecture has questions, short headlines, notes and sources`, () => {
    const { slides } = readLecture(article!);
    expect(slides.filter(({ choices }) => choices).length).toBeGreaterThanOrEqual(3);
    const titles = slides.map(({ title }) => title);
    expect(titles.filter((title) => title.split(' ').length > MAX_HEADLINE_WORDS)).toEqual([]);
    const story = slides.filter(({ section }) => section !== 'Summary');
    expect(story.filter(({ notes }) => !notes).map(({ title }) => title)).toEqual([]);
    expect(slides.at(-1)!.notes!.match(/https:/g)!.length).toBeGreaterThanOrEqual(3);
  });

  test(`each run of the ${id} lecture only moves forward, and answers its questions`, async () => {
    const { slides } = readLecture(article!);
    const reached = new Map<string, number>();
    for (const [i, { figure, title, choices }] of slides.entries()) {
      if (!figure) continue;
      const frame = await findFrame(figure);
      expect(frame, title).toBeGreaterThanOrEqual(reached.get(figure.scenario) ?? 0);
      reached.set(figure.scenario, frame);
      if (!choices) continue;
      const answer = slides[i + 1]!.figure;
      expect(answer?.scenario, title).toBe(figure.scenario);
      expect(await findFrame(answer!), title).toBeGreaterThan(frame);
    }
  });
}
