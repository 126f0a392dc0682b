import { expect, test } from 'vitest';
import { getText } from '../algorithm.ts';
import { sessionEngine } from './engine.ts';
import { createEditAction } from './input.ts';
import { getReplica } from './references.ts';
import type { SessionAction, SessionState } from './types.ts';

const [ADA, BEN] = [0, 1];
const empty = sessionEngine.init(
  {
    authors: ['Ada', 'Ben'],
    order: [ADA, BEN],
    algorithms: ['causal-tree', 'fugue'],
    detail: 'edits',
    featured: 1,
    online: [true, false],
  },
  1,
);

const play = (start: SessionState, ...actions: readonly SessionAction[]): SessionState =>
  actions.reduce((state, action) => sessionEngine.step(state, action).state, start);
const typed = play(empty, createEditAction(empty, 0, ADA, { from: 0, to: 0, text: 'cat' }));
const deliverAlone = (counter: number): SessionAction => ({
  type: 'deliver',
  from: ADA,
  to: BEN,
  which: [ADA, counter],
  alone: true,
});

function readBen(state: SessionState): readonly [text: string, bufferedCount: number] {
  const { doc, buffered } = getReplica(state, 0, BEN);
  return [getText(doc), buffered.length];
}

test('a child that arrives before its parent waits for it', () => {
  const early = play(typed, deliverAlone(2));
  expect(readBen(early)).toEqual(['', 1]);
  const { state, events } = sessionEngine.step(early, deliverAlone(1));
  expect(readBen(state)).toEqual(['ca', 0]);
  expect(events).toMatchObject([{ kind: 'arrive', value: 'c', releasedCount: 1 }]);
});

test('an operation still waits after the replica IDs are reordered', () => {
  const state = play(typed, deliverAlone(2), { type: 'order', order: [BEN, ADA] });
  expect(readBen(state)).toEqual(['', 1]);
});

test('a merge ends when the buffer supplies its last operation', () => {
  const state = play(
    typed,
    deliverAlone(3),
    { type: 'online', author: BEN, online: true },
    { type: 'deliver', from: ADA, to: BEN, which: [ADA, 2] },
  );
  expect(readBen(state)).toEqual(['cat', 0]);
  expect(state.queue).toEqual([]);
});
