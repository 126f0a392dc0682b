import { describe, expect, test } from 'vitest';
import type { AnyChallenge } from '#core/challenge.ts';
import { runToEnd } from '#core/slices.ts';
import { type Claim, checkFailures, explainMoves } from '#core/testing/check-failures.ts';
import { playMoves, playRandomly } from '#core/testing/play-game.ts';
import { scaleRunsToTenth } from '#core/testing/thorough.ts';
import type { AnyFrame } from '#core/timeline.ts';
import { parseScript } from '../engine/game/script.ts';
import type { GameAction } from '../engine/game/types.ts';
import { listConsistentHistories, MODEL } from '../engine/leader/position.ts';
import { findChosenValue } from '../engine/leader/vote-histories.ts';
import { listChosen } from '../engine/spec/chosen.ts';
import { listPromises, listProposals, listVotes } from '../engine/spec/messages.ts';
import { getStateKey } from '../engine/spec/paxos.ts';
import { applyAction, listAllowedProposals, listEnabledActions } from '../engine/spec/rules.ts';
import { findChoosingQuorums } from '../engine/spec/safety.ts';
import type { SpecAction, SpecState } from '../engine/spec/types.ts';
import { challenges } from './challenges.ts';
import { LEVELS } from './levels.ts';

type Frames = readonly AnyFrame[];

const getGame = (id: string): AnyChallenge =>
  challenges.find((game) => game.id === id) ?? LEVELS[6]!.game;
const getSpec = (frames: Frames): SpecState => frames.at(-1)!.state.spec;
const listNumbers = (text: string): readonly number[] => text.match(/\d/g)!.map(Number);
const toValue = (name: string): number => ['green', 'blue', 'red'].indexOf(name.toLowerCase());
const BALLOTS = 'ballots? ([\\d, ]*(?: and )?\\d)';

/** What any continuation can bring about, as “ballot value”. */
interface Future {
  readonly proposed: ReadonlySet<string>;
  readonly chosen: ReadonlySet<string>;
  readonly canDisagree: boolean;
}
const futures = new WeakMap<Frames, Future>();

/** In Sabotage Paxos, a ballot below the active one gets no proposal any more. */
function isOver(frames: Frames, ballot: number): boolean {
  const { pendingRequests, activeBallot, spec } = frames.at(-1)!.state;
  const isPast = pendingRequests && (activeBallot < 0 || ballot < activeBallot);
  const isStarted = (spec as SpecState).messages.some((sent) => sent.ballot >= ballot);
  return isPast && isStarted && listProposals(spec.messages, ballot).length === 0;
}

/** Visits all states of the specification in which no acceptor answers a message twice. */
function exploreFuture(frames: Frames): Future {
  if (futures.has(frames)) return futures.get(frames)!;
  const future = { proposed: new Set<string>(), chosen: new Set<string>(), canDisagree: false };
  const over = [0, 1, 2].filter((ballot) => isOver(frames, ballot));
  // A prepare that is never delivered changes nothing, so all can be sent at once.
  const start = [0, 1, 2].reduce(
    (spec, ballot) => applyAction(spec, { type: '1a', ballot }),
    getSpec(frames),
  );
  const states = new Map([[getStateKey(start), start]]);
  for (const state of states.values()) {
    const chosen = listChosen(state);
    for (const { ballot, value } of chosen) future.chosen.add(`${ballot} ${value}`);
    future.canDisagree ||= chosen.some(({ value }) => value !== chosen[0]!.value);
    for (const action of listEnabledActions(state)) {
      if (action.type === '1a' || ('ballot' in action && over.includes(action.ballot))) continue;
      if (action.type === '2a') future.proposed.add(`${action.ballot} ${action.value}`);
      if (!isRepeated(state, action)) {
        const next = applyAction(state, action);
        states.set(getStateKey(next), next);
      }
    }
  }
  for (const sent of start.messages)
    if (sent.type === '2a') future.proposed.add(`${sent.ballot} ${sent.value}`);
  futures.set(frames, future);
  return future;
}

function isRepeated({ messages }: SpecState, action: SpecAction): boolean {
  if (action.type === '1b')
    return listPromises(messages, action.ballot).some(
      ({ acceptor }) => acceptor === action.acceptor,
    );
  return (
    action.type === '2b' &&
    listVotes(messages, action.ballot).some(
      ({ acceptor, value }) => acceptor === action.acceptor && value === action.value,
    )
  );
}

/** Tests whether a ballot of five acceptors can choose green, if all that can still promise it do. */
function canChooseGreen(spec: SpecState, ballot: number): boolean {
  if (findChoosingQuorums(spec, ballot)[0] === null) return false;
  const promised = spec.maxBal.reduce(
    (now, maxBal, acceptor) =>
      maxBal < ballot ? applyAction(now, { type: '1b', ballot, acceptor }) : now,
    spec,
  );
  const proposals = [
    ...listProposals(spec.messages, ballot),
    ...listAllowedProposals(promised, ballot),
  ];
  return proposals.some(({ value }) => value === 0);
}

const hasAccepted = (frames: Frames, members: string, value: string, ballot: number): boolean =>
  listNumbers(members).every((member) =>
    listVotes(getSpec(frames).messages, ballot).some(
      (vote) => vote.acceptor === member && vote.value === toValue(value),
    ),
  );

const ADOPTION: Claim = [
  /^(R\d and R\d) accepted (\w+) before they promised a higher.*every later proposer must adopt \2/,
  (frames, [, members, value]) => {
    const ballot = [0, 1].find((each) => hasAccepted(frames, members!, value!, each))!;
    const later = [1, 2].filter((each) => each > ballot);
    const promises = later.flatMap((each) => listPromises(getSpec(frames).messages, each));
    return (
      later.length > 0 &&
      later.every(
        (each) => !exploreFuture(frames).proposed.has(`${each} ${1 - toValue(value!)}`),
      ) &&
      promises.every(
        (each) => !members!.includes(`R${each.acceptor}`) || each.votedBallot >= ballot,
      )
    );
  },
];
const NO_BALLOT: Claim = [
  /(Green|Blue) has no ballot left/,
  (frames, [, value]) =>
    [0, 1, 2].every((ballot) => !exploreFuture(frames).chosen.has(`${ballot} ${toValue(value!)}`)),
];
const TAKEN: Claim = [
  new RegExp(`${BALLOTS} proposed (green|blue)`),
  (frames, [, ballots, value]) =>
    listNumbers(ballots!).every(
      (ballot) => listProposals(getSpec(frames).messages, ballot)[0]!.value === toValue(value!),
    ),
];
const BLOCKED: Claim = [
  new RegExp(`too many acceptors have left ${BALLOTS}`),
  (frames, { 1: ballots, input }) =>
    listNumbers(ballots!).every(
      (ballot) =>
        getSpec(frames).maxBal.filter((each) => each > ballot).length >= 2 &&
        !exploreFuture(frames).chosen.has(`${ballot} ${input.startsWith('Blue') ? 1 : 0}`),
    ),
];
const FORCED: Claim = [
  new RegExp(`${BALLOTS} must adopt (green|blue)`),
  (frames, [, ballots, value]) =>
    listNumbers(ballots!).every(
      (ballot) => !exploreFuture(frames).proposed.has(`${ballot} ${1 - toValue(value!)}`),
    ),
];
const ONE_BALLOT: Claim = [
  /only ballot (\d) is left/,
  (frames, [, ballot]) => [...exploreFuture(frames).chosen].every((each) => each[0] === ballot),
];
const LATE_CRASH: Claim = [
  /^(R.*) still stored (\w+) when the last ballot asked/,
  (frames, [, members, value]) =>
    listNumbers(members!).every((member) =>
      listPromises(getSpec(frames).messages, 2).some(
        (promise) => promise.acceptor === member && promise.votedValue === toValue(value!),
      ),
    ),
];

const ALL_CLAIMS = [ADOPTION, NO_BALLOT, TAKEN, BLOCKED, FORCED, ONE_BALLOT];

const isOnBoard = ({ type }: GameAction): boolean => type !== 'deliver';
const SHARED = { games: scaleRunsToTenth(200), maxMoves: 24, isPicked: isOnBoard };

describe('each sentence on a failure holds in all continuations of random games', () => {
  test.each([
    ['nobody-asks', true, [NO_BALLOT, TAKEN, BLOCKED, ONE_BALLOT]],
    ['broken-promises', true, [ADOPTION, NO_BALLOT, TAKEN, BLOCKED, FORCED, ONE_BALLOT]],
    ['votes-ignored', false, [NO_BALLOT, TAKEN, BLOCKED, ONE_BALLOT]],
    ['any-vote-copied', false, [ADOPTION, NO_BALLOT, ONE_BALLOT]],
    ['all-rules', false, [ADOPTION, NO_BALLOT, TAKEN, BLOCKED, FORCED, ONE_BALLOT]],
  ] as const)('%s', (id, isComplete, claims) =>
    checkFailures(getGame(id), claims, {
      ...SHARED,
      rare: ALL_CLAIMS,
      isComplete,
      ...(!isComplete && { isLost: () => true }),
    }),
  );

  test('forgetful-member', async () => {
    const game = getGame('forgetful-member');
    const solve = await game.loadSolver();
    await checkFailures(game, [LATE_CRASH, NO_BALLOT], {
      ...SHARED,
      rare: ALL_CLAIMS,
      isComplete: true,
      // Until the last ballot has its promises, crashes can free it, and a search is slow.
      isLost: (frames) =>
        listPromises(getSpec(frames).messages, 2).length > 1 &&
        listProposals(getSpec(frames).messages, 0).length > 0 &&
        runToEnd(solve(frames.at(-1)!.state)) === null,
    });
  });

  // Random players nearly always propose both values in one ballot, and win.
  test('two-proposals', () =>
    checkFailures(getGame('two-proposals'), [NO_BALLOT, BLOCKED], {
      ...SHARED,
      rare: ALL_CLAIMS,
      isLost: () => true,
      isPicked: (move: GameAction) =>
        isOnBoard(move) && !(move.type === 'propose' && move.value === 1),
    }));

  test.each(['saboteur', 'saboteur-2', 'saboteur-3', 'saboteur-4'])('%s', (id) => {
    const ABANDONED: Claim = [
      new RegExp(`${BALLOTS} ended without a proposal`),
      (frames, [, ballots]) =>
        listNumbers(ballots!).every(
          (ballot) =>
            listProposals(getSpec(frames).messages, ballot).length === 0 &&
            frames.at(-1)!.state.activeBallot !== ballot,
        ),
    ];
    return checkFailures(getGame(id), [ABANDONED, NO_BALLOT, ONE_BALLOT], {
      ...SHARED,
      rare: ALL_CLAIMS,
      isLost: () => true,
      isPicked: ({ type }: { type: string }) => type !== 'copy' && type !== 'lose',
    });
  });

  test('two-reports', () => {
    const listReported = (frames: Frames): readonly number[] => {
      const proposal = frames.findIndex(({ action }) => action?.type === 'propose');
      const { messages } = getSpec(proposal < 0 ? frames : frames.slice(0, proposal));
      return listPromises(messages, 2).map(({ votedValue }) => votedValue);
    };
    const isBlueProposed = (frames: Frames): boolean =>
      listProposals(getSpec(frames).messages, 2)[0]?.value === 1;
    return checkFailures(
      getGame('two-reports'),
      [
        [
          /although R0’s report/,
          (frames) => isBlueProposed(frames) && listReported(frames).includes(0),
        ],
        [/^No promise on/, (frames) => isBlueProposed(frames) && !listReported(frames).includes(0)],
        [
          /replaced it with blue/,
          (frames) =>
            hasAccepted(frames, 'R0', 'blue', 1) && !exploreFuture(frames).proposed.has('2 0'),
        ],
      ],
      { ...SHARED, isComplete: true },
    );
  });

  test('split-the-vote', () =>
    checkFailures(
      getGame('split-the-vote'),
      [
        [
          /^(R.*) are a majority for (\w+)/,
          (frames, [, members, value]) =>
            listNumbers(members!).filter((at) => frames.at(-1)!.state.votes[at] === toValue(value!))
              .length >= 3,
        ],
      ],
      { ...SHARED, isComplete: true },
    ));

  test('green-is-chosen', () =>
    checkFailures(
      getGame('green-is-chosen'),
      [
        [
          /^(R\d, R\d and R\d) accepted (blue|red) in ballot (\d)/,
          (frames, [, members, value, ballot]) =>
            hasAccepted(frames, members!, value!, Number(ballot)),
        ],
        [
          /^Green has no ballot left/,
          (frames) => ![0, 1, 2, 3, 4, 5].some((ballot) => canChooseGreen(getSpec(frames), ballot)),
        ],
      ],
      { games: 6, maxMoves: 90, isLost: () => false },
    ));

  test('three-blocked-ballots', () =>
    checkFailures(
      getGame('three-blocked-ballots'),
      [
        [
          /^(R\d and R\d) accepted (\w+) before the prepare/,
          (frames, [, members, value]) =>
            getSpec(frames).messages.some(({ ballot }) =>
              hasAccepted(frames, members!, value!, ballot),
            ),
        ],
        [
          /0 to 6, (\w+) were overtaken/,
          (frames, [, count]) => {
            const { messages, maxBal } = getSpec(frames);
            const overtaken = [0, 1, 2, 3, 4, 5, 6].filter(
              (ballot) =>
                listPromises(messages, ballot).length +
                  maxBal.filter((each) => each < ballot).length <
                2,
            );
            return ['five', 'six', 'seven'][overtaken.length - 5] === count;
          },
        ],
      ],
      { ...SHARED, isComplete: true },
    ));

  test.each(challenges.filter(({ figure }) => figure === 'Leader'))('$id', (game) =>
    checkFailures(
      game,
      [
        [
          /highest report, from ballot (\d), is not (\w+)/,
          (frames, [, ballot, value]) =>
            listConsistentHistories(frames.at(-1)!.state.position)
              .map((votes) => findChosenValue(MODEL, votes))
              .some(
                (chosen) => chosen?.ballot === Number(ballot) && chosen.value !== toValue(value!),
              ),
        ],
      ],
      { games: 6, maxMoves: 2 },
    ),
  );
});

const GREEN_FIRST = 'ask 0; promise 0: R0 R1; propose 0 green; vote 0: R0 R1';
const adopt = (ballot: number): string =>
  `ask ${ballot}; promise ${ballot}: R0 R1; propose ${ballot} green`;

test.each([
  ['nobody-asks', 'propose 0 green; propose 1 green; propose 2 green', /Blue has no ballot/],
  ['nobody-asks', 'propose 0 green; propose 2 blue; vote 2: R0 R1', /only ballot 2/],
  ['two-proposals', `${GREEN_FIRST}; ask 1; promise 1: R0 R1 R2`, /must adopt green/],
  ['votes-ignored', `${GREEN_FIRST}; ${adopt(1)}; ${adopt(2)}`, /Blue has no ballot/],
  ['broken-promises', GREEN_FIRST, /R0 and R1 accepted green.*must adopt green/],
  ['any-vote-copied', GREEN_FIRST, /R0 and R1 accepted green.*must adopt green/],
  ['all-rules', GREEN_FIRST, /R0 and R1 accepted green.*must adopt green/],
  [
    'forgetful-member',
    `${GREEN_FIRST}; ${adopt(1)}; ask 2; promise 2: R0 R1`,
    /R0 and R1 still stored green/,
  ],
  ['two-reports', 'promise 2: R1 R2; propose 2 blue', /No promise.*reported green/],
  ['three-blocked-ballots', GREEN_FIRST, /R0 and R1 accepted green/],
])('the usual attempt at %s has its sentence', async (id, script, sentence) => {
  expect(await explainMoves(getGame(id), parseScript(script.replaceAll(';', '\n')))).toMatch(
    sentence,
  );
});

test.each([
  ['saboteur', [0], /R0 and R1 accepted green.*must adopt green/],
  ['saboteur-2', [0, 1], /ballots 0 and 1 ended without a proposal/],
  ['saboteur-3', [0], /R0 and R1 accepted green.*must adopt green/],
  ['saboteur-4', [0], /R0 and R1 accepted green.*must adopt green/],
])('the usual attempt at %s has its sentence', async (id, paused, sentence) => {
  const deliveries = ['promise', 'vote'].flatMap((kind) =>
    [0, 1].map((to) => ({ type: 'deliver', kind, ballot: 0, to })),
  );
  const pauses = paused.map((member) => ({ type: 'silence', member }));
  const moves = paused.length > 1 ? pauses : [...deliveries, ...pauses];
  expect(await explainMoves(getGame(id), moves)).toMatch(sentence);
});

test('after a crash, a position counts as winnable only with the cards that are left', async () => {
  const game = getGame('forgetful-member');
  const solve = await game.loadSolver();
  const verdicts = new Set<boolean>();
  for (let seed = 0; seed < SHARED.games; seed += 1) {
    for (const frames of playRandomly(game, seed, 22, isOnBoard).slice(17)) {
      const solution = runToEnd(solve(frames.at(-1)!.state));
      verdicts.add(solution !== null);
      if (solution === null) expect(exploreFuture(frames).canDisagree).toBe(false);
      else {
        const actions = [...frames.slice(1).map(({ action }) => action), ...solution];
        const played = playMoves(
          game,
          actions.filter(({ type }) => type !== 'restart'),
        );
        expect(game.isWon(played.at(-1)!.state)).toBe(true);
      }
    }
  }
  expect(verdicts.size).toBe(2);
});
