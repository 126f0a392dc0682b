import { range } from 'd3-array';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { exploreAll } from '#core/search/explore.ts';
import { runToEnd } from '#core/slices.ts';
import { halveSize } from '#core/testing/thorough.ts';
import { searchPacked } from '../packed/search.ts';
import { checkAgreement, satisfiesInductiveInvariant } from '../spec/invariants.ts';
import { createModelConfig } from '../spec/model-config.ts';
import { getStateKey, specEngine } from '../spec/paxos.ts';
import type { SpecState } from '../spec/types.ts';
import { findShortestDisagreement } from './disagreement.ts';
import { gameEngine } from './engine.ts';
import { rules } from './rules.ts';
import { parseScript } from './script.ts';
import type { GameAction, GameState, ProtocolAction } from './types.ts';

const FIVE_ACCEPTORS = createModelConfig({ acceptors: 5, values: 3, ballots: 6 });
const SMALL = createModelConfig({ acceptors: 3, values: 2, ballots: 2 });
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

const play = (board: typeof FIVE_ACCEPTORS, moves: readonly GameAction[]): GameState =>
  moves.reduce(
    (state, move) => gameEngine.step(state, move).state,
    gameEngine.init({ board, replies: 'at-once' }, 0),
  );
const forceAction = (state: GameState, move: ProtocolAction) =>
  gameEngine.step(state, { type: 'anyway', move });

describe('forced actions with three competing ballots', () => {
  const rivals = play(FIVE_ACCEPTORS, parseScript(RIVALS));

  test('proposing the older value violates agreement after 3 + 2 votes', () => {
    const { state } = forceAction(rivals, { type: 'propose', ballot: 3, value: 0 });
    const { moves } = runToEnd(findShortestDisagreement(state));
    expect(moves).toHaveLength(3 + 2);
    const end = moves!.reduce((now, move) => gameEngine.step(now, move).state, state);
    expect(checkAgreement(end.spec)).toContain('green is chosen in ballot 3');
  });

  test('a repeated vote is safe and captioned as harmless', () => {
    const { state, events } = forceAction(rivals, { type: 'vote', ballot: 2, member: 2, value: 1 });
    expect(runToEnd(findShortestDisagreement(state)).moves).toBeNull();
    expect(gameEngine.caption(state, events)).toContain('cannot violate safety');
  });

  test('the caption claims no safety while another rule is off', () => {
    const withoutPhase1 = { ...FIVE_ACCEPTORS, broken: 'skip-phase-1' } as const;
    const moves = parseScript('propose 1 green\nvote 1: R1\npropose 2 blue\nvote 2: R2');
    const late = { type: 'vote', ballot: 1, member: 2, value: 0 } as const;
    const { state, events } = forceAction(play(withoutPhase1, moves), late);
    expect(gameEngine.caption(state, events)).not.toContain('safety');
  });

  test('legal and out-of-range actions cannot be forced', () => {
    const allowed = { type: 'propose', ballot: 3, value: 1 } as const;
    expect(gameEngine.refusalReason(rivals, { type: 'anyway', move: allowed })).toContain(
      'already allow',
    );
    const outOfRange = { type: 'propose', ballot: 9, value: 1 } as const;
    expect(gameEngine.refusalReason(rivals, { type: 'anyway', move: outOfRange })).toContain(
      'no ballot 9',
    );
  });
});

/** Lengths of TLC's counterexamples from the initial state. */
test.each([
  ['skip-phase-1', 6],
  ['equivocate', 9],
  ['ignore-votes', 12],
  ['break-promise', 12],
  [null, null],
] as const)('with the rule %s off it takes %s moves', (broken, minMoves) => {
  const start = play({ ...SMALL, broken }, []);
  expect(runToEnd(findShortestDisagreement(start, 1_000_000)).moves?.length ?? null).toBe(minMoves);
});

/** Returns the minimum number of actions to two chosen values, by a search of `specEngine`. */
function searchSpec(from: SpecState): number | null {
  const engine = {
    ...specEngine,
    init: () => from,
    invariants: { agreement: checkAgreement },
  };
  const { violation, complete } = exploreAll(engine, from.board, 0, { stateKey: getStateKey });
  if (!violation && !complete) throw new Error('The search has not come to its end.');
  return violation?.actions.length ?? null;
}

/** Plays random legal actions, then forces an illegal one. */
function playThenForce(board: typeof SMALL, draws: readonly number[], last: number) {
  const state = draws.reduce(
    (now, draw) => {
      const enabled = gameEngine.enabled(now).filter(({ type }) => type !== 'crash');
      return enabled.length === 0
        ? now
        : gameEngine.step(now, enabled[draw % enabled.length]!).state;
    },
    play(board, []),
  );
  const moves = range(board.ballots).flatMap((ballot): ProtocolAction[] => [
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
  return { move, state: forceAction(state, move).state };
}

const draws = fc.array(fc.nat({ max: 1000 }), { minLength: 3, maxLength: 16 });

test('path length matches a search of the specification after any forced action', async () => {
  const outcomes = { violated: 0, none: 0 };
  await fc.assert(
    fc.property(draws, fc.nat({ max: 1000 }), (before, last) => {
      const { state } = playThenForce(SMALL, before, last);
      const { moves } = runToEnd(findShortestDisagreement(state, 1_000_000));
      expect(moves?.length ?? null).toBe(searchSpec(state.spec));
      outcomes[moves ? 'violated' : 'none'] += 1;
    }),
    { seed: 3, numRuns: halveSize(400) },
  );
  expect(Math.min(outcomes.violated, outcomes.none)).toBeGreaterThan(halveSize(15));
});

test('path length matches the packed search after a forced proposal, with three ballots', async () => {
  const three = createModelConfig({ acceptors: 3, values: 2, ballots: 3 });
  await fc.assert(
    fc.property(draws, fc.nat({ max: 1000 }), (before, last) => {
      const { move, state } = playThenForce(three, before, last);
      const proposals = state.spec.messages.filter((m) => m.type === '2a');
      const once = new Set(proposals.map(({ ballot }) => ballot)).size === proposals.length;
      fc.pre(move.type === 'propose' && once);
      const { violation } = runToEnd(searchPacked(three, { from: state.spec }));
      const { moves } = runToEnd(findShortestDisagreement(state, 1_000_000));
      expect(moves?.length ?? null).toBe(violation?.actions.length ?? null);
    }),
    { seed: 5, numRuns: 60 },
  );
});

test('all 3,921 reachable states satisfy the inductive invariant', () => {
  const safe = (state: SpecState) => (satisfiesInductiveInvariant(state) ? null : 'It is not.');
  const engine = { ...specEngine, invariants: { safe } };
  expect(exploreAll(engine, SMALL, 0, { stateKey: getStateKey })).toMatchObject({
    distinct: 3_921,
    complete: true,
  });
});
