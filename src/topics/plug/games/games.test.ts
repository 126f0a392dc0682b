import { describe, expect, test } from 'vitest';
import { getGameStatus } from '#core/challenge.ts';
import { runToEnd } from '#core/slices.ts';
import { searchPar } from '#core/testing/search-par.ts';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { CALL_IDS, type CallId, RECIPE } from '../engine/examples.ts';
import { challenges } from './challenges.ts';
import { canFollow, type EditorConfig, editorEngine, survives } from './editor.ts';
import { solveEditor } from './editor-solver.ts';

const getChallenge = (id: string) => challenges.find((each) => each.id === id)!;

function play(id: string, ...actions: readonly unknown[]) {
  const challenge = getChallenge(id);
  const deviations = actions.map((action, at) => ({ at, action }));
  const run = { ...createMainRun(challenge.scenario), deviations };
  return getGameStatus(challenge, computeFrames(challenge.scenario, run));
}

test.each([
  ['save-it', 5],
  ['old-or-new', 4],
  ['save-it-on-ext4', 4],
  ['be-the-power-cut', 1 + 1 + 0 + 0],
  ['mend-it', 3],
])('%s has par %i', async (id, par) => {
  expect([getChallenge(id).par, await searchPar(getChallenge(id))]).toEqual([par, par]);
});

describe('all programs of up to five calls', { timeout: 120_000 }, () => {
  const extend = (calls: readonly CallId[]): (readonly CallId[])[] => [
    calls,
    ...(calls.length < 5 ? CALL_IDS : [])
      .filter((id) => canFollow(calls, id))
      .flatMap((id) => extend([...calls, id])),
  ];
  const findShortest = (config: Partial<EditorConfig>) => {
    const winners = extend([]).filter((calls) => survives(calls, config as EditorConfig));
    const length = Math.min(...winners.map((calls) => calls.length));
    return winners.filter((calls) => calls.length === length);
  };

  test('are 11,553, and only the recipe survives', () => {
    expect(extend([]).filter(({ length }) => length > 0)).toHaveLength(11_553);
    expect(findShortest({ fileSystem: 'promise', needsDurability: true })).toEqual([RECIPE]);
  });

  test('need four calls for old or new, and on ext4 four and three', () => {
    expect(findShortest({ fileSystem: 'promise', needsDurability: false })).toEqual([
      RECIPE.slice(0, 4),
    ]);
    expect(findShortest({ fileSystem: 'ext4', needsDurability: true })[0]).toHaveLength(4);
    expect(findShortest({ fileSystem: 'ext4', needsDurability: false })).toEqual([
      ['open-tmp', 'write-tmp', 'rename'],
    ]);
  });
});

test('a hint keeps the calls that are right', () => {
  const calls: CallId[] = ['open-tmp', 'write-tmp', 'unlink', 'rename', 'fsync-folder'];
  const state = { ...editorEngine.init(getChallenge('save-it').scenario.config, 1), calls };
  const actions = runToEnd(solveEditor(state))!;
  expect(actions).toEqual([
    { type: 'remove', at: 2 },
    { type: 'add', call: 'fsync-tmp', at: 2 },
  ]);
});

test('a wrong answer loses', () => {
  const [call, cut] = ['call', 'cut'].map((type) => ({ type: 'play', move: { type } }));
  expect(play('be-the-power-cut', call, call, cut).outcome).toBe('lost');
  expect(play('be-the-power-cut', { type: 'concede' }).outcome).toBe('lost');
  expect(play('mend-it', { type: 'concede' }).outcome).toBe('lost');
  expect(play('mend-it', { type: 'add', call: 'fsync', at: 3 }).outcome).toBe('lost');
  expect(play('mend-it', { type: 'add', call: 'fsync-tmp', at: 2 }).outcome).toBe('open');
});
