import { expect, test } from 'vitest';
import { getSpecPattern, resolveFocus } from './topic-focus.ts';

const topics = ['a', 'b', 'c', 'd', 'e', 'f'].map((id) => ({ id, article: `about-${id}` }));
const resolveRecent = (...changes: string[][]) => resolveFocus('recent', topics, () => changes);

test('the three most recently changed topics are in focus, by source, article or browser test', () => {
  const changes = [
    [],
    ['src/topics/f/engine.ts', 'src/player/Figure.svelte'],
    ['content/about-b.mdx'],
    ['src/topics/f/topic.ts'],
    ['e2e/site/dev.spec.ts'],
    ['e2e/topics/e/paste.spec.ts'],
    ['e2e/topics/a/figures.spec.ts'],
    ['src/topics/c/topic.ts'],
  ];
  expect(resolveRecent(...changes)).toEqual(['f', 'b', 'e']);
});

test('every topic of one change is in focus, even if they are more than three', () => {
  const change = ['a', 'b', 'c', 'd', 'e'].map((id) => `src/topics/${id}/topic.ts`);
  expect(resolveRecent(change, ['src/topics/f/topic.ts'])).toEqual(['a', 'b', 'c', 'd', 'e']);
});

test('without Git every topic is in focus', () => {
  expect(resolveFocus('recent', topics, () => null)).toHaveLength(6);
});

test('topics can be named, and an unknown one is refused', () => {
  expect(resolveFocus('c,a', topics)).toEqual(['c', 'a']);
  expect(resolveFocus('all', topics)).toHaveLength(6);
  expect(() => resolveFocus('a,z', topics)).toThrow('TOPICS has “z”');
});

test('a browser test belongs to the topic that its name starts with', () => {
  const files = [
    'topics/nat/figures',
    'topics/nat/ask-browser',
    'topics/native/figures',
    'player/share',
  ].map((f) => `/x/e2e/${f}.spec.ts`);
  expect(files.filter((file) => getSpecPattern('nat').test(file))).toEqual(files.slice(0, 2));
});
