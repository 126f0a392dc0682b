import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { flpEngine } from '../engine/run/engine.ts';
import {
  createScriptedRun,
  type FlpFrame,
  hasCrash,
  hasDecision,
  isAtStep,
} from './scripted-run.ts';

const COMMIT = { name: 'two-phase-commit-timeout', processes: 3 } as const;
const COMMON_OPTIONS = { isVariant: true, figures: ['Scheduler'] } as const;

const hasInputs = (inputs: string) => (frame: FlpFrame) => frame.state.inputs.join('') === inputs;
const isFrame = (index: number) => (frame: FlpFrame) => frame.index === index;

/** Adjacent input vectors, and which of them are bivalent. */
const LEMMA_2_SCENARIOS: readonly AnyScenario[] = [
  defineScenario(flpEngine, {
    ...COMMON_OPTIONS,
    ...createScriptedRun({
      protocol: COMMIT,
      inputs: '000',
      moves: 'set 100 · set 110 · set 111 · p0 · p0',
    }),
    id: 'cube-commit',
    title: 'The inputs of two-phase commit with a timeout',
    summary: 'Of eight inputs one is open: where all have voted yes, a timeout still says no.',
    labels: { start: isAtStep(0), open: hasInputs('111'), decided: hasDecision(0) },
    poster: 'open',
  }),
  defineScenario(flpEngine, {
    ...COMMON_OPTIONS,
    ...createScriptedRun({
      protocol: { name: 'wait-all', processes: 3 },
      inputs: '000',
      moves: 'set 001 · set 011 · set 111 · p1 · p2 V1 1 · p1 V1 2',
    }),
    id: 'cube-wait',
    title: 'The inputs of a protocol that waits for all',
    summary: 'No inputs are open, and without the process whose input matters nobody decides.',
    labels: { start: isAtStep(0), split: hasInputs('011'), waiting: isFrame(6) },
    poster: 'split',
  }),
  defineScenario(flpEngine, {
    ...COMMON_OPTIONS,
    ...createScriptedRun({
      protocol: { name: 'majority-rounds', processes: 3, tie: 'one', lead: 2 },
      inputs: '111',
      // Only the first inputs are analysed in advance, so captions omit the valency.
      game: true,
      moves: 'set 011 · set 010 · set 000 · set 001 · p0 · p1 R1 0 · p0 R1 0 · p0 P1 0',
    }),
    id: 'cube-rounds',
    title: 'The inputs of majority rounds',
    summary: 'Three of eight inputs are open, and whoever stops, the others can decide.',
    labels: { start: isAtStep(0), open: hasInputs('010'), decided: hasDecision(0) },
    poster: 'open',
  }),
  defineScenario(flpEngine, {
    ...COMMON_OPTIONS,
    ...createScriptedRun({
      protocol: { name: 'wait-majority', processes: 3 },
      inputs: '000',
      moves: 'set 100 · set 110 · set 111 · p0 · p1 V1 0',
    }),
    id: 'cube-majority',
    title: 'The inputs of wait for two of three',
    summary: 'Three of eight inputs are open; that two may decide differently is another matter.',
    labels: { start: isAtStep(0), open: hasInputs('110'), decided: hasDecision(1) },
    poster: 'open',
  }),
];

/** Events of two processes, applied in both orders. */
const LEMMA_1_SCENARIOS: readonly AnyScenario[] = [
  defineScenario(flpEngine, {
    ...COMMON_OPTIONS,
    ...createScriptedRun({
      protocol: COMMIT,
      inputs: '111',
      moves: 'p1 · p2 · p0 V1 · p0 V1 · p1 D1 · p2 D1',
    }),
    id: 'diamond-commit',
    title: 'Both orders, in two-phase commit with a timeout',
    summary: 'Events of two processes may change places; two events of one may not.',
    labels: {
      start: isAtStep(0),
      'one-order': isAtStep(1),
      closed: isAtStep(2),
      'one-process': isAtStep(3),
    },
    poster: 'one-order',
  }),
  defineScenario(flpEngine, {
    ...COMMON_OPTIONS,
    ...createScriptedRun({
      protocol: { name: 'majority-rounds', processes: 3, tie: 'one', lead: 3 },
      inputs: '001',
      moves: 'p0 · p1 · p2 · p0 R1 0 · p1 R1 1 · p2 R1 0',
    }),
    id: 'diamond-rounds',
    title: 'Both orders, in majority rounds',
    summary: 'A step sends as well, and what it sends does not disturb another process’s step.',
    labels: {
      start: isAtStep(0),
      'one-order': isAtStep(1),
      closed: isAtStep(2),
      last: isAtStep(6),
    },
    poster: 'closed',
  }),
];

/** Critical configurations whose process stops, and an event that can be deferred. */
const LEMMA_3_SCENARIOS: readonly AnyScenario[] = [
  defineScenario(flpEngine, {
    ...COMMON_OPTIONS,
    ...createScriptedRun({
      protocol: COMMIT,
      inputs: '111',
      moves: 'p1 · p0 V1 · p2 · stop p0 · p1 · p2',
    }),
    id: 'hook-commit',
    title: 'The hook of two-phase commit with a timeout',
    summary: 'Two events of p0, of which the first settles it; when p0 stops, nobody else can.',
    labels: { start: isAtStep(0), hook: isAtStep(3), stopped: hasCrash, waiting: isAtStep(5) },
    poster: 'hook',
  }),
  defineScenario(flpEngine, {
    ...COMMON_OPTIONS,
    ...createScriptedRun({
      protocol: { name: 'paxos', processes: 2, ballots: 2 },
      inputs: '10',
      moves: 'p0 · p1 1a:1 · p1 · stop p0 · p1',
    }),
    id: 'hook-paxos',
    title: 'The hook of Paxos with two members',
    summary: 'A promise and a higher ballot are on their way to p0: which comes first?',
    labels: { start: isAtStep(0), hook: isAtStep(3), stopped: hasCrash, waiting: isAtStep(4) },
    poster: 'hook',
  }),
  defineScenario(flpEngine, {
    ...COMMON_OPTIONS,
    ...createScriptedRun({
      protocol: { name: 'majority-rounds', processes: 3, tie: 'one', lead: 2 },
      inputs: '001',
      moves: 'p0 · p1 R1 0 · p0 P1 0 · p2 · p0 R1 1 · p2 P1 ⊥ · p2 P1 0',
    }),
    id: 'lens-rounds',
    title: 'Majority rounds, 001: a way round for a message',
    summary: 'Delivered now it settles the vote; after three other events it no longer does.',
    labels: { start: isAtStep(0), waits: isAtStep(3), kept: isAtStep(7) },
    poster: 'waits',
  }),
  defineScenario(flpEngine, {
    ...COMMON_OPTIONS,
    ...createScriptedRun({ protocol: COMMIT, inputs: '111', moves: 'p1 · p0 V1 · p2 · p0 V1' }),
    id: 'lens-commit',
    title: 'Two-phase commit with a timeout: no way round',
    summary: 'Wherever the last vote is delivered, it settles the matter.',
    labels: { start: isAtStep(0), critical: isAtStep(3), settled: isAtStep(4) },
    poster: 'critical',
  }),
];

/** Scenarios that demonstrate the three lemmas of the proof. */
export const proofScenarios: readonly AnyScenario[] = [
  ...LEMMA_2_SCENARIOS,
  ...LEMMA_1_SCENARIOS,
  ...LEMMA_3_SCENARIOS,
];
