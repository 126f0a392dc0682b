import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { gameEngine } from '../engine/game/engine.ts';
import { createScriptedGame, isSecondValueChosen, matchEvent } from './scripted-game.ts';

const FIVE_ACCEPTORS = { acceptors: 5, values: 3, ballots: 6 } as const;

const threeRivals = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: FIVE_ACCEPTORS,
    moves: `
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
      propose 3 blue
      vote 3: R3 R0 R2
    `,
  }),
  id: 'three-rivals',
  title: 'Three rival ballots',
  summary:
    'Green and blue both have votes when R3 must choose, and its reports leave it one colour.',
  phases: { 'ballot 1': 0, 'ballot 2': 8, 'ballot 3': 'asked-3' },
  labels: {
    'green-voted': matchEvent('vote', { ballot: 1, member: 3 }),
    'blue-voted': matchEvent('vote', { ballot: 2 }),
    'asked-3': matchEvent('ask', { ballot: 3 }),
    'own-promise': matchEvent('promise', { ballot: 3, member: 3 }),
    quorum: matchEvent('promise', { ballot: 3, member: 2 }),
    proposed: matchEvent('propose', { ballot: 3 }),
    decided: matchEvent('decide'),
  },
  figures: ['Board', 'Fog', 'PlainBoard'],
  poster: 'quorum',
});

const clean = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: FIVE_ACCEPTORS,
    moves: `
      ask 0
      promise 0: R0 R1 R2
      propose 0 green
      vote 0: R0 R2 R1 R4
    `,
  }),
  id: 'clean',
  title: 'A clean run',
  summary: 'One leader asks, hears a majority, proposes, and three votes decide.',
  labels: {
    asked: matchEvent('ask'),
    promised: matchEvent('promise', { member: 2 }),
    proposed: matchEvent('propose'),
    decided: matchEvent('decide'),
    'late-vote': matchEvent('vote', { member: 4 }),
  },
  figures: ['Board', 'Fog'],
  isVariant: true,
  poster: 'decided',
});

const singleBallot = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: { acceptors: 5, values: 3, ballots: 1, broken: 'skip-phase-1' },
    moves: `
      propose 0 red
      vote 0: R0 R1 R3
    `,
  }),
  id: 'one-leader',
  title: 'One ballot, one leader',
  summary: 'The leader picks a colour and the others follow, so the vote cannot split.',
  phases: { propose: 0, vote: 1 },
  labels: { picked: matchEvent('vote', { member: 0 }), decided: matchEvent('decide') },
  next: { buttonLabel: 'Silence the leader', scenario: 'leader-dead', from: 0 },
  figures: ['Board', 'PlainBoard'],
  isVariant: true,
  poster: 'decided',
});

const oneLeader = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: { acceptors: 5, values: 3, ballots: 1, broken: 'skip-phase-1' },
    moves: `
      crash R0
    `,
  }),
  id: 'leader-dead',
  title: 'One ballot, and its leader is gone',
  summary: 'A single leader cannot split the vote, but nobody can vote without it.',
  labels: { gone: matchEvent('crash') },
  figures: ['Board', 'PlainBoard'],
  isVariant: true,
  poster: 'gone',
});

const uncoordinatedBallots = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: { acceptors: 5, values: 3, ballots: 6, broken: 'skip-phase-1' },
    moves: `
      propose 1 green
      vote 1: R1 R3
      propose 2 blue
      vote 2: R2
      propose 3 red
      vote 3: R3 R2 R0
      propose 5 blue
      vote 5: R0 R1 R2
    `,
  }),
  id: 'many-columns',
  expectedViolations: ['agreement'],
  title: 'Many ballots, and no care',
  summary: 'Each column has a leader of its own who picks freely, and two colours win.',
  phases: { 'ballot 1': 1, 'ballot 2': 4, 'ballot 3': 6, 'ballot 5': 10 },
  labels: {
    'red-wins': matchEvent('decide', { value: 2 }),
    'two-winners': isSecondValueChosen,
  },
  figures: ['Board', 'PlainBoard'],
  poster: 'two-winners',
});

const closedBallot = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: FIVE_ACCEPTORS,
    moves: `
      ask 0
      promise 0: R0 R1 R2
      propose 0 red
      vote 0: R0 R1
      ask 1
      promise 1: R2 R3 R4
      propose 1 blue
      vote 1: R2 R4 R3
    `,
  }),
  id: 'kill-red',
  title: 'Promises close a ballot',
  summary: 'Red lacks one vote. Three promises close its column, and it can never win.',
  phases: { 'ballot 0': 0, 'prepare(1)': 8, 'accept(1)': 12 },
  labels: {
    'red-close': matchEvent('vote', { ballot: 0, member: 1 }),
    'one-cross': matchEvent('promise', { ballot: 1, member: 2 }),
    'red-dead': matchEvent('promise', { ballot: 1, member: 4 }),
    decided: matchEvent('decide'),
  },
  figures: ['Board', 'PlainBoard'],
  poster: 'red-dead',
});

const deadLeader = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: FIVE_ACCEPTORS,
    moves: `
      ask 0
      promise 0: R0 R1 R2
      propose 0 red
      vote 0: R0
      crash R0
      ask 1
      promise 1: R1 R3 R2
      propose 1 blue
      vote 1: R1 R2 R3
      restart R0
    `,
  }),
  id: 'dead-leader',
  title: 'A dead leader, and the next ballot',
  summary: 'R0 falls silent with one vote cast. R1 takes the next ballot and finishes without it.',
  labels: {
    gone: matchEvent('crash'),
    free: matchEvent('promise', { ballot: 1, member: 2 }),
    decided: matchEvent('decide'),
    back: matchEvent('restart'),
  },
  figures: ['Board', 'Fog'],
  poster: 'free',
});

const LOST_PROPOSAL_SCRIPT = `
  ask 0
  promise 0: R0 R1 R2
  propose 0 green
  vote 0: R0
  drop 2a 0: R1 R2 R3 R4
  ask 1
`;

const lostAccept = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: FIVE_ACCEPTORS,
    moves: `${LOST_PROPOSAL_SCRIPT}
      promise 1: R1 R2 R3
      propose 1 blue
      vote 1: R1 R2 R3
    `,
  }),
  id: 'lost-accept',
  title: 'One vote, unheard',
  summary: 'Green has one vote, and the next leader’s quorum does not include it: blue wins.',
  labels: {
    'one-vote': matchEvent('vote', { ballot: 0 }),
    'asked-again': matchEvent('ask', { ballot: 1 }),
    unheard: matchEvent('promise', { ballot: 1, member: 3 }),
    decided: matchEvent('decide'),
  },
  figures: ['Board', 'Fog'],
  isVariant: true,
  poster: 'unheard',
});

const lostAcceptReported = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: FIVE_ACCEPTORS,
    moves: `${LOST_PROPOSAL_SCRIPT}
      promise 1: R1 R2 R0
      propose 1 green
      vote 1: R1 R2 R0
    `,
  }),
  id: 'lost-accept-heard',
  title: 'One vote, heard',
  summary: 'The same vote, and it is in the next leader’s quorum: green must be carried on.',
  labels: {
    'asked-again': matchEvent('ask', { ballot: 1 }),
    heard: matchEvent('promise', { ballot: 1, member: 0 }),
    decided: matchEvent('decide'),
  },
  figures: ['Board'],
  isVariant: true,
  poster: 'heard',
});

const stableDecision = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: FIVE_ACCEPTORS,
    moves: `
      ask 0
      promise 0: R0 R1 R2
      propose 0 green
      vote 0: R0 R1 R2
      ask 1
      promise 1: R4 R3 R2
      propose 1 green
      vote 1: R4 R3
      ask 3
      promise 3: R3 R4 R0
      propose 3 green
      vote 3: R3 R4 R0
    `,
  }),
  id: 'locked',
  title: 'Try to change a decision',
  summary: 'Green has won. Every quorum that a later leader can ask has one of its voters in it.',
  labels: {
    decided: matchEvent('decide'),
    found: matchEvent('promise', { ballot: 1, member: 2 }),
    again: matchEvent('decide', { ballot: 3 }),
  },
  figures: ['Board'],
  poster: 'found',
});

const staleLeader = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: FIVE_ACCEPTORS,
    moves: `
      ask 1
      promise 1: R1 R3 R4
      propose 1 green
      vote 1: R1 R3
      ask 2
      promise 2: R2 R4 R0
      propose 2 blue
      vote 2: R2
      ask 3
      promise 3: R0 R3 R2
      ask 5
      promise 5: R0 R2 R4
      propose 5 blue
      vote 5: R0
      propose 3 blue
      vote 3: R3 R1
    `,
  }),
  id: 'stale-leader',
  title: 'A leader whose time is over',
  summary: 'R3 may still propose, on promises it was given; its column can no longer win.',
  labels: {
    'as-drawn': matchEvent('vote', { ballot: 5 }),
    stale: matchEvent('propose', { ballot: 3 }),
    'two-votes': matchEvent('vote', { ballot: 3, member: 1 }),
  },
  figures: ['Board'],
  poster: 'as-drawn',
});

const byMessage = defineScenario(gameEngine, {
  ...createScriptedGame({
    board: { acceptors: 5, values: 3, ballots: 3 },
    replies: 'posted',
    moves: `
      ask 0
      deliver 1a 0: R0 R1 R2
      deliver 1b 0: R0 R2
      duplicate 1a 0: R1
      deliver 1b 0: R1
      propose 0 green
      deliver 2a 0: R0 R1
      hold 2a 0: R3
      drop 2a 0: R4
      deliver 2b 0: R0
      deliver 2a 0: R2
      ask 1
      deliver 1a 1: R3 R1
      deliver 1a 0: R1
      deliver 2b 0: R1
      deliver 2b 0: R2
      release 2a 0: R3
      deliver 2a 0: R3
    `,
  }),
  id: 'by-letter',
  title: 'Three rival ballots, message by message',
  summary:
    'Every message travels by itself: lost, held, copied, late. Nobody sees the whole board.',
  phases: { prepare: 0, accept: 9, 'ballot 1': 16 },
  labels: {
    asked: matchEvent('ask', { ballot: 0 }),
    heard: matchEvent('hear', { member: 1 }),
    lost: ({ action }) => action?.type === 'drop',
    decided: matchEvent('decide'),
    'too-late': matchEvent('ignore', { member: 1 }),
    known: matchEvent('learn'),
  },
  figures: ['Fog', 'Board'],
  poster: 'decided',
});

/** Games of five members, in the order of the article. */
export const boardScenarios: readonly AnyScenario[] = [
  threeRivals,
  clean,
  singleBallot,
  oneLeader,
  uncoordinatedBallots,
  closedBallot,
  deadLeader,
  lostAccept,
  lostAcceptReported,
  stableDecision,
  staleLeader,
  byMessage,
];
