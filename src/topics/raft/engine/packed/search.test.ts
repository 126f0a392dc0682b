import { describe, expect, test } from 'vitest';
import { drawUnit, seedRandom } from '../../../../lab/random.ts';
import { runInSlices, runToEnd } from '../../../../lab/slices.ts';
import { board } from '../boards.ts';
import { raftEngine } from '../engine.ts';
import { INVARIANT_IDS, INVARIANTS, type InvariantId } from '../invariants.ts';
import { countAll } from '../testing/second.ts';
import { BROKEN_RULES, type BrokenRule, type RaftConfig, type RaftState } from '../types.ts';
import { BROKEN } from './breach.ts';
import { Fields } from './fields.ts';
import { Moves } from './moves.ts';
import { type CheckOptions, packedSearch } from './search.ts';

const search = (config: RaftConfig, options: CheckOptions = {}) =>
  runToEnd(packedSearch(config, options));

type Size = readonly [terms: number, places: number, requests: number];
type Counts = readonly [distinct: number, generated: number, depth: number];

/** Larger ones are in `scripts/bench-raft.ts`. Some of these were counted by TLC over a specification of its own, and all by another program. */
describe('counts', () => {
  const names = { symmetry: true };
  const tidy = { tidy: true };
  test.each<[Size, CheckOptions, Counts]>([
    [[1, 1, 1], {}, [278, 568, 11]],
    [[1, 2, 2], {}, [1_298, 4_051, 12]],
    [[2, 1, 1], {}, [14_244, 31_996, 17]],
    [[2, 2, 2], {}, [117_318, 366_001, 19]],
    [[2, 1, 1], tidy, [4_491, 14_908, 16]],
    [[2, 2, 2], tidy, [30_471, 125_239, 18]],
    [[2, 2, 2], { ...tidy, ...names }, [5_111, 20_970, 18]],
    [[4, 1, 2], { ...tidy, ...names }, [54_666, 258_676, 24]],
  ])('%j %j', (size, options, [distinct, generated, depth]) => {
    const counts = { distinct, generated, depth };
    expect(search(board(size), options)).toMatchObject({
      ...counts,
      complete: true,
      violation: null,
    });
  });

  test.each<[Size, number]>([
    [[1, 1, 1], 52],
    [[1, 2, 2], 227],
    [[2, 1, 1], 2_396],
    [[2, 2, 2], 19_602],
  ])('%j: up to names', (size, distinct) => {
    expect(search(board(size), names)).toMatchObject({ distinct, complete: true });
  });

  test.each<[Size, Counts]>([
    [
      [1, 1, 1],
      [579, 1_432, 12],
    ],
    [
      [1, 2, 2],
      [2_619, 8_815, 13],
    ],
    [
      [2, 1, 1],
      [59_789, 174_952, 19],
    ],
  ])('%j: with restarts', (size, [distinct, generated, depth]) => {
    const found = search(board(size, { restarts: true }));
    expect(found).toMatchObject({ distinct, generated, depth, violation: null });
  });

  test('level by level', () => {
    expect(search(board([2, 1, 1])).levels).toEqual([
      1, 3, 12, 40, 111, 258, 490, 810, 1269, 1788, 2256, 2433, 2109, 1482, 822, 306, 54,
    ]);
  });

  test.each<[Size, boolean]>([
    [[1, 1, 1], false],
    [[1, 1, 1], true],
    [[1, 2, 2], false],
  ])('%j, restarts %s: as a second program of the same rules', (size, restarts) => {
    const [terms, places, requests] = size;
    const { distinct, generated, depth } = search(board(size, { restarts }));
    expect(countAll({ terms, places, requests, restarts })).toEqual([distinct, generated, depth]);
  });
});

describe('the shortest way to a loss with one rule off', () => {
  const FEWEST = { tidy: true, symmetry: true };
  const moves = (config: RaftConfig, invariant: InvariantId) => {
    // What followers hear of commits matters for their own logs alone.
    const news = invariant === 'two-truths';
    const options = { ...FEWEST, news, invariants: [invariant] };
    const { violation, complete } = search(config, options);
    expect(violation === null).toBe(complete);
    return violation?.actions.length ?? null;
  };
  /** The fewest terms that it takes, and the moves until an entry is doomed, and until two truths. */
  test.each<[BrokenRule, Size, number | null, number | null]>([
    ['commit-by-counting', [4, 1, 2], 18, 20],
    ['vote-for-any-log', [2, 1, 2], 9, 12],
    ['longest-log-wins', [3, 1, 2], 14, 16],
    ['forget-vote', [2, 1, 2], 15, 13],
    ['forget-vote', [1, 1, 2], null, 13],
    ['answer-before-disk', [2, 1, 2], 10, 13],
    ['cut-every-time', [2, 1, 2], 10, 8],
    ['cut-every-time', [1, 1, 1], null, 8],
    ['skip-previous-entry', [3, 2, 3], 13, 12],
    ['skip-previous-entry', [2, 2, 3], null, 12],
    ['believe-commit-index', [2, 2, 3], null, 11],
    ['accept-older-terms', [2, 1, 2], 9, 12],
  ])('%s, %j: %s and %s', (broken, size, doomed, twoTruths) => {
    const restarts = broken === 'forget-vote' || broken === 'answer-before-disk';
    const config = board(size, { broken, restarts });
    expect([moves(config, 'doomed'), moves(config, 'two-truths')]).toEqual([doomed, twoTruths]);
  });

  test.each<[BrokenRule, Size]>([
    ['longest-log-wins', [2, 2, 3]],
    ['vote-for-any-log', [1, 1, 2]],
    ['count-earlier-acks', [2, 2, 3]],
    ['count-earlier-acks', [3, 1, 2]],
    ['accept-older-terms', [1, 2, 3]],
  ])('%s, %j: none', (broken, size) => {
    const found = search(board(size, { broken }), FEWEST);
    expect(found).toMatchObject({ complete: true, violation: null });
  });

  /** While members change: one at a time, or jointly. Four servers lose an entry in 16 moves. */
  test.each<[BrokenRule, Size, 'single' | 'joint', number]>([
    ['any-change-at-once', [2, 2, 4], 'single', 11],
    ['change-before-last', [2, 3, 4], 'single', 12],
    ['leave-joint-early', [2, 3, 4], 'joint', 12],
  ])('%s, %j, %s: %i', (broken, size, members, doomed) => {
    const found = search(board(size, { broken, members }), {
      ...FEWEST,
      news: false,
      invariants: ['doomed'],
    });
    expect(found.violation?.actions).toHaveLength(doomed);
  });

  test.each<BrokenRule>(['read-alone', 'read-before-own-entry'])(
    '%s: a read is stale after nine moves',
    (broken) => expect(moves(board([2, 1, 2], { broken }), 'stale-read')).toBe(9),
  );

  test('a term that is stamped anew is safe in one place, and loses an entry in two', () => {
    expect(moves(board([3, 1, 2], { broken: 'stamp-anew' }), 'doomed')).toBeNull();
    expect(moves(board([3, 2, 2], { broken: 'stamp-anew' }), 'doomed')).toBe(14);
  });

  test('joint changes are safe', () => {
    const found = search(board([2, 3, 4], { members: 'joint' }), { ...FEWEST, news: false });
    const counts = { distinct: 39_807, generated: 193_570, depth: 21 };
    expect(found).toMatchObject({ ...counts, complete: true, violation: null });
  });

  test('a forgotten vote gives a term two leaders after seven moves', () => {
    const config = board([1, 1, 1], { broken: 'forget-vote', restarts: true });
    expect(moves(config, 'one-leader')).toBe(7);
  });
});

/** Successors by the plain engine and by the packed moves, each as sorted texts. */
function successorsOf(state: RaftState, fields: Fields): readonly [string[], string[]] {
  const now = new Int32Array(fields.count);
  fields.encode(state, now);
  const packed: string[] = [];
  const before = now.join();
  const moves = new Moves(fields, (next) => {
    if (next.join() !== before) packed.push(next.join());
  });
  moves.expand(now);
  const plain = raftEngine.enabled(state).map((action) => {
    const next = new Int32Array(fields.count);
    fields.encode(raftEngine.step(state, action).state, next);
    return next.join();
  });
  return [plain.sort(), packed.sort()];
}

test.each([null, ...BROKEN_RULES])(
  'on random runs both engines go the same ways (%s off)',
  (broken) => {
    let random = seedRandom(7);
    for (let run = 0; run < 6; run += 1) {
      const ways = [null, 'single', 'joint'] as const;
      const members = broken === 'stamp-anew' ? null : ways[run % 3]!;
      const config = board([3, 2, 3], { broken, restarts: true, members });
      const fields = new Fields(config);
      let state = raftEngine.init(config, 1);
      for (let taken = 0; taken < 30; taken += 1) {
        const [plain, packed] = successorsOf(state, fields);
        expect(packed).toEqual(plain);
        const parts = new Int32Array(fields.count);
        fields.encode(state, parts);
        for (const id of INVARIANT_IDS) {
          expect(BROKEN[id](fields, parts)).toBe(INVARIANTS[id](state) !== null);
        }
        const enabled = raftEngine.enabled(state);
        const [unit, next] = drawUnit(random);
        random = next;
        const action = enabled[Math.floor(unit * enabled.length)];
        if (!action) break;
        state = raftEngine.step(state, action).state;
      }
    }
  },
);

test('it runs in slices, reports, and can be stopped', async () => {
  let reports = 0;
  let clock = 0;
  const options = { now: () => (clock += 100), onProgress: () => (reports += 1) };
  const found = await runInSlices(packedSearch(board([2, 1, 1])), options);
  expect(found.distinct).toBe(14_244);
  expect(reports).toBeGreaterThan(3);
  const stopped = runInSlices(packedSearch(board([2, 1, 1])), {
    ...options,
    isCancelled: () => true,
  });
  await expect(stopped).rejects.toThrow('Cancelled');
});

test('logs that are too long to be packed are refused', () => {
  expect(() => search({ ...board([6, 9, 9]), servers: 5 })).toThrow('too long to be packed');
});
