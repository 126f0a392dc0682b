import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { findShortestDisagreement } from '../engine/game/disagreement.ts';
import { gameEngine } from '../engine/game/engine.ts';
import { parseScript } from '../engine/game/script.ts';
import type { GameState } from '../engine/game/types.ts';
import { searchPacked } from '../engine/packed/search.ts';
import { createModelConfig, type ModelOptions } from '../engine/spec/model-config.ts';

const MODEL: ModelOptions = { acceptors: 3, values: 2, ballots: 2, broken: 'count-twice' };
const DUPLICATE = '\nduplicate 1b 1: R2\ndeliver 1b 1: R2';
const GREEN_CHOSEN = 'ask 0\npromise 0: R0 R1 R2\npropose 0 green\nvote 0: R0 R1\nask 1';

const play = (script: string, options: Partial<ModelOptions> = {}): GameState =>
  parseScript(script).reduce(
    (state, action) => gameEngine.step(state, action).state,
    gameEngine.init({ board: createModelConfig({ ...MODEL, ...options }), replies: 'at-once' }, 0),
  );
const listLegalValues = (state: GameState): number[] =>
  [0, 1].filter((value) => !gameEngine.refusalReason(state, { type: 'propose', ballot: 1, value }));

test('a promise counts once per delivery, and only with count-twice', () => {
  const script = `${GREEN_CHOSEN}\npromise 1: R2`;
  expect(listLegalValues(play(script))).toEqual([]);
  expect(listLegalValues(play(script + DUPLICATE))).toEqual([0, 1]);
  expect(listLegalValues(play(script + DUPLICATE, { broken: null }))).toEqual([]);
  expect(listLegalValues(play(script + DUPLICATE, { acceptors: 5 }))).toEqual([]);
});

test('a vote reported by a counted promise still forces the value', () => {
  const script = `${GREEN_CHOSEN}\npromise 1: R1 R2${DUPLICATE}`;
  expect(listLegalValues(play(script, { acceptors: 5 }))).toEqual([0]);
});

test('unbounded duplication reaches as many states as phase 1 quorums of one', () => {
  const count = (options: ModelOptions): number =>
    runToEnd(searchPacked(createModelConfig(options), { agreement: false })).distinct;
  expect(count(MODEL)).toBe(count({ ...MODEL, broken: null, quorum1: 1 }));
});

test('the search for a disagreement duplicates a promise', () => {
  const { moves } = runToEnd(findShortestDisagreement(play(GREEN_CHOSEN)));
  expect(moves?.map(({ type }) => type).join(' ')).toBe(
    'promise duplicate deliver propose vote vote',
  );
});
