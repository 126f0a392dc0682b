import { expect, test } from 'vitest';
import { getMoveRefusal } from '#core/challenge.ts';
import { searchPar } from '#core/testing/search-par.ts';
import { lateCommitEngine } from '../engine/delivery/late-commit.ts';
import { loseAnEvent } from './lose-an-event.ts';

test('the par is 5', async () => {
  expect([loseAnEvent.par, await searchPar(loseAnEvent)]).toEqual([5, 5]);
});

test('no move remains once both events are sent', () => {
  const state = [...'AABBR'].reduce(
    (before, step) => lateCommitEngine.step(before, { type: 'step', step }).state,
    lateCommitEngine.init(loseAnEvent.scenario.config, 1),
  );
  const moves = lateCommitEngine
    .enabled(state)
    .filter((action) => !getMoveRefusal(loseAnEvent, state, action));
  expect([loseAnEvent.isWon(state), moves]).toEqual([false, []]);
});
