import { describe, expect, test } from 'vitest';
import { exploreAll } from '#core/search/explore.ts';
import { createModelConfig } from '../spec/model-config.ts';
import { ballotVoteEngine } from './ballot-vote.ts';
import { getVotesKey, type VotesAction, type VotesEngine, type VotesState } from './votes.ts';
import { votingEngine } from './voting.ts';

const createModel = (ballots: number) => createModelConfig({ acceptors: 3, values: 2, ballots });

/** TLC's counts: it generates a state for every witness of `ShowsSafeAt` or `Safe`. */
test.each<[string, VotesEngine, number, [number, number, number]]>([
  ['Voting 0..2', votingEngine, 3, [6_752, 41_017, 16]],
  ['Ballot Vote 0..1', ballotVoteEngine, 2, [761, 6_022, 7]],
  ['Ballot Vote 0..2', ballotVoteEngine, 3, [8_816, 82_435, 10]],
])('%s', (_, engine, ballots, counts) => {
  const result = exploreAll(engine, createModel(ballots), 1, { stateKey: getVotesKey });
  expect([result.distinct, result.generated, result.levels.length]).toEqual(counts);
  expect(result).toMatchObject({ complete: true, violation: null });
});

test.each([votingEngine, ballotVoteEngine])('disjoint quorums violate agreement', (engine) => {
  const disjoint = createModelConfig({
    acceptors: 3,
    values: 2,
    ballots: 2,
    quorum1: 1,
    quorum2: 2,
  });
  const { violation } = exploreAll(engine, disjoint, 1, { stateKey: getVotesKey });
  expect(violation?.invariant).toBe('agreement');
});

test('enabled actions are legal and distinct', () => {
  for (const engine of [votingEngine, ballotVoteEngine]) {
    const check = (state: VotesState): null => {
      const actions = engine.enabled(state);
      expect(new Set(actions.map((action) => JSON.stringify(action))).size).toBe(actions.length);
      for (const action of actions) expect(engine.refusalReason(state, action)).toBeNull();
      return null;
    };
    const result = exploreAll({ ...engine, invariants: { check } }, createModel(2), 1, {
      stateKey: getVotesKey,
    });
    expect(result.complete).toBe(true);
  }
});

describe('refusal reasons for votes', () => {
  const play = (engine: VotesEngine, ...actions: VotesAction[]): VotesState =>
    actions.reduce(
      (state, action) => engine.step(state, action).state,
      engine.init(createModel(3), 1),
    );
  const raise = (acceptor: number, ballot: number): VotesAction => ({
    type: 'raise',
    acceptor,
    ballot,
  });
  const vote = (
    acceptor: number,
    ballot: number,
    value: number,
    { quorum = 3, settled = -1, because = -1 } = {},
  ): VotesAction => ({ type: 'vote', acceptor, ballot, value, quorum, settled, because });
  const green = [raise(0, 0), raise(1, 0), vote(0, 0, 0)];

  test.each<[VotesEngine, VotesAction[], VotesAction, string | null]>([
    [votingEngine, [raise(0, 1)], vote(0, 0, 0), 'closed'],
    [votingEngine, [raise(0, 1)], vote(0, 1, 0), 'cannot show'],
    [votingEngine, [raise(0, 1), raise(1, 1)], vote(0, 1, 0), null],
    [votingEngine, [raise(0, 1), raise(1, 1)], vote(2, 1, 0), null],
    [votingEngine, [raise(0, 1), raise(1, 1)], vote(0, 1, 0, { quorum: 6 }), 'R1 and R2 cannot'],
    [votingEngine, green, vote(0, 0, 0), 'already'],
    [votingEngine, green, vote(1, 0, 1), 'one value'],
    [votingEngine, [...green, raise(0, 1), raise(1, 1)], vote(1, 1, 1), 'cannot show'],
    [
      votingEngine,
      [...green, raise(0, 1), raise(1, 1)],
      vote(1, 1, 0, { settled: 0, because: 0 }),
      null,
    ],
    [ballotVoteEngine, [], vote(0, 0, 0), null],
    [ballotVoteEngine, [], vote(0, 1, 0), 'cannot show'],
    [ballotVoteEngine, [raise(0, 0), raise(1, 0)], vote(0, 0, 0), 'done with'],
    [ballotVoteEngine, [raise(0, 0), raise(1, 0)], vote(0, 1, 0), null],
    [ballotVoteEngine, [vote(0, 0, 0), raise(1, 0)], vote(1, 1, 1), 'cannot show'],
    [ballotVoteEngine, [], vote(0, 0, 2), 'no value 2'],
    [ballotVoteEngine, [], raise(0, 3), 'no ballot 3'],
  ])('%#', (engine, before, action, expected) => {
    const reason = engine.refusalReason(play(engine, ...before), action);
    if (expected === null) expect(reason).toBeNull();
    else expect(reason).toContain(expected);
  });
});
