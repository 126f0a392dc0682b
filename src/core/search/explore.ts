import { type Engine, findViolation, type InvariantViolation, type LabEvent } from '../engine.ts';

export interface ExploreOptions<State> {
  /** Maximum number of distinct states. */
  readonly maxStates?: number;
  /** Maximum number of actions from the initial state. */
  readonly maxDepth?: number;
  /** Maximum estimated size of the visited and the queued states, in bytes. */
  readonly maxBytes?: number;
  /** Key by which states are deduplicated. A canonical form gives symmetry reduction. */
  readonly stateKey?: (state: State) => string;
  /** Whether the search goes on after the first violation, as TLC does with `-continue`. */
  readonly continuesAfterViolation?: boolean;
  /** Number of states expanded between two progress reports. */
  readonly sliceSize?: number;
}

export interface ExploreProgress {
  readonly distinct: number;
  readonly generated: number;
  readonly depth: number;
}

/** `generated` counts the initial state and every successor, duplicates too, as TLC does. */
export interface ExploreResult<Action> extends ExploreProgress {
  /** Distinct states first reached at each depth. */
  readonly levels: readonly number[];
  /** False if a limit or a violation ended the search before every state was expanded. */
  readonly complete: boolean;
  /** Message that names the limit which ended the search; `null` if none did. */
  readonly stopped: string | null;
  readonly violation:
    | (InvariantViolation & {
        /** Shortest sequence of actions from the initial state to the violation. */
        readonly actions: readonly Action[];
      })
    | null;
}

/** Edge by which a state was first reached. */
interface Node<Action> {
  readonly parent: number;
  readonly action: Action | null;
}

const DEFAULT_MAX_STATES = 2_000_000;
/** Memory of a search that, together with Node and the error of an estimate, stays below 512 MB. */
export const SEARCH_BYTES = 240 * 2 ** 20;
/** Set entry, node and action of a visited state, as measured for a tiny LSM store. */
const VISITED_BYTES = 320;
/** Least memory of a queued state, which shares most of its parts with its parent. */
const QUEUED_BYTES = 900;

/** A string takes one byte a character if it is Latin-1, and otherwise two. */
const getStringBytes = (text: string): number => text.length * (/[^\0-ÿ]/.test(text) ? 2 : 1);

/**
 * Breadth-first search of every state that the engine can reach, as a generator
 * that reports progress between slices so that a caller can stop it. Because it
 * goes level by level, the first violation found is a shortest one.
 */
export function* explore<C, S, A, E extends LabEvent>(
  engine: Engine<C, S, A, E>,
  config: C,
  seed: number,
  options: ExploreOptions<S> = {},
): Generator<ExploreProgress, ExploreResult<A>, void> {
  const stateKey = options.stateKey ?? ((state: S) => JSON.stringify(state));
  const maxStates = options.maxStates ?? DEFAULT_MAX_STATES;
  const maxBytes = options.maxBytes ?? SEARCH_BYTES;
  const sliceSize = options.sliceSize ?? 2_000;
  const nodes: Node<A>[] = [];
  // States by node index; each is released once expanded, which shortens garbage collection.
  const states: (S | undefined)[] = [];
  const visited = new Set<string>();
  const levels: number[] = [0];
  let keyBytes = 0;
  /** Index of the next node to expand. */
  let next = 0;
  let generated = 0;
  let stopped: string | null = null;
  /** Whether a violation has ended the search. */
  let hasFailed = false;
  let violation: ExploreResult<A>['violation'] = null;

  const visit = (state: S, parent: number, action: A | null, depth: number): void => {
    generated += 1;
    const identity = stateKey(state);
    if (visited.has(identity)) return;
    visited.add(identity);
    keyBytes += getStringBytes(identity);
    nodes.push({ parent, action });
    const queuedBytes = Math.max(QUEUED_BYTES, keyBytes / nodes.length);
    const bytes = keyBytes + nodes.length * VISITED_BYTES + (nodes.length - next) * queuedBytes;
    states.push(state);
    levels[depth] = (levels[depth] ?? 0) + 1;
    const newViolation = violation ? null : findViolation(engine, state);
    if (newViolation) violation = { ...newViolation, actions: tracePath(nodes, nodes.length - 1) };
    if (violation && !options.continuesAfterViolation) hasFailed = true;
    else if (visited.size >= maxStates) stopped = `It reached the limit of ${maxStates} states.`;
    else if (bytes >= maxBytes) {
      stopped = `It reached the limit of ${Math.round(maxBytes / 2 ** 20)} MiB of memory.`;
    }
  };

  visit(engine.init(config, seed), -1, null, 0);
  let depth = 0;
  let levelEnd = nodes.length;
  while (next < nodes.length && !hasFailed && !stopped) {
    if (next === levelEnd) {
      depth += 1;
      levelEnd = nodes.length;
    }
    if (options.maxDepth !== undefined && depth >= options.maxDepth) {
      stopped = `It looked no deeper than ${options.maxDepth} actions.`;
      break;
    }
    const state = states[next] as S;
    states[next] = undefined;
    for (const action of engine.enabled(state)) {
      const successor = engine.step(state, action).state;
      if (successor === state) generated += 1;
      else visit(successor, next, action, depth + 1);
      if (hasFailed || stopped) break;
    }
    next += 1;
    if (next % sliceSize === 0) yield { distinct: visited.size, generated, depth };
  }
  return {
    distinct: visited.size,
    generated,
    depth: levels.length - 1,
    levels,
    complete: !hasFailed && !stopped,
    stopped,
    violation,
  };
}

/** Runs `explore` synchronously to its end. */
export function exploreAll<C, S, A, E extends LabEvent>(
  engine: Engine<C, S, A, E>,
  config: C,
  seed: number,
  options: ExploreOptions<S> = {},
): ExploreResult<A> {
  const search = explore(engine, config, seed, options);
  for (;;) {
    const { done, value } = search.next();
    if (done) return value;
  }
}

function tracePath<A>(nodes: readonly Node<A>[], last: number): readonly A[] {
  const actions: A[] = [];
  for (let i = last; i > 0; i = nodes[i]!.parent) actions.push(nodes[i]!.action!);
  return actions.reverse();
}
