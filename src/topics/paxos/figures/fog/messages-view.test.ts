import fc from 'fast-check';
import { expect, test } from 'vitest';
import { arbitraryDraws, playRandomGame, SOUND_CONFIGS } from '../../engine/game/testing/games.ts';
import { runScenario, SEED } from '../testing/frames.ts';
import { createMessageRows } from './messages-view.ts';

const run = runScenario('by-letter');
const formatInboxes = (at: number, observer: number | null = null) =>
  createMessageRows(run.frames[at]!, observer).map(({ inbox }) =>
    inbox.map(({ text, isHeld }) => (isHeld ? `${text} held` : text)).join(' '),
  );

test('messages, held or not, are in their recipient’s inbox', () => {
  // R0’s proposal is in flight, and two votes have been cast.
  expect(formatInboxes(12)).toEqual(['2b 2b', '1a', '2a', '1a 2a held', '1a 2a']);
});

test('a local view has only the observer’s inbox', () => {
  expect(formatInboxes(12, 3)).toEqual(['', '', '', '1a 2a held', '']);
  const [first] = createMessageRows(run.frames[12]!, 3);
  expect(first!.cells.every(({ isUnknown, vote }) => isUnknown && vote === null)).toBe(true);
});

test('every message in flight is in exactly one inbox, with a unique name', () => {
  let messageCount = 0;
  fc.assert(
    fc.property(fc.constantFrom(...SOUND_CONFIGS), arbitraryDraws(32), (setup, draws) => {
      const frame = playRandomGame(setup, draws).at(-1)!;
      const mail = createMessageRows(frame, null).flatMap((row) => row.inbox);
      const waiting = frame.state.network.filter((message) => message.inFlight > 0);
      expect(mail).toHaveLength(waiting.length);
      expect(new Set(mail.map(({ name }) => name)).size).toBe(mail.length);
      messageCount += mail.length;
    }),
    { seed: SEED, numRuns: 300 },
  );
  expect(messageCount).toBeGreaterThan(1_000);
});

test('a local view marks a chosen quorum only after the observer has learned the value', () => {
  const countMarked = (label: string, observer: number | null) =>
    createMessageRows(run.at(label), observer)
      .flatMap(({ cells }) => cells)
      .filter(({ isInChosenQuorum }) => isInChosenQuorum).length;
  expect([null, 0, 1, 4].map((observer) => countMarked('decided', observer))).toEqual([3, 0, 0, 0]);
  expect([null, 0, 1, 4].map((observer) => countMarked('known', observer))).toEqual([3, 3, 0, 0]);
});

test('a local view marks only a leader whose request the observer has received', () => {
  const findLeader = (observer: number | null) =>
    createMessageRows(run.at('too-late'), observer).findIndex(({ isLeader }) => isLeader);
  expect([2, 3, 4].map(findLeader)).toEqual([0, 1, -1]);
});
