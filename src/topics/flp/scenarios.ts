import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import {
  findDecidingEvents,
  getRunAnalysis,
  getStateValency,
} from './engine/run/analysis-queries.ts';
import { flpEngine } from './engine/run/engine.ts';
import { createScriptedRun, hasConflict, hasCrash, hasDecision, isAtStep } from './scripted-run.ts';

const SCHEDULER_FIGURES = ['Scheduler'];

/** ① Waiting for all inputs is safe, but blocks after a crash. */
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

/** ② Waiting for any majority does not block, but violates agreement. */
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

/** ③ Deciding and broadcasting are one atomic step. */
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

/** ④ The one critical configuration. */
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
    moves: 'p1 · p2 · p0 · p0 · p1 D0 · p2 D0',
  }),
  id: 'hold-back',
  title: 'Keep three machines from deciding',
  summary: 'Two votes are on their way. Hold them back, and the coordinator gives up.',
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
    moves: 'p1 · p2 · p0 V1 · p0 · p1 D0 · p2 D0',
  }),
  id: 'last-vote',
  title: 'One vote is missing',
  summary: 'To hold it back is to abort, and to let it through is to commit.',
  labels: { 'one-missing': isAtStep(3), 'gives-up': hasDecision(0) },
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
  labels: { start: isAtStep(0), critical: isAtStep(3), stopped: hasCrash, waiting: isAtStep(5) },
  figures: ['Scheduler', 'Game'],
  poster: 'stopped',
});

/** ⑤ A false suspicion after the precommit. */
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
  figures: SCHEDULER_FIGURES,
  poster: 'conflict',
});

/** ⑥ One of three processes is dead from the start. */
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

/** ⑦ The same protocol, when one dies half-way. */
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

/** ⑧ Two duelling proposers. */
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
    exhausted: isAtStep(7),
  },
  figures: SCHEDULER_FIGURES,
  poster: 'overtaken',
});

/** One round of 0, 0, 1, after which the estimates are the same again; p2’s tie makes 1. */
const scriptRound = (n: number, toss = '') =>
  `p0 R${n} 0 · p1 R${n} 1 · p0 P${n} ⊥ · p1 P${n} 0 · p2 R${n} 0 · p2 P${n} ⊥${toss}`;
const scriptTwoRounds = (toss = '') =>
  `p0 · p1 · p2 · ${scriptRound(1, toss)} · ${scriptRound(2, toss)}`;

/** ⑨ The six events after which everything is as it was, one round on. */
const lasso = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'majority-rounds', processes: 3, tie: 'one', lead: 3 },
    inputs: '001',
    game: true,
    moves: scriptTwoRounds(),
  }),
  id: 'lasso',
  title: 'Majority rounds, where a tie makes 1',
  summary: 'Six events bring the same estimates back, a round later, and may go on for ever.',
  labels: { start: isAtStep(0), begun: isAtStep(3), again: isAtStep(9), twice: isAtStep(15) },
  figures: ['Game', 'Scheduler'],
  poster: 'again',
});

const coinLasso = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'majority-rounds', processes: 3, tie: 'coin', lead: 3 },
    inputs: '001',
    game: true,
    moves: scriptTwoRounds(' =1'),
  }),
  id: 'coin-lasso',
  title: 'Majority rounds with a coin that falls badly',
  summary: 'A coin that the scheduler may choose is no help; one that is fair is.',
  labels: { start: isAtStep(0), begun: isAtStep(3), again: isAtStep(9), twice: isAtStep(15) },
  isVariant: true,
  figures: ['Game', 'Scheduler'],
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
  title: 'The adversary of the proof plays',
  summary: 'A queue of processes, the oldest message first, and never a step that settles it.',
  labels: { start: isAtStep(0), delays: isAtStep(6), closed: isAtStep(35) },
  figures: ['Game'],
  poster: 'closed',
});

const scriptTiedRound = (n: number) => `p1 R${n} 1 · p2 R${n} 0 · p1 P${n} ⊥ · p2 P${n} ⊥`;

/** ⑩ Never deciding without ever being bivalent. */
const livelock = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'majority-rounds', processes: 3, tie: 'keep' },
    inputs: '001',
    game: true,
    moves: `stop p0 · p1 · p2 · ${scriptTiedRound(1)} · ${scriptTiedRound(2)}`,
  }),
  id: 'livelock',
  title: 'Majority rounds, where a tie changes nothing',
  summary: 'Only 0 could ever have been decided, and with p0 gone the other two tie for ever.',
  labels: {
    start: ({ index }) => index === 0,
    stopped: hasCrash,
    again: isAtStep(6),
    twice: isAtStep(10),
  },
  figures: ['Game'],
  poster: 'again',
});

const EXTENSION_FIGURES = ['Game'];

/** The false suspicion of ⑤ cannot happen; a right one is made when p0 has stopped. */
const deadlines = defineScenario(flpEngine, {
  ...createScriptedRun({
    protocol: { name: 'three-phase-commit-timeout', processes: 3 },
    inputs: '111',
    hatch: 'deadlines',
    moves: 'p1 · p0 V1 · p2 · p0 V1 · p1 P · stop p0 · p2 P · p1 · p2',
  }),
  id: 'hatch-deadlines',
  title: 'Three-phase commit with deadlines',
  summary: 'A timeout that is longer than every delay: whoever is silent then has stopped.',
  labels: {
    start: isAtStep(0),
    precommit: isAtStep(4),
    stopped: hasCrash,
    commits: hasDecision(1),
  },
  figures: EXTENSION_FIGURES,
  poster: 'precommit',
});

/** The duel of ⑧ cannot happen: the second ballot waits for the death of the first owner. */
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
  summary: 'The second ballot begins when the owner of the first is dead, and not before.',
  labels: { start: isAtStep(0), proposes: isAtStep(3), stopped: hasCrash, decided: hasDecision(1) },
  figures: EXTENSION_FIGURES,
  poster: 'stopped',
});

/** The same six events as in ⑨, until the coin gives 0. */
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
  summary: 'The scheduler plays its loop, and sooner or later a coin breaks it.',
  labels: {
    start: isAtStep(0),
    unlucky: isAtStep(9),
    lucky: isAtStep(15),
    decided: hasDecision(0),
  },
  figures: EXTENSION_FIGURES,
  poster: 'lucky',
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
  lasso,
  autopilot,
  coinLasso,
  livelock,
  deadlines,
  detector,
  fairCoin,
];
