import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { articleTopics } from './article-topics.ts';
import { loadChallenges, loadTopicsFor } from './load-topics.ts';
import { topics } from './topics.ts';

test.each(articleTopics)('a scenario of $id needs no other topic', async (topic) => {
  const loaded = await loadTopicsFor(topic.id, topic.scenarios[0]!.id);
  expect(loaded).toHaveLength(1);
  expect(loaded[0]).toBe(topic);
});

test.each([
  ['pieces', 'two-phase-commit'],
  ['paxos', 'fast-paxos'],
  ['lsm', 'two-cones'],
  ['../lsm', undefined],
])('%s/%s needs all topics', async (topic, scenario) => {
  expect(await loadTopicsFor(topic, scenario)).toBe(topics);
});

test.each(topics)(
  'the games of $id are those of the catalogue',
  async ({ id, challenges = [] }) => {
    expect(await loadChallenges(id)).toEqual(challenges);
  },
);

const STATIC_IMPORT = /^(?:import|export) (?!type )(?:[^;']* from )?'([.#][^']+\.\w+)'/gm;

/** Lists what the server loads with a page. The scripts of an Astro file are indented. */
function listImports(page: string): ReadonlySet<string> {
  const files = new Set([page]);
  for (const file of files)
    for (const [, name] of readFileSync(file, 'utf8').matchAll(STATIC_IMPORT))
      files.add(name!.startsWith('#') ? `src/${name!.slice(1)}` : posix.join(file, '..', name!));
  return files;
}

test.each([
  ['index', false],
  ['articles/[slug]', false],
  ['simulators/[topic]', false],
  ['slides/index', false],
  ['figures/[topic]', true],
])('the page %s imports every engine: %s', (page, isExpected) => {
  const files = listImports(`src/pages/${page}.astro`);
  const lists = ['src/catalog/article-topics.ts', 'src/catalog/pieces.ts'];
  expect(lists.some((list) => files.has(list))).toBe(isExpected);
});
