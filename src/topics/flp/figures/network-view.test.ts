import { expect, test } from 'vitest';
import { openTimeline } from '../../../lab/timeline.ts';
import { scenarios } from '../scenarios.ts';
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
