import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { repeatCycle } from '../engine/run/cycle.ts';
import { flpEngine } from '../engine/run/engine.ts';
import { scheduleOldestFirst } from '../engine/run/oldest-first.ts';
import type { FlpAction, FlpState } from '../engine/run/types.ts';
import { createScriptedRun, hasCrash, hasDecision, isAtStep } from './scripted-run.ts';

/** Repeats the run's cycle. Once the reader has left the cycle, a benign scheduler takes over. */
const continueRun = (state: FlpState): FlpAction | null =>
  repeatCycle(state) ?? scheduleOldestFirst(state);

/** One round of 0, 0, 1, after which the estimates are the same again; p2’s tie makes 1. */
const scriptRound = (n: number, toss = '') =>
  `p0 R${n} 0 · p1 R${n} 1 · p0 P${n} ⊥ · p1 P${n} 0 · p2 R${n} 0 · p2 P${n} ⊥${toss}`;
const scriptTwoRounds = (toss = '') =>
  `p0 · p1 · p2 · ${scriptRound(1, toss)} · ${scriptRound(2, toss)}`;

/** The six events after which everything is as it was, one round on. */
const lasso = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'majority-rounds', processes: 3, tie: 'one', lead: 3 },
    inputs: '001',
    game: true,
    moves: scriptTwoRounds(),
  }),
  id: 'lasso',
  title: 'Majority rounds: an endless run',
  citation: 'after Ben-Or',
  summary:
    'In Ben-Or’s protocol with a fixed coin, six events restore the same estimates in every round.',
  phases: { start: 0, 'round 1': 'begun', 'round 2': 'again' },
  labels: { start: isAtStep(0), begun: isAtStep(3), again: isAtStep(9), twice: isAtStep(15) },
  continuation: continueRun,
  figures: ['Adversary', 'Game', 'Scheduler', 'Simulator'],
  poster: 'again',
});

const scriptLateMessages = (n: number) =>
  `p0 R${n} 1 · p1 R${n} 0 · p2 R${n} 0 · p0 P${n} ⊥ · p1 P${n} ⊥ · p2 P${n} 0`;

/** The loop of `lasso` with the late messages delivered too, so that its fairness is visible. */
const fairLoop = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'majority-rounds', processes: 3, tie: 'one', lead: 2 },
    inputs: '001',
    moves: `p0 · p1 · p2 · ${[1, 2, 3].map((n) => `${scriptRound(n)} · ${scriptLateMessages(n)}`).join(' · ')}`,
  }),
  id: 'fair-loop',
  title: 'Every message is delivered',
  summary:
    'Each round delivers all twelve of its messages, and ends in the configuration in which it began.',
  phases: { 'round 1': 0, 'round 2': 'delivered', 'round 3': 'twice' },
  labels: {
    begun: isAtStep(3),
    again: isAtStep(9),
    delivered: isAtStep(15),
    twice: isAtStep(27),
    thrice: isAtStep(39),
  },
  figures: ['Endless', 'Adversary', 'Simulator'],
  poster: 'thrice',
});

const coinLasso = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'majority-rounds', processes: 3, tie: 'coin', lead: 3 },
    inputs: '001',
    game: true,
    moves: scriptTwoRounds(' =1'),
  }),
  id: 'coin-lasso',
  title: 'Majority rounds with an unfair coin',
  summary: 'If the scheduler chooses the result of each coin toss, the run still never decides.',
  phases: { start: 0, 'round 1': 'begun', 'round 2': 'again' },
  labels: { start: isAtStep(0), begun: isAtStep(3), again: isAtStep(9), twice: isAtStep(15) },
  isVariant: true,
  continuation: continueRun,
  figures: ['Adversary', 'Game', 'Scheduler', 'Simulator'],
  poster: 'again',
});

/** The adversary's first thirty stages from 0, 0, 1, verified in scenarios.test.ts. */
const ADVERSARY_SCRIPT = [
  'p0 · p1 R1 0 · p2 R1 0 · p0 R1 1 · p0 R1 0 · p1 R1 1 · p2 R1 0',
  'p0 P1 0 · p1 P1 ⊥ · p2 P1 ⊥ · p2 P1 0 · p0 P1 ⊥ · p1 P1 ⊥ · p2 R2 0',
  'p0 R2 0 · p1 R2 1 · p1 R2 0 · p2 R2 0 · p0 R2 1 · p1 P2 ⊥ · p2 P2 0',
  'p0 P2 ⊥ · p1 P2 0 · p2 P2 ⊥ · p0 P2 ⊥ · p1 R3 0 · p2 R3 1 · p0 R3 0',
  'p0 R3 1 · p1 R3 0 · p2 R3 0 · p0 P3 ⊥ · p1 P3 ⊥ · p2 P3 0 · p2 P3 ⊥',
].join(' · ');

const autopilot = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'majority-rounds', processes: 3, tie: 'one', lead: 3 },
    inputs: '001',
    game: true,
    moves: ADVERSARY_SCRIPT,
  }),
  id: 'autopilot',
  title: 'The scheduler of the proof',
  summary:
    'The processes take turns to receive their oldest message, and every configuration is bivalent.',
  phases: { start: 0, 'round 2': 13, 'round 3': 25 },
  labels: { start: isAtStep(0), delays: isAtStep(6), closed: isAtStep(35) },
  figures: ['Endless', 'Adversary', 'Game', 'Simulator'],
  poster: 'closed',
});

const scriptTiedRound = (n: number) => `p1 R${n} 1 · p2 R${n} 0 · p1 P${n} ⊥ · p2 P${n} ⊥`;

/** Never deciding without ever being bivalent. */
const livelock = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'majority-rounds', processes: 3, tie: 'keep' },
    inputs: '001',
    game: true,
    moves: `stop p0 · p1 · p2 · ${scriptTiedRound(1)} · ${scriptTiedRound(2)}`,
  }),
  id: 'livelock',
  title: 'Majority rounds without tie-break',
  summary: 'Only 0 was ever reachable, but after p0 crashes the other two processes tie forever.',
  phases: { start: 0, 'round 2': 'again' },
  labels: {
    start: ({ index }) => index === 0,
    stopped: hasCrash,
    again: isAtStep(6),
    twice: isAtStep(10),
  },
  continuation: continueRun,
  figures: ['Adversary', 'Game', 'Simulator'],
  poster: 'again',
});

const EXTENSION_FIGURES = ['Game', 'Simulator'];

/** The run of `false-suspicion` cannot happen; a timeout occurs only after p0 has stopped. */
const deadlines = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'three-phase-commit-timeout', processes: 3 },
    inputs: '111',
    hatch: 'deadlines',
    moves: 'p1 · p0 V1 · p2 · p0 V1 · p1 P · stop p0 · p2 P · p1 · p2',
  }),
  id: 'hatch-deadlines',
  title: 'Three-phase commit with bounded delays',
  summary: 'The timeout is longer than every delay, so a process that stays silent has crashed.',
  phases: { votes: 0, crash: 'stopped' },
  labels: {
    start: isAtStep(0),
    precommit: isAtStep(4),
    stopped: hasCrash,
    commits: hasDecision(1),
  },
  figures: EXTENSION_FIGURES,
  poster: 'precommit',
});

/** The run of `paxos-duel` cannot happen: the second ballot waits for the death of the first owner. */
const detector = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'paxos', processes: 3, ballots: 2 },
    inputs: '100',
    hatch: 'detector',
    moves:
      'p0 · p2 1a:1 · p0 1b:1 · p2 2a:1:1 · stop p0 · p1 · p2 1a:2 · p1 1b:2:1:1 · p2 2a:2:1 · p1 2b:2 · p2 D1',
  }),
  id: 'hatch-detector',
  title: 'Paxos with a failure detector',
  summary: 'Ballot 2 starts only after the proposer of ballot 1 has crashed.',
  phases: { start: 0, crash: 'stopped' },
  labels: { start: isAtStep(0), proposes: isAtStep(3), stopped: hasCrash, decided: hasDecision(1) },
  figures: EXTENSION_FIGURES,
  poster: 'stopped',
});

/** The same six events as in `lasso`, until the coin gives 0. */
const fairCoin = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'majority-rounds', processes: 3, tie: 'coin', lead: 3 },
    inputs: '001',
    hatch: 'fair-coin',
    // This seed tosses 1, then 0.
    seed: 8,
    moves: `${scriptTwoRounds()} · p0 R3 0 · p1 R3 0 · p0 P3 0 · p1 P3 0 · p2 R3 0 · p2 P3 0`,
  }),
  id: 'hatch-coin',
  title: 'Majority rounds with a fair coin',
  summary: 'The scheduler repeats its loop until a coin toss makes all estimates equal.',
  phases: { 'round 1': 0, 'round 2': 'unlucky', 'round 3': 'lucky' },
  labels: {
    start: isAtStep(0),
    unlucky: isAtStep(9),
    lucky: isAtStep(15),
    decided: hasDecision(0),
  },
  figures: ['Adversary', ...EXTENSION_FIGURES],
  poster: 'lucky',
});

/** Endless runs, and the extensions of the model that exclude them. */
export const terminationScenarios: readonly AnyScenario[] = [
  fairLoop,
  lasso,
  autopilot,
  coinLasso,
  livelock,
  deadlines,
  detector,
  fairCoin,
];
