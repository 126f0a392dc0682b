import { expect, test } from 'vitest';
import { openTimeline } from '#core/timeline.ts';
import { flpEngine } from '../engine/run/engine.ts';
import { scenarios } from '../scenarios/index.ts';
import { createNetworkView } from './network-view.ts';
import { createSchedulerView } from './scheduler-view.ts';

test.each([
  ['hold-back', 2],
  ['last-vote', 1],
])('the delayed votes of %s stay visible until they arrive', (id, count) => {
  const { frames } = openTimeline(scenarios.find((each) => each.id === id)!).branches[0]!;
  const timeout = frames.find(({ events }) => events.some(({ kind }) => kind === 'decide'))!;
  const { messages } = createNetworkView(timeout, createSchedulerView(timeout, null));
  const staleTexts = messages.filter(({ isStale }) => isStale).map(({ text }) => text);
  expect(staleTexts).toEqual(Array(count).fill('yes'));
  expect(frames.at(-1)!.state.buffer).toEqual([]);
});

function getView(id: string, index: number) {
  const frame = openTimeline(scenarios.find((each) => each.id === id)!).branches[0]!.frames[index]!;
  return { state: frame.state, ...createNetworkView(frame, createSchedulerView(frame, null)) };
}

test('of equal messages from two senders, the pressed one is delivered', () => {
  const { state, messages } = getView('hold-back', 3);
  const listRemainingSenders = (sender: number) =>
    flpEngine
      .step(state, messages.find(({ from }) => from === sender)!.action)
      .state.buffer.map(({ from }) => from);
  expect([1, 2].map(listRemainingSenders)).toEqual([[2], [1]]);
  expect(flpEngine.refusalReason(state, { type: 'step', p: 0, message: 'V1', from: 0 })).toContain(
    'There is no V1 from p0 for p0',
  );
});

test('the duel of Paxos has two leaders, and messages in words', () => {
  const { machines, messages } = getView('paxos-duel', 5);
  expect(machines.map(({ isLeader }) => isLeader)).toEqual([true, true, false]);
  expect(new Set(messages.map(({ text }) => text))).toEqual(
    new Set(['ask #1', 'vote #1', 'ask #2', 'ok #2']),
  );
});
