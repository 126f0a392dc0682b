import { describe, expect, test } from 'vitest';
import { drawUnit, seedRandom } from '#core/random.ts';
import { runInSlices, runToEnd } from '#core/slices.ts';
import { createRaftConfig } from '../builders.ts';
import { raftEngine } from '../engine.ts';
import { INVARIANT_IDS, INVARIANTS, type InvariantId } from '../invariants.ts';
import { countStates } from '../testing/reference-model.ts';
import { BROKEN_RULES, type BrokenRule, type RaftConfig, type RaftState } from '../types.ts';
import { StateCodec } from './codec.ts';
import { VIOLATES } from './invariants.ts';
import { type CheckOptions, packedSearch } from './search.ts';
import { SuccessorGenerator } from './successors.ts';

const search = (config: RaftConfig, options: CheckOptions = {}) =>
  runToEnd(packedSearch(config, options));

type Size = readonly [terms: number, places: number, requests: number];
type Counts = readonly [distinct: number, generated: number, depth: number];

/**
 * All expected counts come from an independent program, and some also from TLC on a separate
 * specification.
 */
describe('counts', () => {
  const symmetric = { symmetry: true };
  const pruned = { pruneMessages: true };
  test.each<[Size, CheckOptions, Counts]>([
    [[1, 1, 1], {}, [278, 568, 11]],
    [[1, 2, 2], {}, [1_298, 4_051, 12]],
    [[2, 1, 1], {}, [14_244, 31_996, 17]],
    [[2, 2, 2], {}, [117_318, 366_001, 19]],
    [[2, 1, 1], pruned, [4_491, 14_908, 16]],
    [[2, 2, 2], pruned, [30_471, 125_239, 18]],
    [[2, 2, 2], { ...pruned, ...symmetric }, [5_111, 20_970, 18]],
    [[4, 1, 2], { ...pruned, ...symmetric }, [54_666, 258_676, 24]],
  ])('%j %j', (size, options, [distinct, generated, depth]) => {
    const counts = { distinct, generated, depth };
    expect(search(createRaftConfig(size), options)).toMatchObject({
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
  ])('%j: with symmetry reduction', (size, distinct) => {
    expect(search(createRaftConfig(size), symmetric)).toMatchObject({ distinct, complete: true });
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
    const result = search(createRaftConfig(size, { restarts: true }));
    expect(result).toMatchObject({ distinct, generated, depth, violation: null });
  });

  test('states per search depth', () => {
    expect(search(createRaftConfig([2, 1, 1])).levels).toEqual([
      1, 3, 12, 40, 111, 258, 490, 810, 1269, 1788, 2256, 2433, 2109, 1482, 822, 306, 54,
    ]);
  });

  test.each<[Size, boolean]>([
    [[1, 1, 1], false],
    [[1, 1, 1], true],
    [[1, 2, 2], false],
  ])('%j, restarts %s: equal to the reference model', (size, restarts) => {
    const [terms, places, requests] = size;
    const { distinct, generated, depth } = search(createRaftConfig(size, { restarts }));
    expect(countStates({ terms, places, requests, restarts })).toEqual([
      distinct,
      generated,
      depth,
    ]);
  });
});

describe('the shortest violation with one rule disabled', () => {
  const REDUCTIONS = { pruneMessages: true, symmetry: true };
  const moves = (config: RaftConfig, invariant: InvariantId) => {
    // Commit messages to followers matter only for State Machine Safety.
    const commitMessages = invariant === 'two-truths';
    const options = { ...REDUCTIONS, commitMessages, invariants: [invariant] };
    const { violation, complete } = search(config, options);
    expect(violation === null).toBe(complete);
    return violation?.actions.length ?? null;
  };
  /** Smallest bounds, and the moves to violate Leader Completeness and State Machine Safety. */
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
  ])('%s, %j: %s and %s', (broken, size, completenessMoves, safetyMoves) => {
    const restarts = broken === 'forget-vote' || broken === 'answer-before-disk';
    const config = createRaftConfig(size, { broken, restarts });
    expect([moves(config, 'doomed'), moves(config, 'two-truths')]).toEqual([
      completenessMoves,
      safetyMoves,
    ]);
  });

  test.each<[BrokenRule, Size]>([
    ['longest-log-wins', [2, 2, 3]],
    ['vote-for-any-log', [1, 1, 2]],
    ['count-earlier-acks', [2, 2, 3]],
    ['count-earlier-acks', [3, 1, 2]],
    ['accept-older-terms', [1, 2, 3]],
  ])('%s, %j: none', (broken, size) => {
    const result = search(createRaftConfig(size, { broken }), REDUCTIONS);
    expect(result).toMatchObject({ complete: true, violation: null });
  });

  /** While members change: one at a time, or jointly. Four servers lose an entry in 16 moves. */
  test.each<[BrokenRule, Size, 'single' | 'joint', number]>([
    ['any-change-at-once', [2, 2, 4], 'single', 11],
    ['change-before-last', [2, 3, 4], 'single', 12],
    ['leave-joint-early', [2, 3, 4], 'joint', 12],
  ])('%s, %j, %s: %i', (broken, size, members, completenessMoves) => {
    const result = search(createRaftConfig(size, { broken, members }), {
      ...REDUCTIONS,
      commitMessages: false,
      invariants: ['doomed'],
    });
    expect(result.violation?.actions).toHaveLength(completenessMoves);
  });

  test.each<BrokenRule>(['read-alone', 'read-before-own-entry'])(
    '%s: a read is stale after nine moves',
    (broken) => expect(moves(createRaftConfig([2, 1, 2], { broken }), 'stale-read')).toBe(9),
  );

  test('restamping terms is safe with log length 1 and loses an entry with length 2', () => {
    expect(moves(createRaftConfig([3, 1, 2], { broken: 'stamp-anew' }), 'doomed')).toBeNull();
    expect(moves(createRaftConfig([3, 2, 2], { broken: 'stamp-anew' }), 'doomed')).toBe(14);
  });

  test('joint changes are safe', () => {
    const result = search(createRaftConfig([2, 3, 4], { members: 'joint' }), {
      ...REDUCTIONS,
      commitMessages: false,
    });
    const counts = { distinct: 39_807, generated: 193_570, depth: 21 };
    expect(result).toMatchObject({ ...counts, complete: true, violation: null });
  });

  test('a forgotten vote gives a term two leaders after seven moves', () => {
    const config = createRaftConfig([1, 1, 1], { broken: 'forget-vote', restarts: true });
    expect(moves(config, 'one-leader')).toBe(7);
  });
});

/** Successors by the plain engine and by the packed moves, each as sorted texts. */
function listSuccessors(state: RaftState, codec: StateCodec): readonly [string[], string[]] {
  const now = new Int32Array(codec.count);
  codec.encode(state, now);
  const packed: string[] = [];
  const before = now.join();
  const moves = new SuccessorGenerator(codec, (next) => {
    if (next.join() !== before) packed.push(next.join());
  });
  moves.expand(now);
  const plain = raftEngine.enabled(state).map((action) => {
    const next = new Int32Array(codec.count);
    codec.encode(raftEngine.step(state, action).state, next);
    return next.join();
  });
  return [plain.sort(), packed.sort()];
}

test.each([null, ...BROKEN_RULES])(
  'plain and packed engines have the same successors on random runs (%s off)',
  (broken) => {
    let random = seedRandom(7);
    for (let run = 0; run < 6; run += 1) {
      const changeModes = [null, 'single', 'joint'] as const;
      const members = broken === 'stamp-anew' ? null : changeModes[run % 3]!;
      const config = createRaftConfig([3, 2, 3], { broken, restarts: true, members });
      const codec = new StateCodec(config);
      let state = raftEngine.init(config, 1);
      for (let stepCount = 0; stepCount < 30; stepCount += 1) {
        const [plain, packed] = listSuccessors(state, codec);
        expect(packed).toEqual(plain);
        const parts = new Int32Array(codec.count);
        codec.encode(state, parts);
        for (const id of INVARIANT_IDS) {
          expect(VIOLATES[id](codec, parts)).toBe(INVARIANTS[id](state) !== null);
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

test('the search runs in slices, reports progress and can be cancelled', async () => {
  let reports = 0;
  let clock = 0;
  const options = { now: () => (clock += 100), onProgress: () => (reports += 1) };
  const result = await runInSlices(packedSearch(createRaftConfig([2, 1, 1])), options);
  expect(result.distinct).toBe(14_244);
  expect(reports).toBeGreaterThan(3);
  const stopped = runInSlices(packedSearch(createRaftConfig([2, 1, 1])), {
    ...options,
    isCancelled: () => true,
  });
  await expect(stopped).rejects.toThrow('Cancelled');
});

test('logs that are too long to be packed are refused', () => {
  expect(() => search({ ...createRaftConfig([6, 9, 9]), servers: 5 })).toThrow(
    'too long to be packed',
  );
});
