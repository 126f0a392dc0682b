import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { DUELS } from './duels.ts';
import { gameEngine } from './engine/game/engine.ts';
import { valueName } from './engine/game/names.ts';
import type { GameEvent } from './engine/game/types.ts';
import { on, played, twoWinners } from './played.ts';

const THREE = { acceptors: 3, values: 2, ballots: 2 } as const;
const DUEL = { acceptors: 3, values: 2, ballots: 8 } as const;
/** The board of the duels in d334b5a. */
const LONG_DUEL = { ...DUEL, ballots: 12 } as const;

const amnesia = defineScenario(gameEngine, {
  ...played({
    board: { ...THREE, broken: 'amnesia' },
    moves: `
      ask 0
      promise 0: R0 R1
      propose 0 green
      vote 0: R0 R1
      crash R1
      restart R1 lost
      ask 1
      promise 1: R1 R2
      propose 1 blue
      vote 1: R1 R2
    `,
  }),
  id: 'amnesia',
  expectedViolations: ['agreement'],
  title: 'A crash that forgets',
  summary: 'Green has won; R1 comes back without its memory, and blue wins too.',
  labels: {
    decided: on('decide', { ballot: 0 }),
    forgot: on('restart'),
    'two-winners': twoWinners,
  },
  figures: ['Board', 'Checker'],
  poster: 'two-winners',
});

/** Where the checker puts what it finds: a fair game, and any board in its place. */
export const anyBoard = defineScenario(gameEngine, {
  ...played({
    board: THREE,
    moves: `
      ask 0
      promise 0: R0 R1
      propose 0 green
      vote 0: R0
      ask 1
      promise 1: R1 R2
      propose 1 blue
      vote 1: R1 R2
    `,
  }),
  id: 'any-board',
  title: 'Model checking a small board',
  summary: 'Three members, two colours, two ballots: small enough to check every position.',
  labels: { decided: on('decide'), end: on('vote', { ballot: 1, member: 2 }) },
  figures: ['Checker', 'Board'],
  poster: 'end',
});

const THREE_COLUMNS = `
  ask 0
  promise 0: R0 R1
  propose 0 green
  vote 0: R0
  ask 1
  promise 1: R1 R2
  propose 1 blue
  vote 1: R1 R2
  ask 2
  promise 2: R0 R1
`;

const threeColumns = defineScenario(gameEngine, {
  ...played({
    board: { acceptors: 3, values: 2, ballots: 3 },
    moves: `${THREE_COLUMNS}
      propose 2 blue
      vote 2: R0 R1
    `,
  }),
  id: 'three-columns',
  title: 'Three ballots, the latest vote copied',
  summary: 'Two votes are reported, from different ballots, and only the higher one may be copied.',
  labels: {
    'blue-won': on('decide', { ballot: 1 }),
    'two-reports': on('promise', { ballot: 2, member: 1 }),
    copied: on('propose', { ballot: 2 }),
    end: on('decide', { ballot: 2 }),
  },
  questions: {
    copy: {
      text: 'R0 reports green from ballot 0, R1 reports blue from ballot 1. What may R2 propose?',
      at: 'two-reports',
      reveal: 'copied',
      choices: () => ['Green: it was voted for first', 'Blue', 'Either: one vote each'],
      answer: ({ events }) =>
        (events as readonly GameEvent[]).some(
          (e) => e.kind === 'propose' && valueName(e.value) === 'blue',
        )
          ? 'Blue'
          : 'Green: it was voted for first',
    },
  },
  figures: ['Checker', 'Board'],
  poster: 'two-reports',
});

const anyVote = defineScenario(gameEngine, {
  ...played({
    board: { acceptors: 3, values: 2, ballots: 3, broken: 'copy-any' },
    moves: `${THREE_COLUMNS}
      propose 2 green
      vote 2: R0 R1
    `,
  }),
  id: 'any-vote',
  expectedViolations: ['agreement'],
  title: 'Three ballots, any vote copied',
  summary: 'The same reports, the lower vote copied: after 17 moves two colours have won.',
  labels: {
    'two-reports': on('promise', { ballot: 2, member: 1 }),
    'wrong-copy': on('propose', { ballot: 2 }),
    'two-winners': twoWinners,
  },
  figures: ['Board', 'Checker'],
  isVariant: true,
  poster: 'two-winners',
});

const flexible = defineScenario(gameEngine, {
  ...played({
    board: { ...THREE, quorum1: 3, quorum2: 1 },
    moves: `
      ask 0
      promise 0: R0 R1 R2
      propose 0 green
      vote 0: R0
      ask 1
      promise 1: R1 R2 R0
      propose 1 green
      vote 1: R1
    `,
  }),
  id: 'flexible-quorums',
  title: 'Quorums: promises of all three, one vote',
  summary: 'One vote decides, because no leader may propose without hearing every member.',
  labels: {
    decided: on('decide', { ballot: 0 }),
    heard: on('promise', { ballot: 1, member: 0 }),
    again: on('decide', { ballot: 1 }),
  },
  figures: ['Checker', 'Board'],
  poster: 'heard',
});

const oneAndThree = defineScenario(gameEngine, {
  ...played({
    board: { ...THREE, quorum1: 1, quorum2: 3 },
    moves: `
      ask 0
      promise 0: R0
      propose 0 green
      vote 0: R0 R1
      ask 1
      promise 1: R1
      propose 1 green
      vote 1: R1 R2 R0
    `,
  }),
  id: 'one-promise',
  title: 'Quorums: one promise, votes of all three',
  summary: 'A leader needs only its own promise, and a decision needs every member.',
  labels: {
    own: on('promise', { ballot: 1 }),
    decided: on('decide'),
  },
  figures: ['Checker', 'Board'],
  isVariant: true,
  poster: 'decided',
});

const apartQuorums = defineScenario(gameEngine, {
  ...played({
    board: { ...THREE, quorum1: 1, quorum2: 2 },
    moves: `
      ask 0
      promise 0: R0
      propose 0 green
      vote 0: R0 R1
      ask 1
      promise 1: R2
      propose 1 blue
      vote 1: R2 R1
    `,
  }),
  id: 'quorums-apart',
  expectedViolations: ['agreement'],
  title: 'Quorums that need not meet: one promise, two votes',
  summary: 'R2 alone promises, and knows nothing of the two votes that have decided.',
  labels: {
    decided: on('decide', { ballot: 0 }),
    unheard: on('promise', { ballot: 1 }),
    'two-winners': twoWinners,
  },
  figures: ['Checker', 'Board'],
  poster: 'two-winners',
});

const duelling = {
  title: 'Duelling leaders, neither waits',
  summary: 'Each overtakes the other before its votes arrive, and nothing is ever decided.',
  figures: ['Board'],
  poster: 'end',
};
const duellingLabels = {
  overtaken: on('vote', { ballot: 0, member: 0 }),
  'one-vote-each': on('vote', { ballot: 3 }),
};
const longDuel = defineScenario(gameEngine, {
  ...duelling,
  ...played({ board: LONG_DUEL, leaders: 2, moves: DUELS.neverWait(LONG_DUEL.ballots) }),
  id: 'long-duel',
  title: `${duelling.title}, with ${LONG_DUEL.ballots} ballots`,
  labels: { ...duellingLabels, end: on('promise', { ballot: 11, member: 1 }) },
  isVariant: true,
});
const duel = defineScenario(gameEngine, {
  ...duelling,
  ...played({ board: DUEL, leaders: 2, moves: DUELS.neverWait(DUEL.ballots) }),
  id: 'duel',
  labels: { ...duellingLabels, end: on('promise', { ballot: 7, member: 1 }) },
  former: { scenario: longDuel },
});

const backingOff = {
  title: 'Duelling leaders who wait at random',
  summary:
    'An overtaken leader waits a random while, longer each time, and one of them gets through.',
  labels: {
    overtaken: on('vote', { ballot: 0, member: 0 }),
    decided: on('decide'),
  },
  figures: ['Board'],
  isVariant: true,
  poster: 'decided',
};
const longBackoff = defineScenario(gameEngine, {
  ...backingOff,
  ...played({ board: LONG_DUEL, leaders: 2, moves: DUELS.waitAtRandom }),
  id: 'long-duel-backoff',
  title: `${backingOff.title}, with ${LONG_DUEL.ballots} ballots`,
});
const backoff = defineScenario(gameEngine, {
  ...backingOff,
  ...played({ board: DUEL, leaders: 2, moves: DUELS.waitAtRandom }),
  id: 'duel-backoff',
  former: { scenario: longBackoff },
});

/** Games of three members: small enough to look at every position. */
export const smallScenarios: readonly AnyScenario[] = [
  threeColumns,
  anyVote,
  anyBoard,
  flexible,
  oneAndThree,
  apartQuorums,
  amnesia,
  duel,
  backoff,
  longDuel,
  longBackoff,
];
