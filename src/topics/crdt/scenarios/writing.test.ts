import { expect, test } from 'vitest';
import { getText } from '../engine/algorithm.ts';
import { findIntrusion } from '../engine/interleaving.ts';
import { getCaption } from '../engine/session/captions.ts';
import { getReplica } from '../engine/session/references.ts';
import type { SessionAction } from '../engine/session/types.ts';
import { automergeEditors, loroEditors } from '../engine/testing/editors.ts';
import { play } from './testing/play.ts';
import { writingScenarios } from './writing.ts';

const RECONNECT: SessionAction = { type: 'online', author: 0, online: true };
const atTop = (author: number, text: string): SessionAction => ({
  type: 'edit',
  author,
  at: { of: null, side: 'after' },
  remove: [],
  text,
});
const playActions = (id: string, actions: readonly SessionAction[]) =>
  play(
    id,
    actions.map((action, at) => ({ at, action })),
  ).frames;

test.each([
  ['Automerge', automergeEditors, 0],
  ['Loro', loroEditors, 1],
])('the recipes merge as in %s', (_, createEditors, algorithm) => {
  const { frames } = play('two-recipes');
  const editors = createEditors(2);
  for (const edit of frames[0]!.state.config.start!.edits)
    if (edit.type === 'edit') editors.insert(edit.author, 0, edit.text);
  editors.send(1, 0);
  const text = editors.text(0);
  editors.close();
  expect(getText(getReplica(frames.at(-1)!.state, algorithm, 0).doc)).toBe(text);
});

test('a merge has a frame for each run that reaches Ben, one for Ada, and the comparison', () => {
  expect(play('two-recipes').frames.flatMap(({ events }) => events)).toEqual([
    { kind: 'online', author: 0 },
    { kind: 'delivered', from: 0, to: 1, count: 51 },
    { kind: 'delivered', from: 0, to: 1, count: 9 },
    { kind: 'delivered', from: 1, to: 0, count: 58 },
    { kind: 'compared' },
  ]);
});

test('text that its author has deleted never shows up during a merge', () => {
  const replace = { ...atTop(0, 'New.'), remove: [[0, 1, 60]] } as SessionAction;
  const frames = playActions('two-recipes', [replace, atTop(0, 'Title\n'), RECONNECT]);
  const received = frames.map(
    ({ state }) => getText(getReplica(state, 0, 1).doc).split('FRUIT')[0],
  );
  expect([...new Set(received)]).toEqual(['', 'New.', 'Title\nNew.']);
  expect(frames.filter(({ state }) => /Bake/.test(getText(getReplica(state, 0, 1).doc)))).toEqual(
    [],
  );
});

test('a merge of many runs has one frame for each direction', () => {
  const edits = Array.from({ length: 20 }, (_, i) => atTop(i % 2, `line ${i}\n`));
  const merge = playActions('two-sentences', [...edits, RECONNECT]).slice(edits.length + 2);
  expect(merge.map(({ action }) => action!.type)).toEqual(['deliver', 'deliver', 'compare']);
});

test.each([
  ['two sentences', [atTop(0, 'One. '), atTop(1, 'Two. ')], [false, false]],
  [
    'a heading each',
    ['One. ', 'Two. ', 'A: ', 'B: '].map((x, i) => atTop(i % 2, x)),
    [true, false],
  ],
])('%s: interleaving in the causal tree and in Fugue', (_, edits, expected) => {
  const { state } = playActions('two-sentences', [...edits, RECONNECT]).at(-1)!;
  expect([0, 1].map((i) => findIntrusion(getReplica(state, i, 0)) !== null)).toEqual(expected);
});

test('text that is typed into another author’s received sentence is not interleaving', () => {
  const inside = { ...atTop(1, ' big'), at: { of: [0, 3], side: 'after' } } as SessionAction;
  const deliver: SessionAction = { type: 'deliver', from: 0, to: 1 };
  const { state } = playActions('blank', [atTop(0, 'The cat'), deliver, inside]).at(-1)!;
  expect(getText(getReplica(state, 0, 0).doc)).toBe('The big cat');
  expect(findIntrusion(getReplica(state, 0, 0))).toBeNull();
});

test.each(writingScenarios.map(({ id }) => id))('no caption of %s has more than 20 words', (id) => {
  const captions = play(id).frames.flatMap(({ state, events }) =>
    state.networks.slice(0, 2).map((_, algorithm) => getCaption(state, events, algorithm)),
  );
  expect(captions.filter((caption) => caption.split(' ').length > 20)).toEqual([]);
});
