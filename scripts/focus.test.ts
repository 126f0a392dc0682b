import { expect, test } from 'vitest';
import { resolveFocus, selectGroup } from './focus.ts';

const candidates = {
  topics: [...'abcdef'].map((id) => ({ id, article: `about-${id}` })),
  pieces: [...'pqrstuv'].map((id) => ({ id, subject: 'load' })),
};
const resolveRecent = (...changes: string[][]) => resolveFocus('recent', candidates, () => changes);

test.each(['src/topics/b/topic.ts', 'content/about-b.mdx', 'e2e/topics/b/paste.spec.ts'])(
  'the most recently changed topic is in focus, if the change is in %s',
  (path) => {
    const unowned = ['e2e/site/dev.spec.ts', 'src/topics/cc/topic.ts'];
    expect(resolveRecent([], unowned, [path], ['src/topics/c/topic.ts'])).toEqual(['b']);
  },
);

test('the three most recently changed pieces are in focus beside the topics', () => {
  const changes = [...'vvuqpst'].map((id) => [`src/pieces/load/${id}/piece.ts`]);
  expect(resolveRecent(...changes, ['src/topics/a/topic.ts'])).toEqual([...'avuq']);
});

test('of one wide change, the topic with the most changed files is in focus', () => {
  const change = [...'abbcddde'].map((id, i) => `src/topics/${id}/${i}.ts`);
  expect(resolveRecent(change, ['src/topics/f/topic.ts'])).toEqual(['d']);
});

test('without Git everything is in focus', () => {
  expect(resolveFocus('recent', candidates, () => null)).toHaveLength(13);
});

test('topics and pieces can be named, and an unknown one is refused', () => {
  expect(resolveFocus('c,q', candidates)).toEqual(['c', 'q']);
  expect(resolveFocus('a,pieces', candidates)).toEqual([...'apqrstuv']);
  expect(resolveFocus('all', candidates)).toHaveLength(13);
  expect(() => resolveFocus('a,z', candidates)).toThrow('TOPICS has “z”');
});

test('the six groups together have every member once, and another group is refused', () => {
  const members = [...'abcdefg'];
  const groups = ['1', '2', '3', '4', '5', '6'].map((group) => selectGroup(group, members));
  expect(groups.map(({ length }) => length)).toEqual([2, 1, 1, 1, 1, 1]);
  expect(groups.flat().sort()).toEqual(members);
  expect(selectGroup('all', members)).toEqual(members);
  for (const group of ['0', '7', '', 'one'])
    expect(() => selectGroup(group, members)).toThrow('GROUP');
});
