import type { Configuration, Graph } from './graph.ts';
import type { Envelope, FlpEvent, LocalState, Quotient } from './protocol.ts';
import type { TransitionSystem } from './transition-system.ts';

/** Representative of a class of configurations that are equivalent under a quotient. */
export interface ReducedConfiguration {
  readonly localStates: readonly LocalState[];
  readonly envelopes: readonly Envelope[];
  /** Offset subtracted from all round numbers. */
  readonly rounds: number;
}

/**
 * Applies a quotient. Processes that are not `active` keep their state, and do not count as the
 * slowest.
 */
export function reduceConfiguration(
  quotient: Quotient<unknown> | undefined,
  localStates: readonly LocalState[],
  envelopes: readonly Envelope[],
  active: readonly boolean[],
): ReducedConfiguration {
  if (!quotient) return { localStates, envelopes, rounds: 0 };
  const slowest = Math.min(
    ...localStates.filter((_, p) => active[p]).map((local) => quotient.getPhase(local)),
  );
  const rounds = Math.floor(slowest / quotient.phasesPerRound);
  const relevant = envelopes.filter(
    ({ to, message }) => active[to] && quotient.isRelevant(localStates[to]!, message),
  );
  return {
    localStates: localStates.map((local, p) =>
      active[p] ? quotient.shiftState(local, -rounds) : local,
    ),
    envelopes: relevant.map(({ to, message }) => ({
      to,
      message: quotient.shiftMessage(message, -rounds),
    })),
    rounds,
  };
}

/**
 * Applies the protocol's quotient and converts states and messages to IDs, assigning new ones as
 * needed.
 */
export function reduceAndIntern(
  system: TransitionSystem,
  localStates: readonly LocalState[],
  envelopes: readonly Envelope[],
  active: readonly boolean[],
): { readonly configuration: Configuration; readonly rounds: number } {
  const reduced = reduceConfiguration(system.protocol.quotient, localStates, envelopes, active);
  return {
    configuration: {
      stateIds: reduced.localStates.map((local, p) => system.internState(p, local)),
      buffer: reduced.envelopes
        .map(({ to, message }) => system.internEvent({ p: to, message }))
        .sort((a, b) => a - b),
    },
    rounds: reduced.rounds,
  };
}

/**
 * Event ID of a delivery whose message the quotient has dropped: applicable, but without effect.
 */
export const STALE_EVENT = -1;

/**
 * Returns the ID of a run's event (p, m) at a node that is `rounds` behind the run, or
 * `STALE_EVENT`.
 */
export function toGraphEvent(
  { system, keys }: Graph,
  node: number,
  rounds: number,
  { p, message }: FlpEvent,
): number {
  if (message === null) return p;
  const event = system.internEvent({ p, message: shiftMessage(system, message, -rounds) });
  return keys[node]!.includes(String.fromCharCode(event), system.processes) ? event : STALE_EVENT;
}

/**
 * Returns the ID of a pending event (p, m) after another event's edge, which may shift the
 * message's round or drop it (`STALE_EVENT`).
 */
export function translateDelivery(graph: Graph, edge: number, event: number): number {
  const { system, keys, targets, roundShifts } = graph;
  if (event === STALE_EVENT) return STALE_EVENT;
  const delivery = system.getDelivery(event);
  if (delivery < system.processes || !system.protocol.quotient) return delivery;
  const node = targets[edge]!;
  if (roundShifts[edge] !== 0)
    return toGraphEvent(graph, node, roundShifts[edge]!, system.getEvent(delivery));
  return keys[node]!.includes(String.fromCharCode(delivery), system.processes)
    ? delivery
    : STALE_EVENT;
}

/** Like `translateDelivery`, but keeps the event's coin results. */
export function translateEvent(graph: Graph, edge: number, event: number): number {
  const { system } = graph;
  const delivery = translateDelivery(graph, edge, event);
  if (delivery === STALE_EVENT || system.getDelivery(event) === event) return delivery;
  const { coins } = system.getEvent(event);
  return system.internEvent({ ...system.getEvent(delivery), ...(coins && { coins }) });
}

/** Converts an event ID to the event of a run that is `rounds` ahead of the graph. */
export function toRunEvent({ system }: Graph, event: number, rounds: number): FlpEvent {
  const { message, ...rest } = system.getEvent(event);
  return { ...rest, message: message && shiftMessage(system, message, rounds) };
}

function shiftMessage(system: TransitionSystem, message: string, rounds: number): string {
  return system.protocol.quotient?.shiftMessage(message, rounds) ?? message;
}
