import { expect, test } from 'vitest';
import { getText } from '../algorithm.ts';
import { sessionEngine } from './engine.ts';
import { createEditAction } from './input.ts';
import { needsBatch, type Part, splitDelivery, splitEdit, splitRevert } from './long-input.ts';
import { getReplica } from './references.ts';
import type { Detail, SessionAction, SessionState } from './types.ts';

const start = (detail: Detail): SessionState =>
  sessionEngine.init(
    {
      ...{ authors: ['Ada', 'Ben'], order: [0, 1], featured: 2, detail },
      algorithms: ['causal-tree', 'fugue', 'yata'],
    },
    1,
  );
const step = (state: SessionState, ...actions: readonly SessionAction[]): SessionState =>
  actions.reduce((before, action) => sessionEngine.step(before, action).state, state);
const runParts = (state: SessionState, parts: readonly Part[]): SessionState =>
  parts.reduce((before, part) => step(before, part(before)), state);
const type = (state: SessionState, author: number, from: number, to: number, text: string) =>
  createEditAction(state, 0, author, { from, to, text });
const listDocs = (state: SessionState, author: number) =>
  state.networks.map((_, i) => getReplica(state, i, author).doc);

test('a long replacement gives the same documents in parts as at once, also after undo', () => {
  const before = step(start('edits'), type(start('edits'), 0, 0, 0, 'abc '.repeat(1600)));
  const edit = type(before, 0, 10, 5200, 'x👍\n'.repeat(500));
  const parts = splitEdit(edit);
  expect(parts.length).toBeGreaterThan(4);
  const [whole, split] = [step(before, edit), runParts(before, parts)];
  expect(listDocs(split, 0)).toEqual(listDocs(whole, 0));
  const undo = { type: 'undo', author: 0 } as const;
  expect(listDocs(step(split, undo), 0)).toEqual(listDocs(step(whole, undo), 0));
});

test('each part of a long text starts at a word', () => {
  const state = start('edits');
  const parts = splitEdit(type(state, 0, 0, 0, 'kettle '.repeat(500)));
  expect(parts.length).toBeGreaterThan(1);
  for (const part of parts) expect(part(state).text).toMatch(/^kettle /);
});

test('a long undo and redo in parts each revert one whole edit, and no earlier one', () => {
  const [first, inserted] = ['abc '.repeat(400), 'xyz'.repeat(300)];
  const before = step(start('edits'), type(start('edits'), 0, 0, 0, first));
  const edited = step(before, type(before, 0, 10, 1300, inserted));
  const revert = (state: SessionState, type: 'undo' | 'redo') =>
    step(state, ...splitRevert({ type, author: 0 }, 1290 + inserted.length));
  const expectText = (state: SessionState, text: string) =>
    expect(listDocs(state, 0).map(getText)).toEqual([text, text, text]);
  const undone = revert(edited, 'undo');
  expect(undone.history.length - edited.history.length).toBe(3);
  expectText(undone, first);
  const replaced = first.slice(0, 10) + inserted + first.slice(1300);
  expectText(step(undone, { type: 'redo', author: 0 }), replaced);
  const redone = revert(undone, 'redo');
  expectText(redone, replaced);
  expectText(step(redone, { type: 'undo', author: 0 }), first);
});

test('a long backlog gives the same documents in parts as at once', () => {
  let state = start('edits');
  for (let i = 0; i < 60; i++)
    state = step(state, type(state, i % 2, i, i, 'some words. '.repeat(12)));
  const parts = splitDelivery(state, 0, 1);
  expect(parts.length).toBeGreaterThan(1);
  const rest = { type: 'deliver', from: 0, to: 1 } as const;
  expect(listDocs(step(runParts(state, parts), rest), 1)).toEqual(listDocs(step(state, rest), 1));
});

test('after a batch action a delivery is one step, also when IDs are reordered', () => {
  const deliver = { type: 'deliver', from: 0, to: 1 } as const;
  const typed = step(start('letters'), type(start('letters'), 0, 0, 0, 'tea'), deliver);
  expect([needsBatch(typed, 1), needsBatch(typed, 1000)]).toEqual([false, true]);
  expect(listDocs(typed, 1)[0]).toHaveLength(1);
  const batched = step(typed, { type: 'batch' }, deliver);
  expect(needsBatch(batched, 1000)).toBe(false);
  for (const state of [batched, step(batched, { type: 'order', order: [1, 0] })])
    expect(listDocs(state, 1)[0]).toHaveLength(3);
});
