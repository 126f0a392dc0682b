import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { flpEngine } from './engine/run/engine.ts';
import { decides, type FlpFrame, scheduled, steps, stops } from './scheduled.ts';

const COMMIT = { name: 'two-phase-commit-timeout', processes: 3 } as const;
const SHOWN = { isVariant: true, figures: ['Scheduler'] } as const;

const hasInputs = (inputs: string) => (frame: FlpFrame) => frame.state.inputs.join('') === inputs;
const isFrame = (index: number) => (frame: FlpFrame) => frame.index === index;

/** Lemma 2: neighbouring inputs, and where both values can still be decided. */
const INPUTS: readonly AnyScenario[] = [
  defineScenario(flpEngine, {
    ...SHOWN,
    ...scheduled({
      protocol: COMMIT,
      inputs: '000',
      moves: 'set 100 · set 110 · set 111 · p0 · p0',
    }),
    id: 'cube-commit',
    title: 'The inputs of two-phase commit with a timeout',
    summary: 'Of eight inputs one is open: where all have voted yes, a timeout still says no.',
    labels: { start: steps(0), open: hasInputs('111'), decided: decides(0) },
    poster: 'open',
  }),
  defineScenario(flpEngine, {
    ...SHOWN,
    ...scheduled({
      protocol: { name: 'wait-all', processes: 3 },
      inputs: '000',
      moves: 'set 001 · set 011 · set 111 · p1 · p2 V1 1 · p1 V1 2',
    }),
    id: 'cube-wait',
    title: 'The inputs of a protocol that waits for all',
    summary: 'No inputs are open, and without the process whose input matters nobody decides.',
    labels: { start: steps(0), split: hasInputs('011'), waiting: isFrame(6) },
    poster: 'split',
  }),
  defineScenario(flpEngine, {
    ...SHOWN,
    ...scheduled({
      protocol: { name: 'majority-rounds', processes: 3, tie: 'one', lead: 2 },
      inputs: '111',
      // What can be decided is worked out beforehand for the first inputs alone, so no caption says it.
      game: true,
      moves: 'set 011 · set 010 · set 000 · set 001 · p0 · p1 R1 0 · p0 R1 0 · p0 P1 0',
    }),
    id: 'cube-rounds',
    title: 'The inputs of majority rounds',
    summary: 'Three of eight inputs are open, and whoever stops, the others can decide.',
    labels: { start: steps(0), open: hasInputs('010'), decided: decides(0) },
    poster: 'open',
  }),
  defineScenario(flpEngine, {
    ...SHOWN,
    ...scheduled({
      protocol: { name: 'wait-majority', processes: 3 },
      inputs: '000',
      moves: 'set 100 · set 110 · set 111 · p0 · p1 V1 0',
    }),
    id: 'cube-majority',
    title: 'The inputs of wait for two of three',
    summary: 'Three of eight inputs are open; that two may decide differently is another matter.',
    labels: { start: steps(0), open: hasInputs('110'), decided: decides(1) },
    poster: 'open',
  }),
];

/** Lemma 1: events of two processes in both orders. */
const ORDERS: readonly AnyScenario[] = [
  defineScenario(flpEngine, {
    ...SHOWN,
    ...scheduled({
      protocol: COMMIT,
      inputs: '111',
      moves: 'p1 · p2 · p0 V1 · p0 V1 · p1 D1 · p2 D1',
    }),
    id: 'diamond-commit',
    title: 'Both orders, in two-phase commit with a timeout',
    summary: 'Events of two processes may change places; two events of one may not.',
    labels: { start: steps(0), 'one-order': steps(1), closed: steps(2), 'one-process': steps(3) },
    poster: 'one-order',
  }),
  defineScenario(flpEngine, {
    ...SHOWN,
    ...scheduled({
      protocol: { name: 'majority-rounds', processes: 3, tie: 'one', lead: 3 },
      inputs: '001',
      moves: 'p0 · p1 · p2 · p0 R1 0 · p1 R1 1 · p2 R1 0',
    }),
    id: 'diamond-rounds',
    title: 'Both orders, in majority rounds',
    summary: 'A step sends as well, and what it sends does not disturb another process’s step.',
    labels: { start: steps(0), 'one-order': steps(1), closed: steps(2), last: steps(6) },
    poster: 'closed',
  }),
];

/** Lemma 3: critical configurations whose process stops, and an event that can be put off. */
const DELAYS: readonly AnyScenario[] = [
  defineScenario(flpEngine, {
    ...SHOWN,
    ...scheduled({
      protocol: COMMIT,
      inputs: '111',
      moves: 'p1 · p0 V1 · p2 · stop p0 · p1 · p2',
    }),
    id: 'hook-commit',
    title: 'The hook of two-phase commit with a timeout',
    summary: 'Two events of p0, of which the first settles it; when p0 stops, nobody else can.',
    labels: { start: steps(0), hook: steps(3), stopped: stops, waiting: steps(5) },
    poster: 'hook',
  }),
  defineScenario(flpEngine, {
    ...SHOWN,
    ...scheduled({
      protocol: { name: 'paxos', processes: 2, ballots: 2 },
      inputs: '10',
      moves: 'p0 · p1 1a:1 · p1 · stop p0 · p1',
    }),
    id: 'hook-paxos',
    title: 'The hook of Paxos with two members',
    summary: 'A promise and a higher ballot are on their way to p0: which comes first?',
    labels: { start: steps(0), hook: steps(3), stopped: stops, waiting: steps(4) },
    poster: 'hook',
  }),
  defineScenario(flpEngine, {
    ...SHOWN,
    ...scheduled({
      protocol: { name: 'majority-rounds', processes: 3, tie: 'one', lead: 2 },
      inputs: '001',
      moves: 'p0 · p1 R1 0 · p0 P1 0 · p2 · p0 R1 1 · p2 P1 ⊥ · p2 P1 0',
    }),
    id: 'lens-rounds',
    title: 'Majority rounds, 001: a way round for a message',
    summary: 'Delivered now it settles the vote; after three other events it no longer does.',
    labels: { start: steps(0), waits: steps(3), kept: steps(7) },
    poster: 'waits',
  }),
  defineScenario(flpEngine, {
    ...SHOWN,
    ...scheduled({ protocol: COMMIT, inputs: '111', moves: 'p1 · p0 V1 · p2 · p0 V1' }),
    id: 'lens-commit',
    title: 'Two-phase commit with a timeout: no way round',
    summary: 'Wherever the last vote is delivered, it settles the matter.',
    labels: { start: steps(0), critical: steps(3), settled: steps(4) },
    poster: 'critical',
  }),
];

/** The three lemmas of the proof, each on protocols that are run. */
export const proofScenarios: readonly AnyScenario[] = [...INPUTS, ...ORDERS, ...DELAYS];
