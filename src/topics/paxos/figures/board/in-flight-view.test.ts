import fc from 'fast-check';
import { expect, test } from 'vitest';
import { gameEngine } from '../../engine/game/engine.ts';
import { getLeader, isCrashed } from '../../engine/game/messages.ts';
import { arbitraryDraws, playRandomGame, SOUND_CONFIGS } from '../../engine/game/testing/games.ts';
import { runScenario, SEED } from '../testing/frames.ts';
import { createInFlightViews } from './in-flight-view.ts';

test('lists a member’s answerable messages and counts the stale ones', () => {
  const { state } = runScenario('three-rivals').at('quorum');
  const formatInFlight = (member: number) => {
    const { messages, staleCount } = createInFlightViews(state, member);
    return [...messages.map(({ text, suffix }) => `${text} ${suffix}`.trim()), staleCount];
  };
  expect([0, 1, 2, 3, 4].map(formatInFlight)).toEqual([
    [3],
    ['promise 2', 'vote in 2', 'promise 3', 0],
    [2],
    [2],
    ['vote in 2', 'promise 3', 1],
  ]);
});

test('a listed message’s action is legal unless it is held or its recipient has crashed', () => {
  let offered = 0;
  fc.assert(
    fc.property(fc.constantFrom(...SOUND_CONFIGS), arbitraryDraws(32), (setup, draws) => {
      const { state } = playRandomGame(setup, draws).at(-1)!;
      const members = Array.from({ length: setup.board.acceptors }, (_, m) => m);
      for (const member of members) {
        const { messages } = createInFlightViews(state, member);
        for (const { action, isHeld } of messages) {
          const reader = action.type === 'deliver' ? getLeader(state, action.ballot) : member;
          const may = gameEngine.refusalReason(state, action) === null;
          expect(may).toBe(!isHeld && !isCrashed(state, reader));
          offered += 1;
        }
      }
    }),
    { seed: SEED, numRuns: 400 },
  );
  expect(offered).toBeGreaterThan(1_000);
});
