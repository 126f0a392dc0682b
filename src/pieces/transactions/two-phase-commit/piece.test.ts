import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Comparison } from '#core/comparison.ts';
import { exploreAll } from '#core/search/explore.ts';
import { serializeComparison } from '#core/testing/comparison.ts';
import { forkBranch, labelFrames, openTimeline } from '#core/timeline.ts';
import { createDiagram } from './diagram.ts';
import { type CommitState, commitEngine, inferOutcome } from './engine.ts';
import piece from './piece.ts';

/** Distinct states and depth that TLC prints for TwoPhase.tla, tlaplus/Examples@32a32c7. */
const TLC = [
  [2, 56, 8],
  [3, 288, 11],
  [4, 1_568, 14],
  [5, 8_832, 17],
] as const;

test('it has as many states as TLC finds', async () => {
  const answers = TLC.map(([participants, states, depth]): Comparison['answers'][number] => {
    const found = exploreAll(commitEngine, { participants, canFail: false }, 1);
    // TLC counts the first state as depth 1.
    const ours = `${found.distinct} states, depth ${found.depth + 1}`;
    return [`${participants} participants`, `${states} states, depth ${depth}`, ours];
  });
  const agreed = answers.filter(([, theirs, ours]) => theirs === ours).length;
  expect(agreed).toBe(TLC.length);
  const comparison = {
    referenceSystem: 'TLC, the model checker of TLA+',
    agreed,
    total: TLC.length,
    answers,
  };
  const file = join(import.meta.dirname, 'compared.json');
  await expect(serializeComparison(comparison)).toMatchFileSnapshot(file);
});

const timeline = openTimeline(piece.scenarios.find(({ id }) => id === 'two-phase-commit-done')!);
const { frames } = timeline.branches[0]!;
const CRASH = { type: 'silence' } as const;
const ASK = { type: 'ask', participant: 1 } as const;
const crashAt = (frame: number): CommitState =>
  commitEngine.step(frames[frame]!.state, CRASH).state;

test('all votes have arrived at frame 6, and the decision is logged at frame 7', () => {
  expect(labelFrames(timeline.scenario, frames)).toMatchObject({ voted: 6, decided: 7 });
  expect(frames[6]!.state).toMatchObject({ arrived: [true, true, true], decision: null });
  expect(crashAt(7).decision).toBe('commit');
});

test('a crash at frames 3 to 7, and at no other, blocks all three participants', () => {
  const blocking = [...frames.keys()].filter((frame) => {
    const state = crashAt(frame);
    return state.participants.includes('promised') && commitEngine.enabled(state).length === 0;
  });
  expect(blocking).toEqual([3, 4, 5, 6, 7]);
  for (const frame of blocking)
    expect(crashAt(frame).participants).toEqual(Array(3).fill('promised'));
});

test.each([
  [2, 'aborted'],
  [8, 'committed'],
])('after a crash at frame %i, a participant that asks the others has %s', (frame, outcome) => {
  expect(commitEngine.step(crashAt(frame), ASK).state.participants[1]).toBe(outcome);
});

test('participants never disagree, whenever the coordinator crashes', () => {
  const { complete, violation } = exploreAll(commitEngine, { participants: 3, canFail: true }, 1);
  expect([complete, violation]).toEqual([true, null]);
});

test('in 17 of the 288 states, a crash would block the participants', () => {
  const blocked = new Set<string>();
  exploreAll(commitEngine, { participants: 3, canFail: false }, 1, {
    stateKey(state) {
      const key = JSON.stringify(state);
      if (!inferOutcome(state)) blocked.add(key);
      return key;
    },
  });
  expect(blocked.size).toBe(17);
});

test.each([...frames.keys()])('the diagram of a crash at frame %i has only past messages', (at) => {
  const branch = forkBranch(timeline, 0, at, CRASH).branches.at(-1)!.frames;
  const { messages, lanes } = createDiagram(branch, at + 1);
  // Each frame before the crash delivers one message, except that of the decision.
  expect(messages).toHaveLength(at < 7 ? at : at - 1);
  for (const { sentAt, receivedAt } of messages) {
    expect(sentAt).toBeLessThan(receivedAt);
    expect(receivedAt).toBeLessThan(lanes[0]!.crash!.at);
  }
});

const series = openTimeline(piece.scenarios[0]!);
const seriesFrames = series.branches[0]!.frames;

test.each([
  ['done', 'committed', ['yes', 'yes', 'yes', 'commit'], 9],
  ['aborted', 'aborted', ['yes', 'no', 'yes', 'abort'], 8],
  ['blocked', 'promised', ['yes', 'yes', 'yes'], 6],
])('at “%s” of the default run, all participants have %s', (label, phase, texts, count) => {
  const index = labelFrames(series.scenario, seriesFrames)[label]!;
  expect(seriesFrames[index]!.state).toMatchObject({ participants: Array(3).fill(phase) });
  const { notes, messages } = createDiagram(seriesFrames, index);
  const atCoordinator = notes!.filter(({ lane }) => lane === 0).map(({ text }) => text);
  expect(atCoordinator).toEqual(['prepare', ...texts]);
  expect(messages).toHaveLength(count);
});

test('every what-if of the default run keeps agreement, and sends no message back in time', () => {
  for (const { index, state } of seriesFrames)
    for (const action of commitEngine.enabled(state)) {
      const branch = forkBranch(series, 0, index, action).branches.at(-1)!.frames;
      const end: CommitState = branch.at(-1)!.state;
      expect(end.participants).not.toEqual(expect.arrayContaining(['committed', 'aborted']));
      for (const { sentAt, receivedAt } of createDiagram(branch, branch.length - 1).messages)
        expect(sentAt).toBeLessThan(receivedAt);
    }
});
