import type { BirthdayState } from '#topics/nat/engine/birthday/types.ts';
import type { InspectorState } from '#topics/nat/engine/inspector/types.ts';
import type { MatrixState } from '#topics/nat/engine/matrix/types.ts';
import type { NetState } from '#topics/nat/engine/net/types.ts';
import type { TraversalState } from '#topics/nat/engine/traversal/types.ts';

type State = Pick<TraversalState, 'net'> | BirthdayState | InspectorState | MatrixState;

/** Packets in flight, the mappings and permissions of each device, and the path that each peer found. */
function netFacts({ now, queue, tables, agents }: NetState) {
  return {
    milliseconds: now,
    packets: queue
      .flatMap((task) => ('packet' in task ? [`${task.packet.by} ${task.packet.payload.is}`] : []))
      .sort(),
    protocols: [
      ...new Set(queue.flatMap((task) => ('packet' in task ? task.packet.protocol : []))),
    ].sort(),
    rows: Object.entries(tables).map(
      ([device, { mappings }]) =>
        `${device} ${mappings.length}/${mappings.flatMap(({ filterRules }) => filterRules).length}`,
    ),
    paths: Object.values(agents).flatMap((agent) => ('path' in agent ? [agent.path] : [])),
  };
}

export function natFacts(state: State): unknown {
  if ('net' in state) return netFacts(state.net);
  if ('cells' in state) {
    const paths = Object.entries(state.cells).map(([pair, { outcome }]) => [pair, outcome.path]);
    return { paths: Object.fromEntries(paths) };
  }
  if ('guesses' in state) {
    const { config, openedCount, guessCount, hits } = state;
    const limits = [config.sockets, config.probes];
    return { sockets: openedCount, guesses: guessCount, runs: hits.length, limits };
  }
  const { message, field, unmaskedBytes, flippedBit } = state;
  return { bytes: message.length / 2, field, uncovered: unmaskedBytes, flipped: flippedBit };
}
