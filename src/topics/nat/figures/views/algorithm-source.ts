import { capitalize, formatCount } from '#core/format.ts';
import type {
  AlgorithmLine,
  AlgorithmSource,
  SettingMenu,
} from '#player/views/algorithm/source.ts';
import { StepNotes } from '#player/views/algorithm/step-notes.ts';
import { DEVICE_SLOTS } from '../../engine/custom-network/device-chain.ts';
import { withSlotBehavior } from '../../engine/custom-network/settings.ts';
import { formatEndpoint, isSameEndpoint } from '../../engine/net/address.ts';
import { listReservedPorts, sharesPorts } from '../../engine/net/ports.ts';
import type { Device, FilterRule, NetEvent, NetState, Packet } from '../../engine/net/types.ts';
import type { traversalEngine } from '../../engine/traversal/engine.ts';
import { listInFlight } from '../../engine/traversal/packets.ts';
import type { DropEvent } from '../../engine/traversal/types.ts';
import type { TraversalFrame } from '../../scenarios/peer.ts';

/**
 * What a NAT or firewall does with a packet. The menus are those of the device that has it,
 * unless the reader has chosen another.
 */

const LINES = [
  { id: 'outbound', depth: 0, text: 'Outbound packet' },
  { id: 'request', depth: 1, text: 'if it requests a mapping: grant a free port', isFolded: true },
  {
    id: 'no-hairpin',
    depth: 1,
    text: 'if it is for this NAT, without hairpin: drop',
    isFolded: true,
  },
  { id: 'out-blocked', depth: 1, text: 'if UDP is blocked: drop', isFolded: true },
  { id: 'key', depth: 1, text: 'key = source endpoint +', setting: 'mapping' },
  { id: 'lookup', depth: 1, text: 'if no mapping has this key:' },
  { id: 'reserve', depth: 2, text: 'rule out ports forwarded to other sockets', isFolded: true },
  { id: 'pick', depth: 2, text: 'pick', setting: 'ports' },
  { id: 'no-port', depth: 2, text: 'if there is none: drop', isFolded: true },
  { id: 'create', depth: 2, text: 'create the mapping' },
  { id: 'allow', depth: 1, text: 'in it, allow replies from', setting: 'filtering' },
  { id: 'out-timer', depth: 1, text: 'restart that entry’s timeout' },
  { id: 'out-send', depth: 1, text: 'source = public endpoint; send' },
  { id: 'inbound', depth: 0, text: 'Inbound packet' },
  { id: 'in-blocked', depth: 1, text: 'if UDP is blocked: drop', isFolded: true },
  { id: 'find', depth: 1, text: 'find the mappings of the destination' },
  { id: 'match', depth: 1, text: 'if one allows the source:' },
  { id: 'in-timer', depth: 2, text: '', setting: 'refreshInbound', isFolded: true },
  { id: 'in-send', depth: 2, text: 'destination = private endpoint; send; stop' },
  { id: 'forward', depth: 1, text: 'if the port is forwarded: map it; send; stop', isFolded: true },
  { id: 'record', depth: 1, text: '', setting: 'input' },
  { id: 'drop', depth: 1, text: 'drop' },
  { id: 'timeout', depth: 0, text: 'When a timeout ends' },
  { id: 'delete', depth: 1, text: 'delete the entry, and an empty mapping' },
  // Last, because a low view closes the later blocks first.
  { id: 'state', depth: 0, text: 'In memory, lost in a restart' },
  { id: 'state-mappings', depth: 1, text: 'mappings: key → private and public endpoint' },
  { id: 'state-entries', depth: 1, text: 'entries of a mapping: allowed source, timeout' },
] as const satisfies readonly AlgorithmLine[];

type Notes = StepNotes<(typeof LINES)[number]['id']>;
type EventOf<Kind> = Extract<NetEvent, { kind: Kind }>;

const MENUS = {
  mapping: {
    title: 'Mapping',
    options: {
      'endpoint-independent': 'nothing else',
      'address-dependent': 'destination address',
      'address-and-port-dependent': 'destination address and port',
    },
  },
  ports: {
    title: 'Public port',
    options: {
      preserve: 'the same port, if free',
      sequential: 'the next free port',
      random: 'a random free port',
      linux: 'a free port, as Linux does',
      static: 'the same port if free, or none',
    },
  },
  filtering: {
    title: 'Filtering',
    options: {
      'endpoint-independent': 'anyone',
      'address-dependent': 'that address',
      'address-and-port-dependent': 'that address and port',
    },
  },
  input: {
    title: 'Unsolicited packets',
    options: {
      drop: 'keep no record of the packet',
      accept: 'record it, which occupies the port',
      reject: 'answer with an error',
    },
  },
  refreshInbound: {
    title: 'Inbound refresh',
    options: { false: 'leave that entry’s timeout', true: 'restart that entry’s timeout' },
  },
} as const;

const formatScope = (scope: string): string => (scope === '*' ? 'anyone' : scope);
const formatTimeLeft = ({ now }: NetState, { expires }: FilterRule): string =>
  `${Math.round((expires - now) / 1000)} s left`;

function findEntry({ tables }: NetState, event: EventOf<'map' | 'pass'>) {
  const mapping = tables[event.device]!.mappings.find(({ id }) => id === event.mapping);
  return { mapping, rule: mapping?.filterRules.find(({ id }) => id === event.permission) };
}

/** A device that changes no address sends the packet on in the same step. */
const isRewritePending = (net: NetState, { id }: Packet): boolean =>
  listInFlight(net).some(({ kind, packet }) => kind !== 'cross' && packet.id === id);

function readMapping(notes: Notes, net: NetState, event: EventOf<'map'>): void {
  const { mapping, rule } = findEntry(net, event);
  if (!mapping || !rule) return;
  const [{ port }, scope] = [mapping.outside, mapping.destinationScope];
  notes.run('key', `:${mapping.inside.port}${scope === '*' ? '' : ` + ${scope}`}`);
  notes.run('lookup', event.made ? 'none has' : `:${port} has`);
  if (event.made) {
    const device = net.topology.devices[event.device]!;
    const reserved = listReservedPorts(device, mapping.inside).map((each) => `:${each}`);
    if (device.forwards?.length)
      notes.run(
        'reserve',
        sharesPorts(device) ? 'not on Linux or pf' : reserved.join(' ') || 'none',
      );
    notes.run('pick', event.taken === null ? `:${port}` : `:${event.taken} is taken; :${port}`);
    notes.pass('no-port');
    notes.run('create', `:${mapping.inside.port} ↔ :${port}`);
  }
  notes.run('allow', formatScope(rule.remote));
  notes.run('out-timer', formatTimeLeft(net, rule));
  if (!isRewritePending(net, event.packet)) notes.run('out-send', 'unchanged');
}

function readAdmission(
  notes: Notes,
  before: NetState,
  net: NetState,
  event: EventOf<'pass'>,
): void {
  const { mapping, rule } = findEntry(net, event);
  const { port } = event.packet.to;
  if (mapping?.forwarded && !findEntry(before, event).mapping) {
    notes.run('find', `:${port}`);
    notes.run('match', 'none does');
    notes.run('forward', `to ${formatEndpoint(mapping.inside)}`);
    return;
  }
  notes.run('find', `:${port}`);
  notes.run('match', rule ? `allows ${formatScope(rule.remote)}` : 'a port mapping');
  if (rule) notes.run('in-timer', formatTimeLeft(net, rule));
  if (!isRewritePending(net, event.packet)) notes.run('in-send', 'unchanged');
}

/** Returns the block that has dropped a packet; `null` if the device's rules were not the cause. */
function readDrop(
  notes: Notes,
  net: NetState,
  event: DropEvent,
  before: NetState,
): 'outbound' | 'inbound' | null {
  const { packet, where, reason } = event;
  switch (reason.code) {
    case 'udp-blocked': {
      const task = listInFlight(before).find((each) => each.packet.id === packet.id);
      const isOutbound =
        task?.kind === 'cross' && task.realm === net.topology.devices[where]!.insideRealm;
      notes.run(isOutbound ? 'out-blocked' : 'in-blocked', 'dropped');
      return isOutbound ? 'outbound' : 'inbound';
    }
    case 'no-hairpin':
      notes.run('no-hairpin', 'dropped');
      return 'outbound';
    case 'port-taken':
    case 'ports-exhausted':
      notes.run('key', `:${packet.from.port}`);
      notes.run('lookup', 'none has');
      notes.run('pick');
      notes.run('no-port', 'dropped');
      return 'outbound';
    case 'no-mapping':
    case 'filtered':
    case 'to-the-device': {
      const isMapped = net.tables[where]!.mappings.some(({ outside }) =>
        isSameEndpoint(outside, packet.to),
      );
      notes.run('find', isMapped ? `:${packet.to.port}` : `none for :${packet.to.port}`);
      if (isMapped) notes.run('match', `none allows ${formatEndpoint(packet.from)}`);
      if (reason.code === 'to-the-device') notes.run('record', `occupies :${packet.to.port}`);
      else notes.run('record');
      notes.run('drop', 'dropped');
      return 'inbound';
    }
    default:
      return null;
  }
}

function readEvent(notes: Notes, before: NetState, net: NetState, event: NetEvent): void {
  const name = (block: 'outbound' | 'inbound' | null, device: string): void => {
    if (block) notes.note(block, capitalize(net.topology.devices[device]!.name));
  };
  if (event.kind === 'map') {
    readMapping(notes, net, event);
    name('outbound', event.device);
  } else if (event.kind === 'pass') {
    readAdmission(notes, before, net, event);
    name('inbound', event.device);
  } else if (event.kind === 'rewrite') {
    const isOutbound = event.way === 'out';
    notes.run(
      isOutbound ? 'out-send' : 'in-send',
      formatEndpoint(event.packet[isOutbound ? 'from' : 'to']),
    );
    name(isOutbound ? 'outbound' : 'inbound', event.device);
  } else if (event.kind === 'grant') {
    notes.run('request', event.outside ? `:${event.outside.port}` : 'no port is free');
    name('outbound', event.device);
  } else if (event.kind === 'drop') name(readDrop(notes, net, event, before), event.where);
}

/** Returns the device that has the packet of a frame, or gets it next, or else the first device. */
function findDevice({ state: { net }, events }: TraversalFrame): Device | undefined {
  const { devices, hosts, realms } = net.topology;
  const ids = events.flatMap((event) => {
    if ('device' in event) return event.device;
    if ('where' in event) return event.where;
    return 'host' in event && hosts[event.host]
      ? (realms[hosts[event.host]!.realm]!.gateway ?? [])
      : [];
  });
  const targets = listInFlight(net).map((task) =>
    task.kind === 'cross' ? task.target : task.device,
  );
  const id = [...ids.toReversed(), ...targets, 'nat-a', ...Object.keys(devices)].find(
    (each) => devices[each],
  );
  return id === undefined ? undefined : devices[id];
}

function getMenu(
  frame: TraversalFrame,
  setting: string,
  device: Device | undefined,
): SettingMenu<typeof traversalEngine> | null {
  if (!device) return null;
  const { config } = frame.state;
  const axis = setting as keyof typeof MENUS;
  const { title, options: all } = MENUS[axis];
  const [value, owner] = [String(device.rules[axis]), capitalize(device.name)];
  const slot = DEVICE_SLOTS.find((each) => each === device.id && !each.startsWith('docker'));
  const { translation } = device.rules;
  // A firewall has no public ports, and a translator's behaviour is prescribed.
  const isFree =
    slot &&
    (translation === 'nat' || (translation === 'firewall' && !['mapping', 'ports'].includes(axis)));
  return {
    name: `${title} of ${device.name}`,
    owner,
    value,
    options: isFree ? all : { [value]: Object(all)[value] },
    withValue: (chosen) => ({
      ...config,
      ...withSlotBehavior(config, slot!, {
        [axis]: axis === 'refreshInbound' ? chosen === 'true' : chosen,
      }),
    }),
  };
}

/** Creates the source of one device, or of whichever device has the packet. */
function createSource(only?: Device) {
  const isShown = (id: string): boolean => !only || id === only.id;
  return {
    lines: LINES,
    read(before, { state: { net }, events }) {
      const notes: Notes = new StepNotes(LINES, () => false);
      // A wait can contain the hops of many packets, so it shows only what has expired.
      for (const event of events[0]?.kind === 'wait' ? [] : events) {
        if (event.kind !== 'drop' && !('device' in event)) continue;
        if (isShown(event.kind === 'drop' ? event.where : event.device))
          readEvent(notes, before.net, net, event);
      }
      const expiries = events.flatMap((event) => (event.kind === 'expire' ? [event.rows] : []));
      const rows = expiries.flat().filter(({ device }) => isShown(device));
      if ((only ? rows : expiries).length > 0)
        notes.run(
          'delete',
          rows.length === 1
            ? formatScope(rows[0]!.remote)
            : formatCount(rows.length, 'entry', 'entries'),
        );
      return notes;
    },
    getMenu: (frame, setting) => getMenu(frame, setting, only ?? findDevice(frame)),
  } satisfies AlgorithmSource<typeof traversalEngine>;
}

export default {
  ...createSource(),
  listParties: ({ net }) =>
    Object.values(net.topology.devices).map((device) => ({
      name: device.name,
      source: createSource(device),
    })),
} satisfies AlgorithmSource<typeof traversalEngine>;
