import { type AnyScenario, createScriptedCourse, defineScenario } from '#core/engine.ts';
import { getDueValency, isLost, isWon } from '../engine/run/adversary-game.ts';
import {
  continueGame,
  deliverUntilDecision,
  playPerfectly,
} from '../engine/run/adversary-moves.ts';
import { flpEngine } from '../engine/run/engine.ts';
import type { FlpConfig, FlpFrame } from '../engine/run/types.ts';
import { describeReachable, hasDecision, parseMoves } from './scripted-run.ts';

const ROUNDS: FlpConfig = {
  protocol: { name: 'majority-rounds', processes: 3, tie: 'one', lead: 3 },
  inputs: [0, 0, 1],
  faults: 0,
};
const STARTED_ROUNDS: FlpConfig = { ...ROUNDS, hasStarted: true };

const FIGURES = ['Adversary', 'Simulator'];

const GAME = {
  // Four is the longest detour that Lemma 3 needs in this graph.
  config: { ...STARTED_ROUNDS, maxDelay: 4 },
  continuation: continueGame,
  isSchedule: true,
  maxFrames: 1000,
  figures: FIGURES,
} as const;

const isFrame = (index: number) => (frame: FlpFrame) => frame.index === index;
const isThreatened = ({ state }: FlpFrame) => getDueValency(state) !== 'bivalent';

/** Number of frames after which `fair-cycle` has gone round twice. */
const TWO_LAPS = 24;

/** The game, played perfectly. */
const fairCycle = defineScenario(flpEngine, {
  ...GAME,
  id: 'fair-cycle',
  title: 'The adversary closes a fair cycle',
  summary:
    'Two deliveries out of turn keep majority rounds bivalent, until the configuration repeats one round later.',
  course(state, { actionCount, hasDeviated }) {
    if (isLost(state)) return deliverUntilDecision(state);
    return hasDeviated || actionCount === TWO_LAPS ? null : playPerfectly(state);
  },
  phases: { 'round 1': 0, 'round 2': 'closed' },
  labels: {
    start: isFrame(0),
    threat: isThreatened,
    detour: ({ state }) => state.delay > 0,
    harmless: isFrame(4),
    'second-threat': (frame) => frame.index > 4 && isThreatened(frame),
    closed: ({ state }) => isWon(state),
    twice: isFrame(TWO_LAPS),
  },
  opening: {
    from: 'start',
    prompt:
      'All three processes have reported. Can every message arrive without causing a decision?',
    buttonLabel: 'Close the cycle',
  },
  poster: 'closed',
});

/** The game. Its own run always delivers the due message, and so loses. */
const beTheAdversary = defineScenario(flpEngine, {
  ...GAME,
  id: 'be-the-adversary',
  title: 'Be the adversary',
  summary:
    'Deliver every message of majority rounds, but keep the configuration bivalent until it repeats.',
  course: (state, { hasDeviated }) =>
    hasDeviated && !isLost(state) ? null : deliverUntilDecision(state),
  hidesLength: true,
  phases: {},
  labels: { start: isFrame(0), threat: isThreatened },
  poster: 'threat',
});

const ordinaryRound = defineScenario(flpEngine, {
  id: 'ordinary-round',
  title: 'An ordinary round of majority rounds',
  summary: 'If the messages arrive in the order in which they were sent, p0 decides 0 in round 1.',
  config: { ...STARTED_ROUNDS, game: true, hidesValency: true },
  course: deliverUntilDecision,
  isSchedule: true,
  maxFrames: 200,
  phases: { reports: 0, proposals: 6 },
  labels: {
    start: isFrame(0),
    reported: isFrame(1),
    mismatch: isFrame(2),
    proposed: isFrame(3),
    late: isFrame(4),
    decided: hasDecision(0),
  },
  questions: {
    reachable: {
      text: 'Back in the first run, the proposals are 0, 0 and ⊥, and no process has decided. Which decisions are still reachable?',
      at: 'proposed',
      reveal: 'decided',
      choices: () => ['Only 0', 'Only 1', '0 or 1'],
      answer: describeReachable,
    },
  },
  opening: {
    from: 'start',
    prompt: 'The estimates are 0, 0 and 1, and six reports are in flight. What will be decided?',
    buttonLabel: 'Deliver in order',
  },
  figures: FIGURES,
  poster: 'decided',
});

const splitRound = defineScenario(flpEngine, {
  id: 'split-round',
  title: 'A round without a decision',
  summary: 'Only p1 proposes a value. One process adopts it, and another sees only ⊥.',
  config: { ...STARTED_ROUNDS, game: true, hidesValency: true },
  course: createScriptedCourse(
    parseMoves('p1 R1 0 · p2 R1 0 · p0 R1 1 · p2 P1 0 · p0 P1 ⊥ · p1 P1 ⊥'),
  ),
  isSchedule: true,
  maxFrames: 200,
  phases: { reports: 0, proposals: 3 },
  labels: { adopted: isFrame(4), 'no-value': isFrame(5) },
  isVariant: true,
  figures: FIGURES,
  poster: 'no-value',
});

const twoSurvivors = defineScenario(flpEngine, {
  id: 'two-survivors',
  title: 'Majority rounds after a crash',
  summary: 'p1 crashes before its first step, and the other two processes decide without it.',
  config: { ...ROUNDS, faults: 1, game: true, hidesValency: true },
  course: createScriptedCourse(
    parseMoves(
      'stop p1 · p0 · p2 · p0 R1 1 · p2 R1 0 · p0 P1 ⊥ · p2 P1 ⊥ · p0 R2 1 · p2 R2 1 · p0 P2 1 · p2 P2 1',
    ),
  ),
  isSchedule: true,
  maxFrames: 200,
  phases: { 'round 1': 0, 'round 2': 7 },
  labels: { reported: isFrame(3), decided: isFrame(11) },
  questions: {
    decision: {
      text: 'The inputs are 0, 0 and 1, but p1 has crashed before sending anything. What do p0 and p2 do?',
      at: 'reported',
      reveal: 'decided',
      choices: () => ['Decide 0', 'Decide 1', 'Tie forever'],
      answer: ({ state }) => `Decide ${state.localStates[0]!.output}`,
    },
  },
  isVariant: true,
  figures: FIGURES,
  poster: 'decided',
});

/** The adversary's game, and the runs that introduce its protocol. */
export const adversaryScenarios: readonly AnyScenario[] = [
  fairCycle,
  beTheAdversary,
  ordinaryRound,
  splitRound,
  twoSurvivors,
];
