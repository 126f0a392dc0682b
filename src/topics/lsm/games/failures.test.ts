import { expect, test } from 'vitest';
import { type Claim, checkFailures, explainMoves } from '#core/testing/check-failures.ts';
import { playMoves } from '#core/testing/play-game.ts';
import type { AnyFrame } from '#core/timeline.ts';
import { simEngine } from '../engine/sim/engine.ts';
import { lookUp } from '../engine/sim/read.ts';
import type { Entry, SimAction, SimState } from '../engine/sim/types.ts';
import { challenges } from './challenges.ts';
import { checkRead } from './reads.ts';

const MOVES: Readonly<Record<string, SimAction>> = {
  put: { type: 'operate', operation: { kind: 'put', key: 0, bytes: 4, count: 0 } },
  delete: { type: 'operate', operation: { kind: 'delete', key: 0, bytes: 0, count: 0 } },
  flush: { type: 'rotate' },
  compact: { type: 'compact' },
  snapshot: { type: 'snapshot' },
  crash: { type: 'crash' },
};
const getGame = (id: string) => challenges.find((game) => game.id === id)!;
const parseMoves = (text: string): readonly SimAction[] =>
  text.split(' ').map((name) => MOVES[name]!);
const getState = (frames: readonly AnyFrame[], back = 1): SimState => frames.at(-back)!.state;
const listTables = ({ version }: SimState): readonly (readonly Entry[])[] =>
  version.levels.flat().map(({ entries }) => entries);
const listTypes = (entries: readonly Entry[]): string => entries.map(({ type }) => type).join();
const readSnapshot = (state: SimState): Entry | null => lookUp(state, 0, state.snapshots[0]!);

const CLAIMS: Readonly<Record<string, readonly Claim[]>> = {
  'lost-answer': [
    [
      /in an SSTable on disk/,
      (frames) => {
        const state = getState(frames);
        const crashed = simEngine.step(state, { type: 'crash' }).state;
        const recovered = simEngine.step(crashed, { type: 'recover' }).state;
        const read = lookUp(state, 0, state.seq);
        return read !== null && lookUp(recovered, 0, recovered.seq)?.seq === read.seq;
      },
    ],
  ],
  'changed-past': [
    [
      /too few writes/,
      (frames) => getState(frames).snapshots.length === 0 && getState(frames).seq >= 3,
    ],
    [
      /had no value/,
      (frames) =>
        readSnapshot(frames.find(({ action }) => action?.type === 'snapshot')!.state)?.type !==
        'put',
    ],
    [/sees the newest/, (frames) => getState(frames).snapshots[0] === getState(frames).seq],
    [
      /in one SSTable/,
      (frames) =>
        listTables(getState(frames)).some(
          (entries) => entries.indexOf(readSnapshot(getState(frames))!) > 0,
        ),
    ],
  ],
  'key-returns': [
    [
      /dropped the old value together/,
      (frames) =>
        /delete.*put/.test(listTypes(listTables(getState(frames, 2)).flat())) &&
        listTables(getState(frames)).length === 0,
    ],
    [
      /no compaction can run/,
      (frames) =>
        /^delete.*put/.test(listTypes(listTables(getState(frames)).flat())) &&
        getState(frames).version.levels[0]!.length === 0 &&
        !simEngine.enabled(getState(frames)).some(({ type }) => type === 'compact'),
    ],
    [
      /in one SSTable/,
      (frames) => {
        const withValue = listTables(getState(frames))
          .map(listTypes)
          .filter((types) => types.includes('put'));
        return withValue.length === 1 && withValue[0]!.startsWith('delete');
      },
    ],
  ],
};

test.each(challenges)('each sentence on a failure of $id holds in random games', (game) =>
  checkFailures(game, CLAIMS[game.id]!, { games: 60, maxMoves: 12 }),
);

test.each([
  ['lost-answer', 'put flush crash', /on disk/],
  ['changed-past', 'put snapshot put flush', /in one SSTable/],
  ['key-returns', 'put flush delete flush', /no compaction can run/],
  ['key-returns', 'put delete flush', /in one SSTable/],
])('%s explains the attempt “%s”', async (id, moves, sentence) => {
  expect(await explainMoves(getGame(id), parseMoves(moves))).toMatch(sentence);
});

// A put stores its sequence number as its value.
test.each([
  ['lost-answer', 'put crash', '1', 'not found'],
  ['changed-past', 'put flush snapshot put flush compact', '1', 'not found'],
  ['key-returns', 'put flush put flush delete flush compact', 'not found', '1'],
])(
  '%s is won by “%s”, after which a read should return %s but returns %s',
  (id, moves, expected, actual) => {
    const state = getState(playMoves(getGame(id), parseMoves(moves)));
    expect(getGame(id).isWon(state)).toBe(true);
    expect(checkRead(state)).toMatchObject({ expected, actual });
  },
);

test('flushes and compactions follow the rules that the games state', () => {
  const play = (moves: string): SimState =>
    getState(playMoves(getGame('key-returns'), parseMoves(moves)));
  const countTables = (moves: string) =>
    play(moves)
      .version.levels.slice(0, 3)
      .map(({ length }) => length);
  const canCompact = (moves: string) =>
    simEngine.refusalReason(play(moves), MOVES.compact!) === null;
  expect(countTables('put flush')).toEqual([0, 0, 1]);
  expect(countTables('put flush put flush')).toEqual([0, 1, 1]);
  expect(countTables('put flush delete flush delete flush')).toEqual([1, 1, 1]);
  expect(
    ['put flush put flush', 'put flush delete flush', 'put flush delete flush delete flush'].map(
      canCompact,
    ),
  ).toEqual([true, false, true]);
});
