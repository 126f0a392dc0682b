import { range } from 'd3-array';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { exploreAll } from '../../../../lab/explore.ts';
import { runToEnd } from '../../../../lab/slices.ts';
import { packedSearch } from '../packed/search.ts';
import { boardOf } from '../spec/board.ts';
import { disagreement, isSafeForGood } from '../spec/invariants.ts';
import { identify, specEngine } from '../spec/paxos.ts';
import type { SpecState } from '../spec/types.ts';
import { gameEngine } from './engine.ts';
import { shortestHarm } from './harm.ts';
import { rules } from './rules.ts';
import { game } from './script.ts';
import type { FormalAction, GameAction, GameState } from './types.ts';

const FIVE = boardOf({ acceptors: 5, values: 3, ballots: 6 });
const SMALL = boardOf({ acceptors: 3, values: 2, ballots: 2 });
/** Green has two votes, blue one that is later, and R3 has its quorum. */
const RIVALS = `
  ask 1
  promise 1: R1 R3 R4
  propose 1 green
  vote 1: R1 R3
  ask 2
  promise 2: R4 R0 R2
  propose 2 blue
  vote 2: R2
  ask 3
  promise 3: R0 R3 R2
`;

const play = (board: typeof FIVE, moves: readonly GameAction[]): GameState =>
  moves.reduce(
    (state, move) => gameEngine.step(state, move).state,
    gameEngine.init({ board, replies: 'at-once' }, 0),
  );
const anyway = (state: GameState, move: FormalAction) =>
  gameEngine.step(state, { type: 'anyway', move });

describe('among three rivals', () => {
  const rivals = play(FIVE, game(RIVALS));

  test('an older colour is punished by the votes that are missing, three and two', () => {
    const { state } = anyway(rivals, { type: 'propose', ballot: 3, value: 0 });
    const { moves } = runToEnd(shortestHarm(state));
    expect(moves).toHaveLength(3 + 2);
    const end = moves!.reduce((now, move) => gameEngine.step(now, move).state, state);
    expect(disagreement(end.spec)).toContain('green is chosen in ballot 3');
  });

  test('a vote that is cast twice does no harm, and the caption says so', () => {
    const { state, events } = anyway(rivals, { type: 'vote', ballot: 2, member: 2, value: 1 });
    expect(runToEnd(shortestHarm(state)).moves).toBeNull();
    expect(gameEngine.caption(state, events)).toContain('This time it does no harm');
  });

  test('on a board with another rule off the move is not blamed for what follows', () => {
    const careless = { ...FIVE, broken: 'skip-phase-1' } as const;
    const moves = game('propose 1 green\nvote 1: R1\npropose 2 blue\nvote 2: R2');
    const late = { type: 'vote', ballot: 1, member: 2, value: 0 } as const;
    const { state, events } = anyway(play(careless, moves), late);
    expect(gameEngine.caption(state, events)).toContain('another rule is off as well');
  });

  test('what is allowed needs no exception', () => {
    const allowed = { type: 'propose', ballot: 3, value: 1 } as const;
    expect(gameEngine.refusalReason(rivals, { type: 'anyway', move: allowed })).toContain(
      'as it is',
    );
    const beyond = { type: 'propose', ballot: 9, value: 1 } as const;
    expect(gameEngine.refusalReason(rivals, { type: 'anyway', move: beyond })).toContain(
      'no ballot 9',
    );
  });
});

/** As TLC finds them, from the first position on. */
test.each([
  ['skip-phase-1', 6],
  ['equivocate', 9],
  ['ignore-votes', 12],
  ['break-promise', 12],
  [null, null],
] as const)('with the rule %s off it takes %s moves', (broken, fewest) => {
  const start = play({ ...SMALL, broken }, []);
  expect(runToEnd(shortestHarm(start, 1_000_000)).moves?.length ?? null).toBe(fewest);
});

/** Fewest moves to two winners from a state, by the plain search of the specification. */
function plainly(from: SpecState): number | null {
  const engine = {
    ...specEngine,
    init: () => from,
    invariants: { agreement: disagreement },
  };
  const { violation, complete } = exploreAll(engine, from.board, 0, { stateKey: identify });
  if (!violation && !complete) throw new Error('The search has not come to its end.');
  return violation?.actions.length ?? null;
}

/** Some legal moves, then one that a rule forbids. */
function rulesBroken(board: typeof SMALL, draws: readonly number[], last: number) {
  const state = draws.reduce(
    (now, draw) => {
      const able = gameEngine.enabled(now).filter(({ type }) => type !== 'crash');
      return able.length === 0 ? now : gameEngine.step(now, able[draw % able.length]!).state;
    },
    play(board, []),
  );
  const moves = range(board.ballots).flatMap((ballot): FormalAction[] => [
    ...range(board.values).map((value) => ({ type: 'propose', ballot, value }) as const),
    ...range(board.acceptors).map((member) => ({ type: 'promise', ballot, member }) as const),
    ...state.spec.messages.flatMap((m) =>
      m.type === '2a' && m.ballot === ballot
        ? range(board.acceptors).map(
            (member) => ({ type: 'vote', ballot, member, value: m.value }) as const,
          )
        : [],
    ),
  ]);
  const forbidden = moves.filter((move) => !rules.isLegal(state, move));
  const move = forbidden[last % forbidden.length]!;
  return { move, state: anyway(state, move).state };
}

const draws = fc.array(fc.nat({ max: 1000 }), { minLength: 3, maxLength: 16 });

test('it is as long as the plain search of all positions finds it, whatever rule was broken', () => {
  const found = { harm: 0, none: 0 };
  fc.assert(
    fc.property(draws, fc.nat({ max: 1000 }), (before, last) => {
      const { state } = rulesBroken(SMALL, before, last);
      const { moves } = runToEnd(shortestHarm(state, 1_000_000));
      expect(moves?.length ?? null).toBe(plainly(state.spec));
      found[moves ? 'harm' : 'none'] += 1;
    }),
    { seed: 3, numRuns: 400 },
  );
  expect(Math.min(found.harm, found.none)).toBeGreaterThan(15);
});

test('with three ballots it is as long as the packed search finds it, after a proposal', () => {
  const three = boardOf({ acceptors: 3, values: 2, ballots: 3 });
  fc.assert(
    fc.property(draws, fc.nat({ max: 1000 }), (before, last) => {
      const { move, state } = rulesBroken(three, before, last);
      const proposals = state.spec.messages.filter((m) => m.type === '2a');
      const once = new Set(proposals.map(({ ballot }) => ballot)).size === proposals.length;
      fc.pre(move.type === 'propose' && once);
      const { violation } = runToEnd(packedSearch(three, { from: state.spec }));
      const { moves } = runToEnd(shortestHarm(state, 1_000_000));
      expect(moves?.length ?? null).toBe(violation?.actions.length ?? null);
    }),
    { seed: 5, numRuns: 60 },
  );
});

test('every position that keeps the rules is safe for good, all that TLC counts', () => {
  const safe = (state: SpecState) => (isSafeForGood(state) ? null : 'It is not.');
  const engine = { ...specEngine, invariants: { safe } };
  expect(exploreAll(engine, SMALL, 0, { stateKey: identify })).toMatchObject({
    distinct: 3_921,
    complete: true,
  });
});
