import { createDraw } from '#core/random.ts';
import { mapProgress, type SlicedTask } from '#core/slices.ts';
import type { ClassifyProgress } from '../classify.ts';
import { applyEvent, createInitialConfiguration } from '../exact-configuration.ts';
import { type Bit, ProtocolError } from '../protocol.ts';
import { TransitionSystem } from '../transition-system.ts';
import { BOTH, toValueSet, type ValueSet } from '../valency.ts';
import { meterProtocol } from './budget.ts';
import type { Exploration } from './counterexample.ts';
import { ProgramError } from './program.ts';
import type { Run } from './record.ts';
import { Walk } from './walk.ts';

/**
 * Decisions that an input vector can reach. Those that end in `-found` are results of an incomplete
 * search, so further decisions may be reachable.
 */
export type InputValency =
  'bivalent' | 'zero' | 'one' | 'blocked' | 'zero-found' | 'one-found' | 'none-found';

/** Valency of each input vector, such as “011”. */
export type InputValencies = readonly (readonly [inputs: string, valency: InputValency])[];

/** Valencies by `ValueSet`. */
const PROVED: readonly InputValency[] = ['blocked', 'zero', 'one', 'bivalent'];
const FOUND: readonly InputValency[] = ['none-found', 'zero-found', 'one-found', 'bivalent'];

const RUNS_PER_INPUT = 200;
const MAX_RUN_STEPS = 200;

/**
 * Finds the valency of each input vector. Beyond a truncated exploration, it adds the decisions of a
 * run that is already known, and those of random runs.
 */
export function* findInputValencies(
  exploration: Exploration,
  known: Run | null,
): SlicedTask<ClassifyProgress, InputValencies> {
  const { analysis, isTruncated } = exploration;
  const { roots, keys } = analysis.graph;
  const values = roots.map(({ node }) => analysis.reachable[node]!);
  const names = roots.map(({ inputs }) => inputs.join(''));
  if (isTruncated) {
    if (known) values[names.indexOf(known.inputs.join(''))]! |= getDecisions(exploration, known);
    const progress = { stage: 'structures', configurations: keys.length, done: 0 } as const;
    yield* mapProgress(addSampledDecisions(exploration, values), () => progress);
  }
  return names.map((name, i) => [name, (isTruncated ? FOUND : PROVED)[values[i]!]!]);
}

function getDecisions({ protocol }: Exploration, { inputs, run }: Run): number {
  const { localStates } = run.reduce(
    (before, event) => ('p' in event ? applyEvent(protocol, before, event) : before),
    createInitialConfiguration(protocol, inputs),
  );
  return localStates.reduce(
    (all, { output }) => all | (output === null ? 0 : toValueSet(output)),
    0,
  );
}

/** Adds to the `ValueSet` of each root what seeded random runs decide. The roots take turns. */
function* addSampledDecisions(
  { protocol, analysis, limit }: Exploration,
  values: number[],
): Generator<void, void, void> {
  const metered = meterProtocol(protocol, limit / 8);
  const system = new TransitionSystem(metered);
  const draw = createDraw(1);
  for (let attempt = 0; attempt < RUNS_PER_INPUT; attempt += 1) {
    for (const [i, { inputs }] of analysis.graph.roots.entries()) {
      if (metered.isExhausted()) return;
      if (values[i] === BOTH) continue;
      yield;
      try {
        values[i]! |= sampleDecision(system, inputs, draw);
      } catch (error) {
        // A step that fails beyond the search ends the samples, and leaves the verdict as it is.
        if (error instanceof ProgramError || error instanceof ProtocolError) return;
        throw error;
      }
    }
  }
}

/** Plays a random run up to its first decision. Runs differ in their slow process and rate of timeouts. */
function sampleDecision(
  system: TransitionSystem,
  inputs: readonly Bit[],
  draw: (count: number) => number,
): ValueSet {
  const { processes } = system;
  const walk = new Walk(system, inputs);
  const slow = draw(processes + 1);
  const slowSteps = draw(MAX_RUN_STEPS / 2);
  const stepsPerTimeout = draw(2) ? 4 : 40;
  for (let step = 0; step < MAX_RUN_STEPS; step += 1) {
    const isActive = (p: number): boolean => p !== slow || step >= slowSteps;
    const ready = walk.buffer.filter(({ id }) => isActive(system.getProcess(id)));
    const isTimeout = ready.length === 0 || draw(stepsPerTimeout) === 0;
    const event = isTimeout ? draw(processes) : ready[draw(ready.length)]!.id;
    if (isActive(system.getProcess(event))) walk.apply(event);
    const output = walk.outputs.find((each) => each !== null);
    if (output !== undefined) return toValueSet(output);
  }
  return 0;
}
