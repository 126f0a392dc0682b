import { expect, test } from 'vitest';
import { getText } from '../algorithm.ts';
import { sessionEngine } from './engine.ts';
import { createEditAction, type TextInput, withInput } from './input.ts';
import { getReplica, getVisibleElements } from './references.ts';
import type { SessionState } from './types.ts';

const empty = sessionEngine.init(
  { authors: ['Ada', 'Ben'], order: [0, 1], featured: 1, detail: 'edits', algorithms: ['fugue'] },
  1,
);
const write = (state: SessionState, input: TextInput) =>
  sessionEngine.step(state, createEditAction(state, 0, 0, input)).state;

test.each([
  ['Backspace after a Thai tone mark', 'ที่', { from: 2, to: 3, text: '' }, 'ที'],
  ['Backspace after a Hindi vowel sign', 'कि ख', { from: 1, to: 2, text: '' }, 'क ख'],
  ['a correction of an emoji', 'a👍b', { from: 2, to: 3, text: '👎'.slice(1) }, 'a👎b'],
  ['a correction of an accent', 'e\u0301', { from: 1, to: 2, text: '\u0300' }, 'e\u0300'],
  ['a correction under an accent', 'e\u0301', { from: 0, to: 1, text: 'a' }, 'a\u0301'],
])('%s keeps the rest of the character, as a text field does', (_, text, input, expected) => {
  const before = write(empty, { from: 0, to: 0, text });
  const after = write(before, input);
  expect(getText(getReplica(after, 0, 0).doc)).toBe(expected);
  expect(getVisibleElements(after, 0, 0)).toMatchObject(
    withInput(after, 0, getVisibleElements(before, 0, 0), input),
  );
});
