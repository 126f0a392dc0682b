import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { gameEngine } from '../engine/game/engine.ts';
import { DUELS } from './duels.ts';
import { createScriptedGame, isSecondValueChosen, matchEvent } from './scripted-game.ts';

const THREE_ACCEPTORS = { acceptors: 3, values: 2, ballots: 2 } as const;
const DUEL = { acceptors: 3, values: 2, ballots: 8 } as const;
/** The board of the duels in d334b5a. */
const LONG_DUEL = { ...DUEL, ballots: 12 } as const;

const amnesia = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: { ...THREE_ACCEPTORS, broken: 'amnesia' },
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
    decided: matchEvent('decide', { ballot: 0 }),
    forgot: matchEvent('restart'),
    'two-winners': isSecondValueChosen,
  },
  figures: ['Board', 'Checker'],
  poster: 'two-winners',
});

/** Scenario that hosts counterexamples and pasted games: a `set-up` action replaces its model. */
export const checkerScenario = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: THREE_ACCEPTORS,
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
  labels: { decided: matchEvent('decide'), end: matchEvent('vote', { ballot: 1, member: 2 }) },
  figures: ['Checker', 'Board'],
  poster: 'end',
});

const TWO_REPORTS_SCRIPT = `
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

const threeBallots = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: { acceptors: 3, values: 2, ballots: 3 },
    moves: `${TWO_REPORTS_SCRIPT}
      propose 2 blue
      vote 2: R0 R1
    `,
  }),
  id: 'three-columns',
  title: 'Three ballots, the latest vote copied',
  summary: 'Two votes are reported, from different ballots, and only the higher one may be copied.',
  phases: { 'ballot 0': 0, 'ballot 1': 6, 'ballot 2': 12 },
  labels: {
    'blue-won': matchEvent('decide', { ballot: 1 }),
    'two-reports': matchEvent('promise', { ballot: 2, member: 1 }),
    copied: matchEvent('propose', { ballot: 2 }),
    end: matchEvent('decide', { ballot: 2 }),
  },
  figures: ['Checker', 'Board'],
  poster: 'two-reports',
});

const anyVote = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: { acceptors: 3, values: 2, ballots: 3, broken: 'copy-any' },
    moves: `${TWO_REPORTS_SCRIPT}
      propose 2 green
      vote 2: R0 R1
    `,
  }),
  id: 'any-vote',
  expectedViolations: ['agreement'],
  title: 'Three ballots, any vote copied',
  summary: 'The same reports, the lower vote copied: after 17 moves two colours have won.',
  labels: {
    'two-reports': matchEvent('promise', { ballot: 2, member: 1 }),
    'wrong-copy': matchEvent('propose', { ballot: 2 }),
    'two-winners': isSecondValueChosen,
  },
  figures: ['Board', 'Checker'],
  isVariant: true,
  poster: 'two-winners',
});

const flexible = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: { ...THREE_ACCEPTORS, quorum1: 3, quorum2: 1 },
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
    decided: matchEvent('decide', { ballot: 0 }),
    heard: matchEvent('promise', { ballot: 1, member: 0 }),
    again: matchEvent('decide', { ballot: 1 }),
  },
  figures: ['Checker', 'Board'],
  poster: 'heard',
});

const singlePromise = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: { ...THREE_ACCEPTORS, quorum1: 1, quorum2: 3 },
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
    own: matchEvent('promise', { ballot: 1 }),
    decided: matchEvent('decide'),
  },
  figures: ['Checker', 'Board'],
  isVariant: true,
  poster: 'decided',
});

const disjointQuorums = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: { ...THREE_ACCEPTORS, quorum1: 1, quorum2: 2 },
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
    decided: matchEvent('decide', { ballot: 0 }),
    unheard: matchEvent('promise', { ballot: 1 }),
    'two-winners': isSecondValueChosen,
  },
  figures: ['Checker', 'Board'],
  poster: 'two-winners',
});

const duelMetadata = {
  title: 'Duelling leaders, neither waits',
  summary: 'Each overtakes the other before its votes arrive, and nothing is ever decided.',
  figures: ['Board'],
  poster: 'end',
};
const duellingLabels = {
  overtaken: matchEvent('vote', { ballot: 0, member: 0 }),
  'one-vote-each': matchEvent('vote', { ballot: 3 }),
};
const longDuel = defineScenario(gameEngine, {
  ...duelMetadata,
  ...createScriptedGame({
    board: LONG_DUEL,
    leaders: 2,
    moves: DUELS.withoutBackoff(LONG_DUEL.ballots),
  }),
  id: 'long-duel',
  title: `${duelMetadata.title}, with ${LONG_DUEL.ballots} ballots`,
  labels: { ...duellingLabels, end: matchEvent('promise', { ballot: 11, member: 1 }) },
  isVariant: true,
});
const duel = defineScenario(gameEngine, {
  ...duelMetadata,
  ...createScriptedGame({ board: DUEL, leaders: 2, moves: DUELS.withoutBackoff(DUEL.ballots) }),
  id: 'duel',
  phases: { 'ballot 0': 0, livelock: 'overtaken' },
  labels: { ...duellingLabels, end: matchEvent('promise', { ballot: 7, member: 1 }) },
  former: { scenario: longDuel },
});

const backoffMetadata = {
  title: 'Duelling leaders who wait at random',
  summary:
    'An overtaken leader waits a random while, longer each time, and one of them gets through.',
  labels: {
    overtaken: matchEvent('vote', { ballot: 0, member: 0 }),
    decided: matchEvent('decide'),
  },
  figures: ['Board'],
  isVariant: true,
  poster: 'decided',
};
const longBackoff = defineScenario(gameEngine, {
  ...backoffMetadata,
  ...createScriptedGame({ board: LONG_DUEL, leaders: 2, moves: DUELS.withBackoff }),
  id: 'long-duel-backoff',
  title: `${backoffMetadata.title}, with ${LONG_DUEL.ballots} ballots`,
});
const backoff = defineScenario(gameEngine, {
  ...backoffMetadata,
  ...createScriptedGame({ board: DUEL, leaders: 2, moves: DUELS.withBackoff }),
  id: 'duel-backoff',
  former: { scenario: longBackoff },
});

/** Scenarios with three members, small enough for an exhaustive search. */
export const smallScenarios: readonly AnyScenario[] = [
  threeBallots,
  anyVote,
  checkerScenario,
  flexible,
  singlePromise,
  disjointQuorums,
  amnesia,
  duel,
  backoff,
  longDuel,
  longBackoff,
];
