import { capitalize } from '#core/format.ts';
import { formatPacketName } from '../../engine/traversal/packets.ts';
import { findAllocation } from '../../engine/traversal/turn.ts';
import type { Cast } from './cast.ts';
import type { NetworkScene } from './draw-network.ts';
import { getHistory, type NetFrame } from './history.ts';
import type { Layout } from './layout.ts';
import { describeAllocation } from './turn-server.ts';

/** Describes one frame of the picture for screen readers. */
export function describeNetwork(
  frames: readonly NetFrame[],
  index: number,
  cast: Cast,
  layout: Layout,
  { cards, packets, lines }: NetworkScene,
) {
  const { net } = frames[index]!.state;
  const fields = cards[0]?.fields.map(
    ({ name, value, rewritten }) => `${name} ${rewritten ? `${rewritten}, was ${value}` : value}`,
  );
  const payload = cards[0]?.payload;
  return {
    [`Packet: ${cards[0]?.title}`]: [
      ...(fields ?? []),
      ...(payload ? [`${payload.text} ${payload.address}`] : []),
    ].join('; '),
    Dropped: getHistory(frames, index).drops.map(({ event }) =>
      formatPacketName(net, event.packet),
    ),
    'Path between the hosts': lines.some(({ kind }) => kind === 'working') && 'works',
    Devices: [
      ['Device', 'Address', 'Mapped ports'],
      ...layout.hosts
        .map(({ id }) => net.topology.hosts[id]!)
        .map(({ name, ip }) => [name, ip, 'none']),
      ...layout.walls.map(({ device: { id, name, pool } }) => {
        const ports = new Set(net.tables[id]!.mappings.map(({ outside }) => outside.port));
        return [capitalize(name), pool[0] ?? 'none', [...ports].join(', ') || 'none'];
      }),
    ],
    ...(cast.turn && Object.fromEntries(describeAllocation(findAllocation(net)))),
    'Packets in flight': packets.flatMap(({ key, name }) => (key === null ? [] : name)),
  };
}
