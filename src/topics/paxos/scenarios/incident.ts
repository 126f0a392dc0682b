import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { gameEngine } from '../engine/game/engine.ts';
import type { ModelOptions } from '../engine/spec/model-config.ts';
import { createConfigurableGame, isSecondValueChosen, matchEvent } from './scripted-game.ts';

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
    ...createConfigurableGame({ board: { acceptors: 3, values: 2, ballots: 2, ...board }, moves }),
    ...metadata,
    phases: { 'ballot 0': 0, [`ballot ${faultyBallot}`]: 'asked-again' },
    labels: {
      'asked-again': matchEvent('ask', { ballot: faultyBallot }),
      'two-winners': isSecondValueChosen,
    },
    expectedViolations: ['agreement'],
    figures: ['Board', 'Simulator'],
    poster: 'two-winners',
  });

/** Bugs reported in real systems, each as a shortest run that violates agreement. */
export const incidentScenarios: readonly AnyScenario[] = [
  defineIncident({
    id: 'late-promise',
    title: 'Real bug: an old promise is counted',
    summary:
      'MyPaxos, issue 18: a proposer counts a promise for an old ballot towards its new ballot.',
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
    title: 'Real bug: an accepted value expires',
    summary:
      'ScyllaDB, issue 6149: an accepted value expires, so no promise reports it to the next proposer.',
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
    title: 'Real bug: a node is replaced',
    summary:
      'ScyllaDB, issue 5251: old and new nodes make four acceptors, so two quorums of two can be disjoint.',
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
    title: 'Real bug: a reported value is ignored',
    summary: 'MySQL, bug 92690: a promise reports a value, but the new proposer proposes its own.',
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
    title: 'Real bug: a ballot number is reused',
    summary:
      'PaxosCluster, issue 1: a proposer restarts, and proposes a second value in the same ballot.',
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
    title: 'Real bug: a reply is counted twice',
    summary:
      'As reported for xraft, issue 27: one acceptor’s reply arrives twice, and is counted as a quorum.',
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
    title: 'A late accept overwrites a higher one',
    summary:
      'R2 accepts a value in an old ballot, and overwrites the value that it accepted in a higher ballot.',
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
