import { capitalize } from '#core/format.ts';
import { getHolePunchers, getOutcome } from '../connect.ts';
import { formatEndpoint } from '../net/address.ts';
import { getNodeName } from '../net/reasons.ts';
import type { NetState } from '../net/types.ts';
import { formatDuration } from './action-rules.ts';
import type { TraversalState } from './types.ts';

const PATH_PHRASES = {
  direct: 'directly',
  punched: 'through punched holes',
  birthday: 'by a lucky guess',
};

/** Describes how a run ended, and which device caused a failure. */
export function describeOutcome({ config, net, lastDrop }: TraversalState): string {
  const { connected, path, learned, reason } = getOutcome(net, lastDrop);
  if (!connected || !path) {
    return `No way was found. ${reason ? `The last word: ${reason}.` : ''}`.trim();
  }
  if (path === 'relayed')
    return `A and B meet only over the relay. ${explainRelayFallback(net, lastDrop)}`.trim();
  const seen = learned ? ', at an address that nobody had offered' : '';
  const lost = getHolePunchers(net).some(({ afterPause }) => afterPause === 'awaited');
  const shut = lost
    ? ` But after ${formatDuration(config.pause)} of silence a door is shut, and nothing comes through any more.`
    : '';
  return `A and B meet, ${PATH_PHRASES[path]}${seen}.${shut}`;
}

/** Explains from the NAT tables why no direct path exists; empty if they do not show it. */
function explainRelayFallback(net: NetState, lastDrop: TraversalState['lastDrop']): string {
  const { devices } = net.topology;
  const name = (id: string) => getNodeName(net.topology, id);
  const blocked = Object.values(devices).find(({ rules }) => rules.udp === 'blocked');
  if (blocked) return `${capitalize(blocked.name)} lets no UDP out.`;
  const splitDevices = Object.keys(devices).filter((id) => hasSplitMapping(net, id));
  const early = splitDevices.find((id) => net.tables[id]!.localFlows.length > 0);
  if (early) {
    const [own, other] = getOwnerAndPeer(early);
    return `${other}’s packet came too early: ${name(early)} took it for its own, and has given ${own} another port since.`;
  }
  if (lastDrop?.reason.code === 'no-hairpin') {
    return `Both are behind one ${name(lastDrop.where)}, which does not send back in what is meant for its own address.`;
  }
  const [one, two] = splitDevices;
  if (one && two) {
    return `${capitalize(name(one))} and ${name(two)} each open another port for each peer, and the other knocks at the one made for the server.`;
  }
  if (one) {
    return `${capitalize(name(one))} opens another port for each peer, and ${getOwnerAndPeer(one)[1]} knocks at the one made for the server.`;
  }
  return '';
}

const getOwnerAndPeer = (device: string) => (device.endsWith('-b') ? ['B', 'A'] : ['A', 'B']);

/** Whether a device maps one internal socket to several external ports. */
function hasSplitMapping({ tables }: NetState, device: string): boolean {
  const seen = new Map<string, number>();
  return tables[device]!.mappings.some(({ inside, outside, protocol }) => {
    const socket = `${protocol} ${formatEndpoint(inside)}`;
    const other = seen.get(socket);
    seen.set(socket, outside.port);
    return other !== undefined && other !== outside.port;
  });
}
