import fc from 'fast-check';
import { expect, test } from 'vitest';
import { gameEngine } from '../engine/game/engine.ts';
import { isAway, leaderOf } from '../engine/game/messages.ts';
import { drawsOf, FAIR, playedFrom } from '../engine/game/testing/games.ts';
import { runOf, SEED } from './testing/frames.ts';
import { waitingOf } from './waiting-view.ts';

test('beside a row lie the messages that it may still answer, and how many come too late', () => {
  const { state } = runOf('three-rivals').at('quorum');
  const lie = (member: number) => {
    const { messages, late } = waitingOf(state, member);
    return [...messages.map(({ words, after }) => `${words} ${after}`.trim()), late];
  };
  expect([0, 1, 2, 3, 4].map(lie)).toEqual([
    [3],
    ['promise 2', 'vote in 2', 'promise 3', 0],
    [2],
    [2],
    ['vote in 2', 'promise 3', 1],
  ]);
});

test('in any game a message beside the board does what it offers', () => {
  let offered = 0;
  fc.assert(
    fc.property(fc.constantFrom(...FAIR), drawsOf(32), (setup, draws) => {
      const { state } = playedFrom(setup, draws).at(-1)!;
      const members = Array.from({ length: setup.board.acceptors }, (_, m) => m);
      for (const member of members) {
        const { messages } = waitingOf(state, member);
        for (const { action, held } of messages) {
          const reader = action.type === 'deliver' ? leaderOf(state, action.ballot) : member;
          const may = gameEngine.refusalReason(state, action) === null;
          expect(may).toBe(!held && !isAway(state, reader));
          offered += 1;
        }
      }
    }),
    { seed: SEED, numRuns: 400 },
  );
  expect(offered).toBeGreaterThan(1_000);
});
