import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { gameEngine } from '../engine/game/engine.ts';
import { createConfigurableGame, isSecondValueChosen, matchEvent } from './scripted-game.ts';
import { SCRIPTS } from './scripts.ts';

const BOARD = { acceptors: 3, values: 2, ballots: 3 } as const;
const SHARED = { figures: ['Board', 'Simulator', 'Level'], isVariant: true };

/** Ballot 1 has proposed blue, while an accept message of ballot 0 is still on its way to R1. */
const OVERTAKEN_SCRIPT = `
  ask 0
  promise 0: R0 R1
  propose 0 green
  vote 0: R0
  ask 1
  promise 1: R1 R2
  propose 1 blue
  vote 1: R2
`;
const OVERTAKEN_PHASES = { 'ballot 0': 0, 'ballot 1': 6, 'late message': 'late' };

/** Shortest solutions of the article's levels, and the examples that explain them. */
export const levelScenarios: readonly AnyScenario[] = [
  defineScenario(gameEngine, {
    ...SHARED,
    ...createConfigurableGame({
      board: { ...BOARD, broken: 'skip-phase-1' },
      moves: `
        propose 0 green
        vote 0: R0 R1
        propose 1 blue
        vote 1: R1 R2
      `,
    }),
    id: 'no-phase-1',
    title: 'Two ballots without phase 1',
    summary: 'Green is chosen. The next proposer does not ask, and gets blue chosen too.',
    phases: { 'ballot 0': 0, 'ballot 1': 4 },
    labels: { decided: matchEvent('decide'), 'two-winners': isSecondValueChosen },
    expectedViolations: ['agreement'],
    poster: 'two-winners',
  }),
  defineScenario(gameEngine, {
    ...SHARED,
    ...createConfigurableGame({
      board: { ...BOARD, broken: 'break-promise' },
      moves: `${OVERTAKEN_SCRIPT}
        vote 0: R1
        vote 1: R1
      `,
    }),
    id: 'late-accept',
    title: 'A late accept breaks a promise',
    summary:
      'R1 accepts green in ballot 0 after it has promised ballot 1, so two values are chosen.',
    phases: OVERTAKEN_PHASES,
    labels: {
      'one-vote': matchEvent('vote'),
      free: matchEvent('propose', { ballot: 1 }),
      late: matchEvent('vote', { ballot: 0, member: 1 }),
      'two-winners': isSecondValueChosen,
    },
    expectedViolations: ['agreement'],
    poster: 'two-winners',
  }),
  defineScenario(gameEngine, {
    ...SHARED,
    ...createConfigurableGame({
      board: BOARD,
      moves: `${OVERTAKEN_SCRIPT}
        deliver 2a 0: R1
        vote 1: R1
      `,
    }),
    id: 'late-accept-rejected',
    title: 'A promise stops a late accept',
    summary: 'R1 has promised ballot 1, so it rejects green in ballot 0, and only blue is chosen.',
    phases: OVERTAKEN_PHASES,
    labels: { late: matchEvent('ignore'), decided: matchEvent('decide') },
    poster: 'late',
  }),
  defineScenario(gameEngine, {
    ...SHARED,
    ...createConfigurableGame({
      board: { ...BOARD, ballots: 4 },
      moves: `
        ask 1
        promise 1: R0 R1
        propose 1 blue
        vote 1: R1
        ask 2
        promise 2: R0 R2
        propose 2 green
        vote 2: R2
        ask 3
        promise 3: R0 R1
        propose 3 blue
        vote 3: R0 R1
      `,
    }),
    id: 'skipped-ballot',
    title: 'A ballot that no promise reports',
    summary: 'The quorum of ballot 3 has skipped ballot 2, which therefore can never choose green.',
    phases: { 'ballot 1': 0, 'ballot 2': 6, 'ballot 3': 11 },
    labels: {
      'blue-proposed': matchEvent('propose', { ballot: 1 }),
      quorum: matchEvent('promise', { ballot: 3, member: 1 }),
      adopted: matchEvent('propose', { ballot: 3 }),
    },
    poster: 'quorum',
  }),
  defineScenario(gameEngine, {
    ...SHARED,
    ...createConfigurableGame({ board: { ...BOARD, broken: 'amnesia' }, moves: SCRIPTS.amnesia }),
    id: 'forgotten-value',
    title: 'A restart erases a chosen value',
    summary:
      'R1 is the only acceptor in both quorums, and it has forgotten that it accepted green.',
    phases: { 'ballot 0': 0, crash: 7, 'ballot 1': 9 },
    labels: {
      decided: matchEvent('decide'),
      forgot: matchEvent('restart'),
      unreported: matchEvent('promise', { ballot: 1, member: 2 }),
      'two-winners': isSecondValueChosen,
    },
    expectedViolations: ['agreement'],
    poster: 'two-winners',
  }),
];
