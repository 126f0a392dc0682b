import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { commutingEngine } from '../engine/lemmas/commuting.ts';
import { type DelayConfig, delayEngine } from '../engine/lemmas/delay.ts';
import { delayProofEngine, PROOF_STEPS } from '../engine/lemmas/delay-proof.ts';
import { FIRST_CRASH_STEP, inputChainEngine } from '../engine/lemmas/input-chain.ts';
import { continueArgument, twinRunsEngine } from '../engine/lemmas/twin-runs.ts';
import type { WalkthroughState } from '../engine/lemmas/walkthrough.ts';
import type { FlpEvent } from '../engine/protocol.ts';
import type { FlpConfig } from '../engine/run/types.ts';
import { parseMoves } from './scripted-run.ts';

const COMMIT: FlpConfig = {
  protocol: { name: 'two-phase-commit-timeout', processes: 3 },
  inputs: [1, 1, 1],
  faults: 1,
};
const ROUNDS: FlpConfig = {
  protocol: { name: 'majority-rounds', processes: 3, tie: 'one', lead: 2 },
  inputs: [0, 0, 1],
  faults: 1,
};
const VOTE = { p: 0, message: 'V1' };

const parseEvents = (moves: string): readonly FlpEvent[] =>
  parseMoves(moves).flatMap((move) =>
    move.type === 'step' ? { p: move.p, message: move.message } : [],
  );

const DELAYED_REPORT: DelayConfig = {
  run: ROUNDS,
  prefix: parseMoves('p0 · p1 R1 0 · p0 P1 0'),
  event: { p: 0, message: 'R1 0' },
  otherSchedules: ['p2 P1 0 · p2 R1 0', 'p2 P1 0 · p0 R1 1'].map(parseEvents),
};
const DELAYED_VOTE: DelayConfig = {
  run: COMMIT,
  prefix: parseMoves('p1 · p0 V1 · p2'),
  event: VOTE,
  otherSchedules: ['p0 · p1 D0 · p2 D0', 'p0 · p2 D0 · p1 D0'].map(parseEvents),
};

type State = WalkthroughState<unknown>;
const isComplete = ({ step, captions }: State) => step === captions.length - 1;
const isStep = (step: number) => (frame: { state: State }) => frame.state.step === step;

const stepToEnd = (state: State) => (isComplete(state) ? null : { type: 'next' as const });

const createOptions = (figure: string, steps: Readonly<Record<string, number>>) => ({
  course: stepToEnd,
  maxFrames: 12,
  labels: {
    ...Object.fromEntries(Object.entries(steps).map(([label, step]) => [label, isStep(step)])),
    conclusion: ({ state }: { state: State }) => isComplete(state),
  },
  figures: [figure],
  poster: 'conclusion',
});

const COMMUTING = {
  ...createOptions('Commuting', { 'first-order': 2 }),
  phases: { 'e₁, then e₂': 0, 'e₂, then e₁': 'first-order' },
  isUnlisted: true,
};
const CHAIN = {
  ...createOptions('Chain', {
    chain: 1,
    'first-crash': FIRST_CRASH_STEP,
    'second-crash': FIRST_CRASH_STEP + 1,
  }),
  phases: { chain: 0, crashes: 'first-crash' },
  isUnlisted: true,
};
const DELAY = {
  ...createOptions('Delay', { 'at-once': 1, delayed: 2 }),
  phases: { 'apply e': 0, 'delay e': 'delayed' },
};

/** The three lemmas, each also with a case in which its hypothesis does not hold. */
export const lemmaScenarios: readonly AnyScenario[] = [
  defineScenario(commutingEngine, {
    ...COMMUTING,
    id: 'commuting-steps',
    title: 'Steps of two processes',
    summary:
      'Lemma 1: steps of different processes lead to the same configuration in either order.',
    config: { run: COMMIT, prefix: parseMoves('p1'), events: [VOTE, { p: 2, message: null }] },
  }),
  defineScenario(commutingEngine, {
    ...COMMUTING,
    id: 'steps-of-one-process',
    title: 'Two steps of one process',
    summary: 'The order of two steps of the same process can change the result.',
    config: { run: COMMIT, prefix: parseMoves('p1'), events: [VOTE, { p: 0, message: null }] },
  }),
  defineScenario(twinRunsEngine, {
    id: 'indistinguishable-runs',
    title: 'Two runs that look the same',
    summary:
      'Lemma 2: the live processes cannot tell two runs apart if only a crashed input differs.',
    config: ROUNDS.protocol,
    course: continueArgument,
    maxFrames: 60,
    labels: {
      chain: ({ index }) => index === 0,
      'first-crash': ({ state }) => state.hasCrashed,
      'first-decision': ({ state }) => state.examined.length > 0,
      'second-crash': ({ state }) => state.examined.length > 0 && state.exchanges === 0,
      conclusion: ({ state }) => state.isConcluded,
      general: ({ state }) => state.isGeneral,
    },
    phases: { 'p2 crashes': 0, 'p1 crashes': 'second-crash' },
    opening: {
      from: 'chain',
      prompt:
        '000 is 0-valent and 111 is 1-valent. Can both configurations between them be univalent too?',
      buttonLabel: 'Try each crash',
    },
    figures: ['Chain'],
    isUnlisted: true,
    poster: 'conclusion',
  }),
  defineScenario(inputChainEngine, {
    ...CHAIN,
    id: 'input-chain',
    title: 'Lemma 2 for majority rounds',
    summary: 'Lemma 2: a protocol that tolerates one crash has a bivalent initial configuration.',
    config: ROUNDS.protocol,
  }),
  defineScenario(inputChainEngine, {
    ...CHAIN,
    id: 'input-chain-blocking',
    title: 'Lemma 2 for a blocking protocol',
    summary: 'A protocol that blocks after a crash need not have a bivalent initial configuration.',
    config: { name: 'wait-all', processes: 3 },
  }),
  defineScenario(delayProofEngine, {
    id: 'lemma-3-proof',
    title: 'The proof of Lemma 3',
    summary:
      'If no delay kept the configuration bivalent, both cases of Lemma 3 would be contradictory.',
    config: { example: DELAYED_REPORT, exception: DELAYED_VOTE },
    course: stepToEnd,
    maxFrames: PROOF_STEPS.length,
    labels: Object.fromEntries(PROOF_STEPS.map((label, step) => [label, isStep(step)])),
    phases: { claim: 0, flip: 'assumption', 'case 1': 'case-1', 'case 2': 'case-2' },
    opening: {
      from: 'start',
      prompt: 'C is bivalent. Can the scheduler apply e and keep both decisions reachable?',
      buttonLabel: 'Play the proof',
    },
    figures: ['Delay'],
    poster: 'case-2-refuted',
  }),
  defineScenario(delayEngine, {
    ...DELAY,
    id: 'delayed-event',
    title: 'A delayed report',
    summary:
      'Lemma 3: an event can be delayed until applying it leaves the configuration bivalent.',
    config: DELAYED_REPORT,
  }),
  defineScenario(delayEngine, {
    ...DELAY,
    id: 'delayed-vote',
    title: 'A delayed vote',
    summary:
      'Lemma 3 fails for two-phase commit, which does not tolerate a crash of the coordinator.',
    config: DELAYED_VOTE,
    isVariant: true,
  }),
];
