import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { gameEngine } from '../engine/game/engine.ts';
import type { ModelOptions } from '../engine/spec/model-config.ts';
import { createScriptedGame, isSecondValueChosen, matchEvent } from './scripted-game.ts';

interface Incident {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly board: Partial<ModelOptions>;
  readonly moves: string;
  /** The ballot in which a leader goes wrong. */
  readonly faultyBallot: number;
}

const defineIncident = ({ board, moves, faultyBallot, ...metadata }: Incident): AnyScenario =>
  defineScenario(gameEngine, {
    ...createScriptedGame({ board: { acceptors: 3, values: 2, ballots: 2, ...board }, moves }),
    ...metadata,
    labels: {
      'asked-again': matchEvent('ask', { ballot: faultyBallot }),
      'two-winners': isSecondValueChosen,
    },
    expectedViolations: ['agreement'],
    figures: ['Board'],
    poster: 'two-winners',
  });

/** Bugs reported in real systems, each as a shortest run that violates agreement. */
export const incidentScenarios: readonly AnyScenario[] = [
  defineIncident({
    id: 'late-promise',
    title: 'It happened: a late promise is counted',
    summary: 'MyPaxos, issue 18: a promise for an old ballot is taken for one for the new ballot.',
    board: { ballots: 3, broken: 'late-promises' },
    moves: `
      ask 0
      promise 0: R0 R1
      propose 0 green
      vote 0: R0 R1
      ask 2
      propose 2 blue
      vote 2: R0 R1
    `,
    faultyBallot: 2,
  }),
  defineIncident({
    id: 'vote-expired',
    title: 'It happened: a vote expires',
    summary:
      'ScyllaDB, issue 6149: a vote is gone after some time, and a new leader hears of none.',
    board: { broken: 'prune' },
    moves: `
      ask 0
      promise 0: R0 R1
      propose 0 green
      vote 0: R1 R2
      prune R1
      ask 1
      promise 1: R0 R1
      propose 1 blue
      vote 1: R0 R1
    `,
    faultyBallot: 1,
  }),
  defineIncident({
    id: 'member-replaced',
    title: 'It happened: a machine is replaced',
    summary: 'ScyllaDB, issue 5251: old members and new ones are four, and two and two decide.',
    board: { acceptors: 4, quorum1: 2, quorum2: 2 },
    moves: `
      ask 0
      promise 0: R0 R1
      propose 0 green
      vote 0: R0 R1
      ask 1
      promise 1: R2 R3
      propose 1 blue
      vote 1: R2 R3
    `,
    faultyBallot: 1,
  }),
  defineIncident({
    id: 'vote-passed-over',
    title: 'It happened: a reported vote is passed over',
    summary: 'MySQL, bug 92690: a new leader hears of a vote, and proposes its own all the same.',
    board: { broken: 'ignore-votes' },
    moves: `
      ask 0
      promise 0: R0 R1
      propose 0 green
      vote 0: R0 R1
      ask 1
      promise 1: R1 R2
      propose 1 blue
      vote 1: R1 R2
    `,
    faultyBallot: 1,
  }),
  defineIncident({
    id: 'ballot-reused',
    title: 'It happened: a ballot is used twice',
    summary: 'PaxosCluster, issue 1: a leader restarts, and does not remember what it proposed.',
    board: { broken: 'equivocate' },
    moves: `
      ask 0
      promise 0: R0 R1
      propose 0 green
      vote 0: R0 R1
      propose 0 blue
      vote 0 blue: R0 R1
    `,
    faultyBallot: 0,
  }),
  defineIncident({
    id: 'counted-twice',
    title: 'It happened: an answer is counted twice',
    summary:
      'As reported of xraft, issue 27: one member’s answer arrives twice, and passes for a majority.',
    board: { broken: 'count-twice' },
    moves: `
      ask 0
      promise 0: R0 R1
      propose 0 green
      vote 0: R0 R1
      ask 1
      promise 1: R2
      duplicate 1b 1: R2
      deliver 1b 1: R2
      propose 1 blue
      vote 1: R1 R2
    `,
    faultyBallot: 1,
  }),
  defineIncident({
    id: 'vote-overwritten',
    title: 'A late vote hides a newer one',
    summary: 'R2 votes late in an old ballot, and forgets that it has voted in a newer one.',
    board: { ballots: 3, broken: 'lower-overwrites' },
    moves: `
      ask 0
      promise 0: R0 R1
      propose 0 green
      ask 1
      promise 1: R0 R1
      propose 1 blue
      vote 1: R1 R2
      vote 0: R2
      ask 2
      promise 2: R0 R2
      propose 2 green
      vote 2: R0 R1
    `,
    faultyBallot: 2,
  }),
];
