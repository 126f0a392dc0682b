import { formatInteger } from '#core/format.ts';
import { runToEnd } from '#core/slices.ts';
import { Int32List } from './int32-list.ts';
import type { Bit, Protocol } from './protocol.ts';
import { QuotientReducer } from './reducer.ts';
import { TransitionSystem } from './transition-system.ts';

/** A configuration as IDs of a `TransitionSystem`: each process's state, and the message buffer. */
export interface Configuration {
  readonly stateIds: readonly number[];
  /** Multiset of message IDs, sorted ascending. */
  readonly buffer: readonly number[];
}

/**
 * Graph of all reachable configurations (nodes) and the events that change them (edges), in
 * compressed sparse rows: node `i` has the edges from `firstEdge[i]` up to `firstEdge[i + 1]`.
 */
export interface Graph {
  readonly system: TransitionSystem;
  /** Node index by encoded configuration, in order of discovery. */
  readonly nodeByKey: ReadonlyMap<string, number>;
  /** Encoded configuration of each node. */
  readonly keys: readonly string[];
  readonly roots: readonly Root[];
  readonly firstEdge: Int32Array;
  /** Event ID of each edge. */
  readonly events: Int32Array;
  /** Target node of each edge. */
  readonly targets: Int32Array;
  /** Rounds that the quotient subtracted from each edge's target; 0 without a quotient. */
  readonly roundShifts: Int32Array;
}

/** An initial configuration: the input vector and its node. */
export interface Root {
  readonly inputs: readonly Bit[];
  readonly node: number;
}

export interface GraphProgress {
  readonly configurations: number;
  readonly edges: number;
}

/** Thrown when a graph exceeds `maxConfigurations`. */
export class ConfigurationLimitError extends Error {
  override readonly name = 'ConfigurationLimitError';
}

interface ExplorationLimits {
  readonly maxConfigurations?: number;
  /** Configurations between two reports: few, so that a page stays responsive in between. */
  readonly sliceSize?: number;
  /**
   * Whether to stop at this many configurations. The remaining nodes get no edges, and
   * `maxConfigurations` has no default.
   */
  readonly shouldStop?: (configurations: number) => boolean;
}

export interface GraphOptions extends ExplorationLimits {
  /** Input vectors to start from; all by default. */
  readonly inputs?: readonly (readonly Bit[])[];
}

/** A graph explored from arbitrary configurations. */
export interface ReachabilityGraph extends Omit<Graph, 'roots'> {
  /** Node of each start configuration. */
  readonly starts: readonly number[];
}

const DEFAULT_MAX_CONFIGURATIONS = 2_000_000;

/** Encodes a configuration as a map key, one character per ID. */
export function encodeConfiguration({ stateIds, buffer }: Configuration): string {
  const ids = new Array<number>(stateIds.length + buffer.length);
  for (let i = 0; i < stateIds.length; i += 1) ids[i] = stateIds[i]!;
  for (let i = 0; i < buffer.length; i += 1) ids[stateIds.length + i] = buffer[i]!;
  return String.fromCharCode.apply(null, ids);
}

export function getConfiguration(
  { system, keys }: Pick<Graph, 'system' | 'keys'>,
  node: number,
): Configuration {
  const key = keys[node]!;
  const stateIds: number[] = [];
  const buffer: number[] = [];
  for (let i = 0; i < system.processes; i += 1) stateIds.push(key.charCodeAt(i));
  for (let i = stateIds.length; i < key.length; i += 1) buffer.push(key.charCodeAt(i));
  return { stateIds, buffer };
}

/** Lists all input vectors: 0…0 first, p0's input changing slowest. */
export function listInputVectors(processes: number): readonly (readonly Bit[])[] {
  return Array.from({ length: 2 ** processes }, (_, word) =>
    Array.from({ length: processes }, (_, p) => ((word >> (processes - 1 - p)) & 1) as Bit),
  );
}

/**
 * Lists the IDs of the distinct events (p, m) that the buffer allows, and (p, ∅) for every process.
 */
export function listDeliveries(
  system: TransitionSystem,
  { buffer }: Configuration,
): readonly number[] {
  const events: number[] = [];
  for (let p = 0; p < system.processes; p += 1) events.push(p);
  for (const messageId of buffer) if (messageId !== events.at(-1)) events.push(messageId);
  return events;
}

/** Like `listDeliveries`, with a separate event ID for each result of the coin tosses. */
export function listApplicableEvents(
  system: TransitionSystem,
  configuration: Configuration,
): readonly number[] {
  const events: number[] = [];
  for (const delivery of listDeliveries(system, configuration)) {
    const stateId = configuration.stateIds[system.getProcess(delivery)]!;
    for (const event of system.listOutcomes(stateId, delivery)) events.push(event);
  }
  return events;
}

/** Returns the configuration after an event; the same object if the event changes nothing. */
export function applyEventId(
  system: TransitionSystem,
  before: Configuration,
  event: number,
): Configuration {
  const p = system.getProcess(event);
  const effect = system.getEffect(before.stateIds[p]!, event);
  const delivery = system.getDelivery(event);
  const received = delivery >= system.processes;
  if (!received && effect.stateId === before.stateIds[p] && effect.sends.length === 0)
    return before;
  const stateIds = before.stateIds.slice();
  stateIds[p] = effect.stateId;
  return { stateIds, buffer: mergeBuffer(before.buffer, effect.sends, received ? delivery : -1) };
}

/** Returns both lists of message IDs as one, ascending, without one copy of `removed` (or -1). */
function mergeBuffer(
  buffer: readonly number[],
  sends: readonly number[],
  removed: number,
): readonly number[] {
  const merged: number[] = [];
  const removedIndex = buffer.indexOf(removed);
  // Insertion sort: both lists are short and usually sorted, and `sort` has a high fixed cost.
  for (let i = 0; i < buffer.length + sends.length; i += 1) {
    if (i === removedIndex) continue;
    const id = i < buffer.length ? buffer[i]! : sends[i - buffer.length]!;
    let at = merged.length;
    for (; at > 0 && merged[at - 1]! > id; at -= 1) merged[at] = merged[at - 1]!;
    merged[at] = id;
  }
  return merged;
}

/**
 * Explores breadth first from all roots. Throws `ConfigurationLimitError` and the protocol's
 * errors.
 */
export function* explore(
  protocol: Protocol,
  { inputs = listInputVectors(protocol.processes), ...limits }: GraphOptions = {},
): Generator<GraphProgress, Graph, void> {
  const system = new TransitionSystem(protocol);
  const initial = inputs.map((bits) => ({
    stateIds: system.getInitialStateIds(bits),
    buffer: [],
  }));
  const { starts, ...graph } = yield* exploreFrom(system, initial, limits);
  return { ...graph, roots: inputs.map((bits, i) => ({ inputs: bits, node: starts[i]! })) };
}

/** Explores from arbitrary configurations. Process `stopped` (-1 for none) takes no step. */
export function* exploreFrom(
  system: TransitionSystem,
  initial: Iterable<Configuration>,
  {
    shouldStop,
    maxConfigurations = shouldStop ? Number.POSITIVE_INFINITY : DEFAULT_MAX_CONFIGURATIONS,
    sliceSize = 25,
  }: ExplorationLimits = {},
  stopped = -1,
): Generator<GraphProgress, ReachabilityGraph, void> {
  const active = Array.from({ length: system.processes }, (_, p) => p !== stopped);
  const reducer = new QuotientReducer(system, active);
  const nodeByKey = new Map<string, number>();
  const keys: string[] = [];
  const firstEdge = new Int32List();
  const events = new Int32List();
  const targets = new Int32List();
  const roundShifts = new Int32List();
  const visit = (configuration: Configuration): number => {
    const key = encodeConfiguration(configuration);
    const existing = nodeByKey.get(key);
    if (existing !== undefined) return existing;
    if (keys.length >= maxConfigurations)
      throw new ConfigurationLimitError(
        `${system.protocol.id} has more than ${formatInteger(maxConfigurations)} configurations.`,
      );
    nodeByKey.set(key, keys.length);
    return keys.push(key) - 1;
  };
  const starts: number[] = [];
  for (const start of initial) {
    starts.push(visit(reducer.reduce(start).configuration));
    if (starts.length % sliceSize === 0) yield { configurations: keys.length, edges: 0 };
  }
  for (let node = 0; node < keys.length; node += 1) {
    firstEdge.push(events.length);
    if (shouldStop?.(keys.length)) continue;
    const before = getConfiguration({ system, keys }, node);
    for (const event of listApplicableEvents(system, before)) {
      if (!active[system.getProcess(event)]) continue;
      const next = applyEventId(system, before, event);
      if (next === before) continue;
      if (!reducer.isWithinLead(next)) continue;
      const reduced = reducer.reduce(next);
      events.push(event);
      targets.push(visit(reduced.configuration));
      roundShifts.push(reduced.rounds);
    }
    if (node % sliceSize === sliceSize - 1)
      yield { configurations: keys.length, edges: events.length };
  }
  firstEdge.push(events.length);
  return {
    system,
    nodeByKey,
    keys,
    starts,
    firstEdge: firstEdge.toArray(),
    events: events.toArray(),
    targets: targets.toArray(),
    roundShifts: roundShifts.toArray(),
  };
}

/** Runs `explore` to completion. */
export function buildGraph(protocol: Protocol, options?: GraphOptions): Graph {
  return runToEnd(explore(protocol, options));
}
