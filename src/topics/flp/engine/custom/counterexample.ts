import type { Analysis } from '../analysis.ts';
import { analyseProtocol, type ClassifyProgress } from '../classify.ts';
import {
  applyEvent,
  createInitialConfiguration,
  type ExactConfiguration,
} from '../exact-configuration.ts';
import type { Bit, FlpEvent, Protocol } from '../protocol.ts';
import { listPathEvents } from '../run/analysis-queries.ts';
import { computeReachableIfStopped } from '../stopped.ts';
import { BOTH } from '../valency.ts';
import { findFairLoop } from './loop.ts';
import { ProgramError } from './program.ts';
import { findShortestPath, type RootPath } from './shortest-path.ts';

/**
 * A protocol's failure to solve consensus. By the theorem, one that can decide both values has a
 * `conflict` (disagreement), `waits` for a crashed `p`, or has a fair `loop` after `stem` events.
 * Weaker protocols always decide the `same` value, `never` decide, or get `stuck` without a crash.
 */
export type FailureMode =
  | { readonly kind: 'conflict' }
  | { readonly kind: 'waits'; readonly p: number }
  | { readonly kind: 'loop'; readonly stem: number }
  | { readonly kind: 'same'; readonly value: Bit }
  | { readonly kind: 'never' }
  | { readonly kind: 'stuck' };

/** A failure mode (`fate`) and the shortest run that exhibits it. */
export interface Counterexample {
  readonly fate: FailureMode;
  /** Number of configurations explored. */
  readonly configurations: number;
  /** Number of configurations that exhibit the failure; for a loop, the bivalent ones. */
  readonly cases: number;
  readonly inputs: readonly Bit[];
  /** Events in order; `stops` is the crash of that process. */
  readonly run: readonly (FlpEvent | { readonly stops: number })[];
}

export interface SearchOptions {
  /** Whether to stop exploring at this many configurations, because time or memory runs out. */
  readonly shouldStop?: (configurations: number) => boolean;
}

/** Larger graphs take too long on a phone. */
const MAX_CONFIGURATIONS = 60_000;

/** Explores a protocol and finds how it fails. Throws `ProgramError` if its graph is too large. */
export function* findCounterexample(
  protocol: Protocol,
  { shouldStop = () => false }: SearchOptions = {},
): Generator<ClassifyProgress, Counterexample, void> {
  let isTruncated = false;
  const hasReachedLimit = (n: number) => {
    isTruncated ||= n > MAX_CONFIGURATIONS || shouldStop(n);
    return isTruncated;
  };
  const analysis = yield* analyseProtocol(protocol, { shouldStop: hasReachedLimit });
  const conflict = findShortestPath(analysis, ({ decided }, node) => decided[node] === BOTH);
  if (conflict) return createCounterexample(analysis, { kind: 'conflict' }, conflict);
  if (isTruncated) throw createTooLargeError(analysis.graph.keys.length);
  const trivial = findTrivialFailure(analysis);
  if (trivial) return trivial;
  // With rounds, the loop search is fast and the crash analysis slow.
  const searches = [searchBlockingCrash, searchLoop];
  if (protocol.quotient) searches.reverse();
  for (const search of searches) {
    const found = yield* search(analysis);
    if (found) return found;
  }
  throw new ProgramError('No run was found that beats it, though there has to be one.');
}

type Search = Generator<ClassifyProgress, Counterexample | null, void>;

function* searchLoop(analysis: Analysis): Search {
  const configurations = analysis.graph.keys.length;
  const loops = findFairLoop(analysis);
  let next = loops.next();
  for (; !next.done; next = loops.next()) yield { stage: 'structures', configurations, done: 0 };
  if (!next.value) return null;
  const { inputs, events: run, stem } = next.value;
  const bivalentCount = analysis.reachable.filter((values) => values === BOTH).length;
  return { fate: { kind: 'loop', stem }, configurations, cases: bivalentCount, inputs, run };
}

function* searchBlockingCrash(analysis: Analysis): Search {
  const configurations = analysis.graph.keys.length;
  const task = computeReachableIfStopped(analysis);
  let next = task.next();
  for (; !next.done; next = task.next()) yield { stage: 'crashes', configurations, done: 0 };
  return findBlockingCrash(analysis, next.value);
}

const createTooLargeError = (n: number) =>
  new ProgramError(
    `After ${n.toLocaleString('en')} positions no two machines had decided differently, and there are more. Let it remember less, or keep the number of its round in me.data.round and at the start of each message.`,
  );

/** Finds a `never`, `stuck` or `same` failure, none of which needs the theorem. */
function findTrivialFailure(analysis: Analysis): Counterexample | null {
  const { decided, reachable } = analysis;
  const all = decided.reduce((sum, each) => sum | each, 0);
  if (all === 0)
    return createCounterexample(
      analysis,
      { kind: 'never' },
      findShortestPath(analysis, () => true)!,
    );
  const stuck = findShortestPath(analysis, (_, node) => reachable[node] === 0);
  if (stuck) return createCounterexample(analysis, { kind: 'stuck' }, stuck);
  if (all === BOTH) return null;
  const first = findShortestPath(analysis, (_, node) => decided[node] !== 0)!;
  return createCounterexample(analysis, { kind: 'same', value: all === 1 ? 0 : 1 }, first);
}

/**
 * Finds the nearest configuration from which one crash blocks every decision, preferring a bivalent
 * one.
 */
function findBlockingCrash(
  analysis: Analysis,
  reachableIfStopped: readonly Uint8Array[],
): Counterexample | null {
  for (const isCandidate of [(node: number) => analysis.reachable[node] === BOTH, () => true]) {
    const found = reachableIfStopped
      .map((values, p) => ({
        p,
        path: findShortestPath(analysis, (_, node) => values[node] === 0 && isCandidate(node)),
      }))
      .filter(({ path }) => path !== null)
      .toSorted((a, b) => a.path!.edges.length - b.path!.edges.length)[0];
    if (!found) continue;
    const cases = reachableIfStopped[found.p]!.filter((values) => values === 0).length;
    return createCounterexample(analysis, { kind: 'waits', p: found.p }, { ...found.path!, cases });
  }
  return null;
}

function createCounterexample(
  analysis: Analysis,
  fate: FailureMode,
  { inputs, edges, cases }: RootPath,
): Counterexample {
  const { protocol } = analysis.graph.system;
  const events = listPathEvents(analysis, edges, 0);
  const stoppedProcess = fate.kind === 'waits' ? fate.p : -1;
  const end = events.reduce(
    (configuration, e) => applyEvent(protocol, configuration, e),
    createInitialConfiguration(protocol, inputs),
  );
  const endsInDecision = fate.kind === 'conflict' || fate.kind === 'same';
  const run = [
    ...events,
    ...(stoppedProcess < 0 ? [] : [{ stops: stoppedProcess }]),
    ...(endsInDecision ? [] : listTrailingSteps(protocol, end, stoppedProcess)),
  ];
  return { fate, configurations: analysis.graph.keys.length, cases, inputs, run };
}

const MAX_TRAILING_STEPS = 8;

/** Schedules the live processes round-robin, oldest message first, until nothing changes. */
function listTrailingSteps(
  protocol: Protocol,
  from: ExactConfiguration,
  stoppedProcess: number,
): readonly FlpEvent[] {
  const events: FlpEvent[] = [];
  let configuration = from;
  for (
    let idle = 0, turn = 0;
    idle < protocol.processes && events.length < MAX_TRAILING_STEPS;
    turn += 1
  ) {
    const p = turn % protocol.processes;
    idle += 1;
    if (p === stoppedProcess) continue;
    const message = configuration.buffer.find(({ to }) => to === p)?.message ?? null;
    const next = applyEvent(protocol, configuration, { p, message });
    const isUnchanged = JSON.stringify(next) === JSON.stringify(configuration);
    configuration = next;
    if (isUnchanged) continue;
    events.push({ p, message });
    idle = 0;
  }
  return events;
}
