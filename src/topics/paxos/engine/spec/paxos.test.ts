import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Comparison } from '#core/comparison.ts';
import { type ExploreResult, exploreAll } from '#core/search/explore.ts';
import { serializeComparison } from '#core/testing/comparison.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { checkAgreement, specInvariants } from './invariants.ts';
import { createModelConfig, type ModelOptions } from './model-config.ts';
import { getStateKey, specEngine } from './paxos.ts';
import { getRefusalReason } from './refusals.ts';
import { createInitialState } from './rules.ts';
import { BROKEN_RULES, type BrokenRule, type SpecAction, type SpecState } from './types.ts';

const SMALL: ModelOptions = { acceptors: 3, values: 2, ballots: 2 };

function search(size: Partial<ModelOptions>, invariants: typeof specEngine.invariants) {
  const board = createModelConfig({ ...SMALL, ...size });
  return exploreAll({ ...specEngine, invariants }, board, 1, { stateKey: getStateKey });
}

const searchAllInvariants = (size: Partial<ModelOptions>) => search(size, specInvariants);
const searchAgreement = (size: Partial<ModelOptions>) =>
  search(size, { agreement: checkAgreement });

const summarize = ({ distinct, generated, levels, violation }: ExploreResult<SpecAction>) => ({
  distinct,
  generated,
  depth: levels.length,
  violation,
});

const COMPARISON_DIR = join(import.meta.dirname, '../../compared');

/** Reads TLC's counts for a number of ballots, and the date of its run. */
function readTlcResult(ballots: number) {
  const text = readFileSync(join(COMPARISON_DIR, `tlc/ballots-${ballots}.txt`), 'utf8');
  const number = (pattern: RegExp) => Number(pattern.exec(text)![1]);
  return {
    date: /^Starting\.\.\. \((\S+)/m.exec(text)![1]!,
    found: {
      distinct: number(/, (\d+) distinct states found, 0 states left/),
      generated: number(/^(\d+) states generated/m),
      depth: number(/complete state graph search is (\d+)/),
      violation: text.includes('No error has been found') ? null : text,
    },
  };
}

/** TLC and this search both check every invariant in every state. */
test('TLC counts the same states', async () => {
  const answers: Comparison['answers'][number][] = [];
  const formatCounts = ({
    distinct,
    generated,
    depth,
  }: Omit<ReturnType<typeof summarize>, 'violation'>) =>
    [
      `${distinct.toLocaleString('en')} states`,
      `${generated.toLocaleString('en')} steps`,
      `depth ${depth}`,
    ].join(' · ');
  for (const ballots of [1, 2, 3]) {
    const { found: counts } = readTlcResult(ballots);
    const ours = summarize(searchAllInvariants({ ballots }));
    expect(ours).toEqual(counts);
    answers.push([
      `${ballots} ${ballots === 1 ? 'ballot' : 'ballots'}`,
      formatCounts(counts),
      formatCounts(ours),
    ]);
  }
  const { date } = readTlcResult(3);
  const comparison = {
    referenceSystem: 'TLC',
    date,
    agreed: answers.length,
    total: answers.length,
    answers,
  };
  await expect(serializeComparison(comparison)).toMatchFileSnapshot(
    join(COMPARISON_DIR, 'tlc.json'),
  );
});

test('MCPaxos, one acceptor and one value, has the states that TLC counts', () => {
  expect(summarize(searchAllInvariants({ acceptors: 1, values: 1 }))).toEqual({
    distinct: 25,
    generated: 82,
    depth: 9,
    violation: null,
  });
});

test('the levels of two ballots are TLC’s', () => {
  expect(searchAllInvariants({}).levels).toEqual([
    1, 2, 7, 12, 29, 72, 139, 234, 341, 464, 646, 780, 670, 372, 126, 24, 2,
  ]);
});

test('JSON and the compact state key distinguish the same states', () => {
  const board = createModelConfig(SMALL);
  const plain = exploreAll({ ...specEngine, invariants: {} }, board, 1);
  expect(plain.distinct).toBe(3_921);
});

test.each([
  [1, 3],
  [3, 1],
])('quorums of %i and %i of three are safe', (quorum1, quorum2) => {
  expect(searchAllInvariants({ quorum1, quorum2 }).violation).toBeNull();
});

/** Only agreement is checked, since a disabled rule violates the other invariants earlier. */
describe('shortest agreement violation', () => {
  test.each<[BrokenRule, number]>([
    ['skip-phase-1', 6],
    ['equivocate', 9],
    ['ignore-votes', 12],
    ['omit-votes', 12],
    ['break-promise', 12],
    ['amnesia', 13],
  ])('%s: %i moves', (broken, moves) => {
    const { violation } = searchAgreement({ broken });
    expect(violation?.actions).toHaveLength(moves);
    const crashes = violation!.actions.filter(({ type }) => type === 'crash');
    expect(crashes).toHaveLength(broken === 'amnesia' ? 1 : 0);
  });

  test.each<[Partial<ModelOptions>, number]>([
    [{ quorum1: 1, quorum2: 2 }, 10],
    [{ quorum1: 2, quorum2: 1 }, 10],
    [{ acceptors: 4, quorum1: 2, quorum2: 2 }, 12],
  ])('disjoint quorums %o: %i moves', (size, moves) => {
    expect(searchAgreement(size).violation?.actions).toHaveLength(moves);
  });

  test('copying any vote is safe with two ballots', () => {
    expect(summarize(searchAgreement({ broken: 'copy-any' }))).toMatchObject({
      distinct: 3_921,
      violation: null,
    });
  });

  // Every run checks this length with the packed search, and replays its path on this engine.
  if (THOROUGH)
    test('copying any vote takes 17 moves and three ballots', () => {
      expect(searchAgreement({ broken: 'copy-any', ballots: 3 }).violation?.actions).toHaveLength(
        17,
      );
    });

  test('has a message that names no quorum other than the one that chose', () => {
    const board = createModelConfig({ ...SMALL, broken: 'skip-phase-1' });
    const vote = (ballot: number, acceptor: number) =>
      ({ type: '2b', ballot, acceptor, value: ballot }) as const;
    // R0 accepts the second value only after R1 and R2 have chosen it.
    const messages = [vote(0, 1), vote(0, 2), vote(1, 1), vote(1, 2), vote(1, 0)];
    const message = checkAgreement({ ...createInitialState(board), messages });
    expect(message).toContain('R1 and R2');
    expect(message).not.toContain('R0');
  });

  test('has a message that names both chosen values', () => {
    const { violation } = searchAgreement({ broken: 'skip-phase-1' });
    expect(violation?.message).toBe(
      'Green is chosen in ballot 0 by R0 and R1, and blue is chosen in ballot 1 by R0 and R1.',
    );
  });
});

test('one proposal in a ballot, proposals for votes, and their safety are checked too', () => {
  const message = (size: Partial<ModelOptions>) => searchAllInvariants(size).violation?.invariant;
  expect(message({ broken: 'equivocate' })).toBe('one value in a ballot');
  expect(message({ broken: 'ignore-votes' })).toBe('what is proposed is safe');
  const state: SpecState = {
    ...createInitialState(createModelConfig(SMALL)),
    messages: [{ type: '2b', ballot: 0, acceptor: 1, value: 1 }],
  };
  expect(specInvariants.validity(state)).toBe(
    'R1 accepted blue in ballot 0, although it was not proposed there.',
  );
});

/** Lists all well-typed actions, legal or not. */
function listAllActions({ board }: SpecState): SpecAction[] {
  const { acceptors, values, ballots } = board;
  const upTo = (n: number) => Array.from({ length: n + 1 }, (_, i) => i);
  const quorums = upTo(2 ** acceptors - 1);
  return upTo(ballots).flatMap((ballot): SpecAction[] => [
    { type: '1a', ballot },
    ...upTo(acceptors).flatMap((acceptor): SpecAction[] => [
      { type: '1b', ballot, acceptor },
      ...upTo(values).map((value) => ({ type: '2b', ballot, acceptor, value }) as const),
      ...(ballot === 0 ? (['crash', 'prune'] as const).map((type) => ({ type, acceptor })) : []),
    ]),
    ...upTo(values).flatMap((value) =>
      quorums.flatMap((quorum) =>
        [-1, ...upTo(acceptors)].map(
          (because) => ({ type: '2a', ballot, value, quorum, because }) as const,
        ),
      ),
    ),
  ]);
}

test.each([null, ...BROKEN_RULES])(
  'enabled lists exactly the actions without a refusal (broken: %s)',
  (broken) => {
    const states: SpecState[] = [];
    const keep = (state: SpecState) => {
      if (states.length < 20_000) states.push(state);
      return null;
    };
    const engine = { ...specEngine, invariants: { keep } };
    exploreAll(engine, createModelConfig({ ...SMALL, broken }), 1, {
      stateKey: getStateKey,
      maxStates: 20_000,
    });
    const text = (actions: readonly SpecAction[]) =>
      actions.map((action) => JSON.stringify(Object.entries(action).sort())).sort();
    for (let i = 0; i < states.length; i += Math.ceil(states.length / 150)) {
      const state = states[i]!;
      const accepted = listAllActions(state).filter(
        (action) => getRefusalReason(state, action) === null,
      );
      expect(text(specEngine.enabled(state))).toEqual(text(accepted));
      for (const action of accepted) {
        const step = specEngine.step(state, action);
        expect(specEngine.caption(step.state, step.events)).toMatch(/^[A-Z].*\.$/);
        expect(step.events[0]!.kind === 'again').toBe(
          getStateKey(step.state) === getStateKey(state),
        );
      }
    }
  },
);

describe('a refusal names which condition fails', () => {
  const play = (actions: readonly SpecAction[], size: Partial<ModelOptions> = {}) =>
    actions.reduce(
      (state, action) => specEngine.step(state, action).state,
      specEngine.init(createModelConfig({ ...SMALL, ballots: 4, ...size }), 1),
    );
  const promise = (ballot: number, ...members: number[]): SpecAction[] => [
    { type: '1a', ballot },
    ...members.map((acceptor) => ({ type: '1b', ballot, acceptor }) as const),
  ];
  const propose = (ballot: number, value: number, quorum: number, because = -1): SpecAction => ({
    type: '2a',
    ballot,
    value,
    quorum,
    because,
  });
  const vote = (ballot: number, acceptor: number, value: number): SpecAction => ({
    type: '2b',
    ballot,
    acceptor,
    value,
  });
  const voted = play([...promise(0, 0, 1), propose(0, 0, 3), vote(0, 1, 0), ...promise(1, 1, 2)]);

  test.each<[SpecAction, string]>([
    [{ type: '1b', ballot: 2, acceptor: 0 }, 'Nobody has asked for promises in ballot 2.'],
    [{ type: '1b', ballot: 1, acceptor: 2 }, 'R2 takes part in ballot 1 already.'],
    [
      { type: '1b', ballot: 0, acceptor: 2 },
      'R2 takes part in ballot 1, so it answers nothing for ballot 0.',
    ],
    [vote(0, 2, 0), 'R2 takes part in ballot 1, so ballot 0 is closed to it.'],
    [vote(0, 0, 1), 'Ballot 0 proposes green, not blue.'],
    [vote(1, 1, 1), 'Nothing is proposed in ballot 1 yet.'],
    [propose(0, 1, 3), 'Ballot 0 has its proposal already: green.'],
    [propose(1, 0, 1), 'R0 cannot stand for everyone: that is no quorum.'],
    [propose(1, 0, 3), 'R0 has not promised ballot 1.'],
    [
      propose(1, 1, 6, 1),
      'R1 reports a vote for green in ballot 0, the highest reported, so only green may be proposed.',
    ],
    [propose(1, 0, 6, 2), 'R1 reports a vote for green in ballot 0: the proposal goes by that.'],
    [{ type: '1a', ballot: 4 }, 'There is no ballot 4.'],
    [{ type: '1b', ballot: 1, acceptor: 3 }, 'There is no member R3.'],
    [propose(1, 2, 6), 'There is no value 2.'],
  ])('%o', (action, reason) => {
    expect(getRefusalReason(voted, action)).toBe(reason);
    expect(() => specEngine.step(voted, action)).toThrow(reason);
  });

  test('captions describe each action and its reason', () => {
    const captions: string[] = [];
    let state = specEngine.init(createModelConfig(SMALL), 1);
    for (const action of [
      ...promise(0, 0, 1),
      propose(0, 0, 3),
      vote(0, 1, 0),
      vote(0, 0, 0),
      ...promise(1, 1, 2),
      propose(1, 0, 6, 1),
      { type: '1a', ballot: 1 } as const,
    ]) {
      const step = specEngine.step(state, action);
      state = step.state;
      captions.push(specEngine.caption(state, step.events));
    }
    expect(captions).toMatchInlineSnapshot(`
      [
        "Everyone is asked for a promise in ballot 0.",
        "R0 joins ballot 0, and reports no vote.",
        "R1 joins ballot 0, and reports no vote.",
        "Green is proposed in ballot 0: R0 and R1 promised and report no vote, so any value would do.",
        "R1 votes for green in ballot 0.",
        "R0 votes for green in ballot 0. R0 and R1 did: it is chosen.",
        "Everyone is asked for a promise in ballot 1.",
        "R1 promises to vote in no ballot below 1, and reports its vote for green in ballot 0.",
        "R2 promises to vote in no ballot below 1, and reports no vote.",
        "Green is proposed in ballot 1, the value of the vote that R1 reports.",
        "Ask for promises in ballot 1 once more, which changes nothing.",
      ]
    `);
  });
});
