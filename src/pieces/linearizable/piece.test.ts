import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type AnyChallenge, getGameStatus } from '../../lab/challenge.ts';
import { expectAgreement } from '../../lab/testing/comparison.ts';
import { readRecorded } from '../../lab/testing/recorded.ts';
import { searchPar } from '../../lab/testing/search-par.ts';
import { collectStates } from '../../lab/testing/states.ts';
import { scaleRuns } from '../../lab/testing/thorough.ts';
import { computeFrames, createMainRun } from '../../lab/timeline.ts';
import { DAY_MS, pickInRotation } from '../../player/game/day.ts';
import { chooseMove, type HistoryAction, historyEngine } from './engine.ts';
import { findConflict, parseHistory } from './history.ts';
import { linearizable, QUIZ } from './piece.ts';
import { isSubtle } from './puzzles.ts';
import { isLinearizable } from './search.ts';
import { BATCH_COUNT, digestVerdicts, listBatch, listHistories } from './testing/histories.ts';
import porcupine from './testing/porcupine.json' with { type: 'json' };

const histories = listHistories();
const { verdicts, batches, ...recording } = porcupine;
const toLetter = (fits: unknown) => (fits ? 'y' : 'n');
const bySearch = (text: string) => toLetter(isLinearizable(parseHistory(text)));
const byZones = (text: string) => toLetter(!findConflict(parseHistory(text)));

describe('verdicts', () => {
  test('of the search are those of Porcupine', async () => {
    const toWord = (letter: string) => (letter === 'y' ? 'yes' : 'no');
    const groups = Object.entries(verdicts);
    for (const [group, theirs] of groups)
      expect(histories[group]!.map(bySearch).join(''), group).toBe(theirs);
    // The games' histories are left out of the table, which would give their answers away.
    const answers = (['small', 'random'] as const).flatMap((group) =>
      histories[group]!.flatMap((text, i) =>
        i % 151 ? [] : [[text, toWord(verdicts[group][i]!), toWord(bySearch(text))] as const],
      ),
    );
    const total = Object.values(verdicts).join('').length;
    await expectAgreement(
      { ...recording, total, answers },
      join(import.meta.dirname, 'compared.json'),
    );
  });

  test('of the zones are those of Porcupine, with 2,232 of 7,280 small histories linearizable', () => {
    for (const group of ['small', 'daily', 'quiz'] as const)
      expect(histories[group]!.map(byZones).join(''), group).toBe(verdicts[group]);
    expect(new Set(histories.small).size).toBe(7280);
    expect(verdicts.small.replaceAll('n', '')).toHaveLength(2232);
  });

  test.each(Array.from({ length: scaleRuns(BATCH_COUNT) }, (_, batch) => batch))(
    'of search, zones and Porcupine agree in batch %i of the 80,000 random histories',
    (batch) => {
      const texts = listBatch(batch);
      const ours = texts.map(bySearch);
      expect(texts.filter((text, i) => byZones(text) !== ours[i])).toEqual([]);
      expect(digestVerdicts(ours.join(''))).toBe(batches[batch]);
      expect(texts.length * batches.length).toBe(80_000);
    },
  );

  test('follow from the rules of a point alone', () => {
    const texts = histories.daily!.slice(0, scaleRuns(371));
    const ours = texts.map((text) => {
      const history = parseHistory(text);
      const { states } = collectStates(historyEngine, { history });
      return toLetter(states.some(({ pins }) => pins.length === history.calls.length));
    });
    expect(ours.join('')).toBe(verdicts.daily.slice(0, texts.length));
  });

  const recorded = readRecorded('pieces/linearizable.txt');
  test.skipIf(!recorded)('agree with an independent recording of 366 histories', () => {
    const lines = recorded!.trim().split('\n');
    for (const judge of [bySearch, byZones])
      expect(lines.map((line) => `${judge(line.slice(2))}${line.slice(1)}`)).toEqual(lines);
    expect([lines.length, lines.filter((line) => line[0] === 'y').length]).toEqual([366, 183]);
  });
});

test('Cleo may read 0 exactly if she begins before Ben has ended', () => {
  const ours = [0, 1, 2, 3, 4, 5].map((from) => bySearch(`0-9:w1 2-3:r1 ${from}-6:r0`));
  expect(ours.join('')).toBe('yyyynn');
});

describe('games', () => {
  const [quiz, daily] = linearizable.games as [AnyChallenge, AnyChallenge];
  function play(game: AnyChallenge, actions: readonly HistoryAction[]) {
    const deviations = actions.map((action, at) => ({ at, action }));
    const frames = computeFrames(game.scenario, { ...createMainRun(game.scenario), deviations });
    const { state } = frames.at(-1)!;
    return { ...getGameStatus(game, frames), text: game.shareText(state), state };
  }
  const answer = (isYes: boolean) => ({ type: 'answer', isYes }) as const;

  test('have one move for each history as par', async () => {
    expect([quiz.par, await searchPar(quiz)]).toEqual([10, 10]);
    expect([daily.par, await searchPar(daily)]).toEqual([1, 1]);
  });

  test('count a wrong answer in the quiz twice', () => {
    const actions = QUIZ.flatMap(() => [{ type: 'next' } as const, answer(true)]).slice(1);
    const text = verdicts.quiz.replaceAll('y', '■').replaceAll('n', '□');
    expect(play(quiz, actions)).toMatchObject({ outcome: 'won', moves: 15, text });
  });

  test('let a wrong yes place points until the player says no', () => {
    const start = [
      { type: 'set-up', calls: '0-9:w1 2-3:r1 5-6:r0' },
      answer(true),
      { type: 'pin', call: 0 },
    ] as const;
    expect(play(daily, start).outcome).toBe('open');
    expect(play(daily, [...start, answer(false)])).toMatchObject({
      outcome: 'won',
      moves: 2,
      text: 'Second try □■',
    });
  });

  test('hint at backing out of a dead end', () => {
    const { state } = play(daily, [
      { type: 'set-up', calls: '0-9:w1 2-3:r0' },
      answer(true),
      { type: 'pin', call: 0 },
    ]);
    expect(chooseMove(state)).toEqual({ type: 'unpin' });
  });

  test('have 371 different puzzles, each won in one move', () => {
    expect(new Set(histories.daily).size).toBe(371);
    for (const calls of histories.daily!) {
      const setUp = { type: 'set-up', calls } as const;
      expect(historyEngine.actions['~standard'].validate(setUp)).not.toHaveProperty('issues');
      let { state } = play(daily, [setUp]);
      for (let move = chooseMove(state); move; move = chooseMove(state))
        state = historyEngine.step(state, move).state;
      expect([state.marks, state.history.names.length]).toEqual([[true], 3]);
    }
  });

  test('are easy on Mondays and subtle on Fridays, in any year', () => {
    for (let week = 0; week < 120; week++) {
      const [monday, friday] = [4, 8].map((day) =>
        parseHistory(pickInRotation(histories.daily!, Date.UTC(2027, 0, day + 7 * week) / DAY_MS)),
      );
      expect([monday!.calls.length, isSubtle(monday!)]).toEqual([4, false]);
      expect([friday!.calls.length, isSubtle(friday!)]).toEqual([6, true]);
    }
  });
});
