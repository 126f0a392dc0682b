import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { withCustomConfig } from '#core/engine.ts';
import { openTimeline } from '#core/timeline.ts';
import { getScenario } from '#core/topic.ts';
import { LAYOUTS } from '../../figures/networks/layout.ts';
import { flp } from '../../topic.ts';
import type { Bit, LocalState } from '../protocol.ts';
import { parseVote, voting } from '../protocols/voting.ts';
import type { FlpState } from '../run/types.ts';
import { takeStep } from '../step.ts';
import { isTie } from '../voting/tally.ts';
import {
  DIAGONAL_STEP_MS,
  KEPT_ROUNDS,
  MAX_DIAGONAL_MS,
  type NetworksState,
  networksConfigSchema,
  networksEngine,
  SIDES_FIRST,
} from './engine.ts';
import { getDelay, type Network, playRounds, type Round } from './network.ts';

const SETTINGS = Array.from(
  { length: MAX_DIAGONAL_MS / DIAGONAL_STEP_MS + 1 },
  (_, i) => i * DIAGONAL_STEP_MS,
);
/** Number of rounds for which a network without an overlap is followed. */
const ENDLESS_ROUNDS = 50;

const scenario = getScenario(flp, 'random-networks');
const listStates = (diagonalMs: number): readonly NetworksState[] =>
  openTimeline(withCustomConfig(scenario, { diagonalMs })).branches[0]!.frames.map(
    ({ state }) => state,
  );

/** Runs the protocol itself, and delivers each round's votes one by one in the order of their delays. */
function runProtocol(network: Network, limit: number): readonly Round[] {
  const protocol = voting('one-third');
  const states: LocalState[] = ([0, 0, 1, 1] as const).map((input, p) => ({
    input,
    output: null,
    data: protocol.init(p, input),
  }));
  let sent: { from: number; to: number; message: string }[] = [];
  const step = (p: number, message: string | null): void => {
    const { nextState, sends } = takeStep(protocol, p, states[p]!, message);
    states[p] = nextState;
    sent.push(...sends.map((envelope) => ({ from: p, ...envelope })));
  };
  for (const p of states.keys()) step(p, null);

  const rounds: Round[] = [];
  while (rounds.length < limit && (rounds.at(-1)?.decision ?? null) === null) {
    const due = sent
      .map((each) => ({ ...each, ms: getDelay(network, rounds.length + 1, each.from, each.to) }))
      .toSorted((a, b) => a.ms - b.ms);
    sent = [];
    const votes: Bit[] = [];
    for (const { from, to, message } of due) {
      votes[from] = parseVote(message).value;
      step(to, message);
    }
    rounds.push({ votes, decision: states.find(({ output }) => output !== null)?.output ?? null });
  }
  return rounds;
}

describe.each(SETTINGS)('with diagonals that are %s ms slower', (diagonalMs) => {
  const hasOverlap = 10 + diagonalMs < 20;

  test('each column agrees with the protocol in every round', () => {
    const limit = hasOverlap ? scenario.maxFrames : ENDLESS_ROUNDS;
    for (const [i, booking] of listStates(diagonalMs)[0]!.bookings.entries()) {
      const network = { seed: i + 1, diagonalMs };
      const rounds = runProtocol(network, limit);
      expect(playRounds(network, limit)).toEqual(rounds);
      const ties = rounds.filter(({ votes }) => isTie(votes)).length;
      expect(booking).toEqual({
        rounds: rounds.slice(0, KEPT_ROUNDS).map(({ votes }) => votes),
        ties: hasOverlap ? ties : null,
        sale: hasOverlap ? { round: rounds.length, value: rounds.at(-1)!.decision } : null,
      });
      const isTied = rounds.map(({ votes }) => isTie(votes));
      expect(isTied).toEqual(rounds.map((_, round) => !hasOverlap || round < ties));
    }
  });

  test('a step is one round, up to the last sale, which the caption names', () => {
    const states = listStates(diagonalMs);
    const last = states.at(-1)!;
    const end = Math.max(...last.bookings.map(({ sale }) => sale?.round ?? KEPT_ROUNDS));
    expect(states.map(({ round }) => round)).toEqual([...Array(end + 1).keys()]);
    const numbers = networksEngine.caption(last, []).match(/\d[\d,]*/g);
    expect(numbers).toEqual(hasOverlap ? [end.toLocaleString('en')] : null);
  });

  test('each caption is the same for the columns that a phone shows', () => {
    for (const state of listStates(diagonalMs)) {
      const bookings = LAYOUTS.narrow.networks.map((i) => state.bookings[i]!);
      expect(networksEngine.caption({ ...state, bookings }, [])).toBe(
        networksEngine.caption(state, []),
      );
    }
  });
});

test('the first column has the votes of the article’s schedule', () => {
  const { frames } = openTimeline(getScenario(flp, 'sides-first')).branches[0]!;
  const rounds = frames.map(({ state }) => (state as FlpState).round!);
  expect(rounds.at(-1)!.number).toBeGreaterThan(2);
  for (const { number, votes } of rounds.filter(({ number }) => number <= KEPT_ROUNDS))
    expect(SIDES_FIRST.rounds[number - 1]).toEqual(votes);
  expect(SIDES_FIRST.sale).toBeNull();
});

test('a vote takes 10 to 20 ms, and longer only between p0 and p3 and between p1 and p2', () => {
  for (const route of '01 02 03 10 12 13 20 21 23 30 31 32'.split(' ')) {
    const added = ['03', '30', '12', '21'].includes(route) ? 7 : 0;
    const delays = Array.from({ length: 1000 }, (_, i) =>
      getDelay({ seed: 1, diagonalMs: 7 }, i + 1, Number(route[0]), Number(route[1])),
    );
    const bins = new Set(delays.map((ms) => Math.floor(ms - added)));
    expect([...bins].toSorted()).toEqual([10, 11, 12, 13, 14, 15, 16, 17, 18, 19]);
  }
});

test('equal links tie again as often as a random choice of the late votes, 33 times in 81', () => {
  const seeds = [...Array(20_000).keys()];
  const tied = seeds.filter((seed) => {
    const [, second] = playRounds({ seed, diagonalMs: 0 }, 2);
    return isTie(second!.votes);
  });
  expect(tied.length / seeds.length).toBeCloseTo(33 / 81, 2);
});

test('with the smallest overlap, ties last for hundreds of rounds', () => {
  const { bookings } = listStates(9.5)[0]!;
  expect(bookings.filter(({ ties }) => ties! >= 200).length).toBeGreaterThan(1);
});

test('Play shows each drawn round, and then each round with a sale', () => {
  const { frames } = openTimeline(getScenario(flp, 'slow-diagonals')).branches[0]!;
  const shown = [0];
  for (let at = 0; at < frames.length - 1; shown.push(at))
    at = scenario.planBeat!(frames, at)?.next ?? at + 1;
  const sales = (frames[0]!.state as NetworksState).bookings.map(({ sale }) => sale!.round);
  expect(new Set(shown)).toEqual(new Set([...Array(KEPT_ROUNDS + 1).keys(), ...sales]));
});

test.each([-0.5, 9.99, 12.5, '5'])('a link cannot set the delay to %j', (diagonalMs) => {
  expect(v.is(networksConfigSchema, { diagonalMs })).toBe(false);
});
