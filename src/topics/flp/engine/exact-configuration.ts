import { encodeConfiguration, type Graph } from './graph.ts';
import {
  type Bit,
  type Envelope,
  type FlpEvent,
  type LocalState,
  type Protocol,
  ProtocolError,
} from './protocol.ts';
import { reduceAndIntern } from './quotient.ts';
import { takeStep } from './step.ts';

/**
 * A run's configuration with real round numbers and the whole buffer. The graph stores a reduced
 * form.
 */
export interface ExactConfiguration {
  readonly localStates: readonly LocalState[];
  /** Undelivered messages, oldest first. */
  readonly buffer: readonly Envelope[];
}

export function createInitialConfiguration(
  protocol: Protocol,
  inputs: readonly Bit[],
): ExactConfiguration {
  const localStates = inputs.map(
    (input, p): LocalState => ({ input, output: null, data: protocol.init(p, input) }),
  );
  return { localStates, buffer: [] };
}

/**
 * Takes one step, receiving the oldest of equal messages. Throws `ProtocolError` if the event is
 * not applicable.
 */
export function applyEvent(
  protocol: Protocol,
  configuration: ExactConfiguration,
  { p, message, coins = '' }: FlpEvent,
): ExactConfiguration {
  const index = configuration.buffer.findIndex(
    (envelope) => envelope.to === p && envelope.message === message,
  );
  if (message !== null && index < 0) throw new ProtocolError(`There is no ${message} for p${p}.`);
  const outcome = takeStep(protocol, p, configuration.localStates[p]!, message, coins);
  if (outcome.coins !== coins) {
    throw new ProtocolError(`p${p} tosses ${outcome.coins.length} coins, not ${coins.length}.`);
  }
  return {
    localStates: configuration.localStates.with(p, outcome.nextState),
    buffer: [...configuration.buffer.filter((_, i) => i !== index), ...outcome.sends],
  };
}

/** Position of a run's configuration in a graph. */
export interface GraphPosition {
  /** Node index; -1 if the configuration is not in the graph. */
  readonly node: number;
  /** Rounds by which the run is ahead of the node. */
  readonly rounds: number;
}

export function locateInGraph(
  { system, nodeByKey }: Graph,
  { localStates, buffer }: ExactConfiguration,
): GraphPosition {
  const allActive = localStates.map(() => true);
  const { configuration, rounds } = reduceAndIntern(system, localStates, buffer, allActive);
  return { node: nodeByKey.get(encodeConfiguration(configuration)) ?? -1, rounds };
}
