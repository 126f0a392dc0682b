import { type AnyScenario, defineScenario } from '#core/engine.ts';
import {
  findDecidingEvents,
  getRunAnalysis,
  getStateValency,
} from '../engine/run/analysis-queries.ts';
import { flpEngine } from '../engine/run/engine.ts';
import { createScriptedRun, hasConflict, hasCrash, hasDecision, isAtStep } from './scripted-run.ts';
import { terminationScenarios } from './termination.ts';

const SCHEDULER_FIGURES = ['Scheduler'];

/** Waiting for all inputs is safe, but blocks after a crash. */
const waitForAll = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'wait-all', processes: 3 },
    inputs: '011',
    moves: 'p1 · stop p0 · p2 · p1 V1 2 · p2 V1 1',
  }),
  id: 'wait-all',
  title: 'Wait for all, and p0 stops',
  summary: 'Everybody waits to hear from everybody, and one of them has stopped.',
  labels: { start: isAtStep(0), stopped: hasCrash, stuck: isAtStep(4) },
  questions: {
    outcomes: {
      text: 'p0 has 0, the others have 1, and nobody has taken a step. Which decisions are still possible?',
      at: 'start',
      reveal: 'start',
      choices: () => ['Only 0', '0 or 1', 'Only 1'],
      answer: ({ state }) => {
        const valency = getStateValency(getRunAnalysis(state), state);
        return valency === 'bivalent' ? '0 or 1' : valency === 'zero' ? 'Only 0' : 'Only 1';
      },
    },
  },
  figures: SCHEDULER_FIGURES,
  poster: 'stuck',
});

/** Waiting for any majority does not block, but violates agreement. */
const disagree = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'wait-majority', processes: 3 },
    inputs: '011',
    moves: 'p0 · p1 · p2 V1 1 · p1 V0 0',
  }),
  id: 'disagree',
  expectedViolations: ['agreement'],
  title: 'Wait for two of three, 011',
  summary: 'Nobody waits for the slowest, and two of them decide differently.',
  labels: { start: isAtStep(0), 'first-decision': hasDecision(1), conflict: hasConflict },
  figures: SCHEDULER_FIGURES,
  poster: 'conflict',
});

/** Deciding and broadcasting are one atomic step. */
const leaderStopsAfterStep = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'leader', processes: 3 },
    inputs: '100',
    moves: 'p0 · stop p0 · p1 D1 · p2 D1',
  }),
  id: 'leader-told',
  title: 'The leader stops after its step',
  summary: 'Deciding and telling are one step, so that everybody learns what was decided.',
  labels: { start: isAtStep(0), told: isAtStep(1), stopped: hasCrash, learnt: isAtStep(3) },
  figures: SCHEDULER_FIGURES,
  poster: 'stopped',
});

const leaderStopsBeforeStep = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'leader', processes: 3 },
    inputs: '100',
    moves: 'stop p0 · p1 · p2',
  }),
  id: 'leader-silent',
  title: 'The leader stops before its step',
  summary: 'It has decided nothing and told nobody, and the others wait for good.',
  labels: { start: ({ index }) => index === 0, stopped: hasCrash, waiting: isAtStep(2) },
  isVariant: true,
  figures: SCHEDULER_FIGURES,
  poster: 'stopped',
});

/** The one critical configuration. */
const slowOrDead = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'two-phase-commit-timeout', processes: 3 },
    inputs: '111',
    moves: 'p1 · p0 V1 · p2 · p0 V1 · p1 D1 · p2 D1',
  }),
  id: 'slow-or-dead',
  title: 'Two-phase commit with a timeout, 111',
  summary: 'Three votes are cast, one has not arrived: to wait or not to wait is the decision.',
  labels: { start: isAtStep(0), critical: isAtStep(3), committed: hasDecision(1) },
  questions: {
    exits: {
      text: 'All have voted yes, and p2’s vote is still in the bag. Which step of p0 keeps both 0 and 1 possible?',
      at: 'critical',
      reveal: 'critical',
      choices: () => ['Receive the vote', 'Time out', 'Neither of them'],
      answer: ({ state }) =>
        findDecidingEvents(getRunAnalysis(state), state) ? 'Neither of them' : 'Receive the vote',
    },
  },
  figures: ['Scheduler', 'Game'],
  poster: 'critical',
});

/** Two-phase commit with two votes in flight, which the reader delays. */
const holdBack = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'two-phase-commit-timeout', processes: 3 },
    inputs: '111',
    game: true,
    moves: 'p1 · p2 · p0 · p0 · p1 D0 · p2 D0 · p0 V1 · p0 V1',
  }),
  id: 'hold-back',
  title: 'Keep three machines from deciding',
  summary: 'Two votes are on their way. Hold them back, and the coordinator gives up.',
  phases: { votes: 0, timeout: 'gives-up', 'late votes': 6 },
  labels: { 'on-their-way': isAtStep(3), 'gives-up': hasDecision(0) },
  opening: {
    from: 'on-their-way',
    prompt:
      'Two votes are on their way to p0. You are the network, and you may be slow. Keep these three from ever deciding.',
    buttonLabel: 'Hold both votes back',
  },
  figures: ['Game'],
  poster: 'gives-up',
});

/** The second try: one vote is let through, and the last one held back. */
const lastVote = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'two-phase-commit-timeout', processes: 3 },
    inputs: '111',
    game: true,
    moves: 'p1 · p2 · p0 V1 · p0 · p1 D0 · p2 D0 · p0 V1',
  }),
  id: 'last-vote',
  title: 'One vote is missing',
  summary: 'To hold it back is to abort, and to let it through is to commit.',
  phases: { votes: 0, timeout: 'gives-up', 'late vote': 6 },
  labels: { 'one-missing': isAtStep(3), 'gives-up': hasDecision(0), 'too-late': isAtStep(7) },
  figures: ['Game'],
  poster: 'gives-up',
});

/** The coordinator crashes at the critical configuration, which blocks the others. */
const coordinatorStops = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'two-phase-commit-timeout', processes: 3 },
    inputs: '111',
    moves: 'p1 · p0 V1 · p2 · stop p0 · p1 · p2',
  }),
  id: 'all-wait',
  title: 'Two-phase commit with a timeout, and p0 stops',
  summary: 'Eleven configurations were open, and in all of them the others wait for p0.',
  phases: { bivalent: 0, critical: 'critical', blocked: 'stopped' },
  labels: { start: isAtStep(0), critical: isAtStep(3), stopped: hasCrash, waiting: isAtStep(5) },
  figures: ['Scheduler', 'Game'],
  poster: 'stopped',
});

/** A false suspicion after the precommit. */
const falseSuspicion = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'three-phase-commit-timeout', processes: 3 },
    inputs: '111',
    moves: 'p1 · p0 V1 · p2 · p0 V1 · p1 P · p2 · p1',
  }),
  id: 'false-suspicion',
  expectedViolations: ['agreement'],
  title: 'Three-phase commit suspects the living',
  summary: 'Nobody has stopped; two messages are slow, and one aborts while another commits.',
  labels: {
    start: isAtStep(0),
    precommit: isAtStep(4),
    aborts: hasDecision(0),
    conflict: hasConflict,
  },
  figures: ['Scheduler', 'Game'],
  poster: 'conflict',
});

/** One of three processes is dead from the start. */
const initiallyDead = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'initially-dead', processes: 3 },
    inputs: '011',
    moves: 'stop p0 · p1 · p2 · p1 S2 · p2 S1 · p1 T2:1:1 · p2 T1:1:2',
  }),
  id: 'initially-dead',
  title: 'One process is dead from the start',
  summary: 'The two that live find each other, and nobody has to wait for the third.',
  labels: {
    start: ({ index }) => index === 0,
    dead: hasCrash,
    clique: hasDecision(1),
    done: isAtStep(6),
  },
  figures: SCHEDULER_FIGURES,
  poster: 'clique',
});

/** The same protocol, when one dies half-way. */
const crashBetweenStages = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'initially-dead', processes: 3 },
    inputs: '011',
    moves: 'p0 · p1 S0 · stop p0 · p2 S1 · p1 T2:1:1',
  }),
  id: 'dies-half-way',
  title: 'A process dies between the stages',
  summary: 'Somebody has heard p0, and now waits for what p0 will never tell.',
  labels: { start: isAtStep(0), heard: isAtStep(2), dies: hasCrash, waits: isAtStep(4) },
  isVariant: true,
  figures: SCHEDULER_FIGURES,
  poster: 'dies',
});

/** Two duelling proposers. */
const duel = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'paxos', processes: 3, ballots: 2 },
    inputs: '100',
    moves: 'p0 · p2 1a:1 · p0 1b:1 · p1 · p2 1a:2 · p2 2a:1:1 · stop p1 · p0 1a:2',
  }),
  id: 'paxos-duel',
  title: 'Paxos, and the ballots run out',
  summary: 'The second ballot overtakes the first, and its owner stops.',
  labels: {
    start: isAtStep(0),
    proposes: isAtStep(3),
    overtaken: isAtStep(5),
    refused: isAtStep(6),
    exhausted: isAtStep(7),
  },
  figures: ['Game', 'Scheduler'],
  poster: 'overtaken',
});

export const scenarios: readonly AnyScenario[] = [
  holdBack,
  lastVote,
  coordinatorStops,
  slowOrDead,
  waitForAll,
  disagree,
  leaderStopsAfterStep,
  leaderStopsBeforeStep,
  falseSuspicion,
  initiallyDead,
  crashBetweenStages,
  duel,
  ...terminationScenarios,
];
