import { drawInt, drawUnit, type RandomState } from '#core/random.ts';
import { stepAgent } from '../agents/react.ts';
import type { AgentInput } from '../agents/types.ts';
import { isSameEndpoint } from './address.ts';
import { expireEntries, getNextExpiry } from './expiry.ts';
import {
  grantPortMapping,
  processInbound,
  processOutbound,
  rewriteInbound,
  rewriteOutbound,
  translateStateless,
} from './nat-device.ts';
import { type NetStep, schedule, scheduleEffect } from './tasks.ts';
import type { DropReason, NetEvent, NetState, Packet, Task } from './types.ts';

/** Performs the next step of the simulation: a packet's hop, a timer, or a table expiry. */
export function advance(state: NetState): NetStep {
  const due = state.queue[0];
  if (!due) return { state, events: [] };
  const expiry = getNextExpiry(state);
  if (expiry !== null && expiry <= due.at) return expireEntries(state, Math.max(expiry, state.now));
  const current: NetState = { ...state, now: due.at, queue: state.queue.slice(1) };
  switch (due.kind) {
    case 'emit':
      return emit(current, due.packet, due.host);
    case 'cross':
      return deliverPacket(current, due.packet, due.realm, due.target);
    case 'leave':
    case 'enter':
      return rewrite(current, due);
    case 'announce':
      return announce(current, due.device);
    case 'wake':
      return fireTimer(current, due.host, due.timer);
    case 'signal':
      return dispatchToAgent(
        current,
        due.to,
        { kind: 'signal', from: due.from, signal: due.signal },
        [{ kind: 'signal', from: due.from, to: due.to, signal: due.signal }],
      );
  }
}

/** Fires a timer. If the agent does nothing or sends at once, the timer gets no step of its own. */
function fireTimer(state: NetState, host: string, timer: string): NetStep {
  const woken = dispatchToAgent(state, host, { kind: 'wake', timer }, []);
  const [next] = woken.state.queue;
  const idle = woken.state.agents[host] === state.agents[host] && next;
  const sends = next?.kind === 'emit' && next.at === state.now;
  if (woken.events.length === 0 && (idle || sends)) return advance(woken.state);
  return { ...woken, events: [{ kind: 'wake', host, timer }, ...woken.events] };
}

type RewriteTask = Extract<Task, { kind: 'leave' | 'enter' }>;

function drop(
  state: NetState,
  where: string,
  packet: Packet,
  reason: DropReason,
  local: number | null = null,
): NetStep {
  return { state, events: [{ kind: 'drop', where, packet, reason, local }] };
}

/** Sends a packet from a host. */
export function emit(state: NetState, packet: Packet, host: string): NetStep {
  const { realm } = state.topology.hosts[host]!;
  const sent = routePacket(state, packet, realm);
  return {
    state: sent.state,
    events: [{ kind: 'emit', host, packet }, ...sent.events],
  };
}

/** Sends a packet across a realm: to the owner of the address, else to the gateway. */
function routePacket(state: NetState, packet: Packet, name: string): NetStep {
  const realm = state.topology.realms[name]!;
  const target = realm.nodeByIp[packet.to.ip] ?? realm.gateway;
  if (target === null) return drop(state, name, packet, { code: 'no-route', ip: packet.to.ip });
  // A low-TTL packet passes the sender's own devices and expires on the internet.
  if (packet.short && realm.gateway === null) {
    return drop(state, name, packet, { code: 'time-to-live' });
  }
  const { latency, loss, duplication, jitter } = realm.link;
  let { random } = state;
  let draw: number;
  const chance = (share: number): boolean => {
    if (share === 0) return false;
    [draw, random] = drawUnit(random);
    return draw < share;
  };
  if (chance(loss)) return drop({ ...state, random }, name, packet, { code: 'lost' });
  const copies = chance(duplication) ? 2 : 1;
  let next = state;
  for (let copy = 0; copy < copies; copy += 1) {
    let late = 0;
    if (jitter > 0) [late, random] = drawInt(random, 0, jitter);
    next = schedule(next, { kind: 'cross', packet, realm: name, target }, latency + late);
  }
  return { state: { ...next, random }, events: [] };
}

function deliverPacket(state: NetState, packet: Packet, realm: string, target: string): NetStep {
  const device = state.topology.devices[target];
  if (!device) return receive(state, packet, target);
  if (device.insideRealm !== realm) return handleInbound(state, packet, target);
  if (packet.to.ip === device.insideIp) return handleDeviceRequest(state, packet, target);
  return handleOutbound(state, packet, target);
}

function withTable(
  state: NetState,
  device: string,
  table: NetState['tables'][string],
  random: RandomState,
): NetState {
  return { ...state, random, tables: { ...state.tables, [device]: table } };
}

/** Finds or creates the mapping of an outbound packet, and forwards it. */
function handleOutbound(state: NetState, packet: Packet, name: string): NetStep {
  const device = state.topology.devices[name]!;
  if (device.rules.translation === 'clat') return translate(state, packet, name, 'leave');
  const hairpin = device.pool.includes(packet.to.ip);
  if (hairpin && device.rules.hairpin === 'none') {
    return drop(state, name, packet, { code: 'no-hairpin' });
  }
  const { now, random, nextId } = state;
  const done = processOutbound(device, state.tables[name]!, packet, now, random, nextId);
  if (!done.ok) return drop(state, name, packet, done.reason);
  const { mapping, permission, isNewMapping, isNewRule, conflictingPort } = done;
  const kept = { ...withTable(state, name, done.table, done.random), nextId: nextId + 2 };
  const event: NetEvent = {
    kind: 'map',
    device: name,
    packet,
    mapping: mapping.id,
    permission: permission.id,
    made: isNewMapping,
    opened: isNewRule,
    taken: conflictingPort,
  };
  const out = rewriteOutbound(device, packet, mapping);
  return forwardPacket(kept, { kind: 'leave', packet: out, device: name, was: packet }, event);
}

/** Schedules the header rewrite as a separate step, or routes an unchanged packet at once. */
function forwardPacket(state: NetState, next: RewriteTask, event: NetEvent): NetStep {
  const device = state.topology.devices[next.device]!;
  if (
    isSameEndpoint(next.packet.from, next.was.from) &&
    isSameEndpoint(next.packet.to, next.was.to)
  ) {
    const sent = routePacket(
      state,
      next.packet,
      next.kind === 'leave' ? device.outsideRealm : device.insideRealm,
    );
    return { state: sent.state, events: [event, ...sent.events] };
  }
  return { state: schedule(state, next, 0), events: [event] };
}

/** Handles a port-mapping request; NAT-PMP, PCP and UPnP are modelled alike. RFC 6886 §3.3. */
function handleDeviceRequest(state: NetState, packet: Packet, name: string): NetStep {
  const device = state.topology.devices[name]!;
  const { payload } = packet;
  if (payload.is !== 'port-request' || !device.rules.portMapping) {
    return drop(state, name, packet, { code: 'no-socket', port: packet.to.port });
  }
  const { random, ...done } = grantPortMapping(
    device,
    state.tables[name]!,
    packet,
    state.now,
    state,
  );
  const answer: Packet = {
    id: state.nextId + 1,
    protocol: packet.protocol,
    by: name,
    from: packet.to,
    to: packet.from,
    payload: {
      is: 'port-answer',
      inside: payload.inside,
      outside: done.outside,
      lifetime: payload.lifetime,
      epoch: getEpoch(state, name),
    },
    sentAt: state.now,
    entered: [],
  };
  const kept = { ...withTable(state, name, done.table, random), nextId: state.nextId + 2 };
  const sent = routePacket(kept, answer, device.insideRealm);
  const receipt: NetEvent = { kind: 'grant', device: name, packet, outside: done.outside };
  return { state: sent.state, events: [receipt, ...sent.events] };
}

/** Port for gateway announcements. RFC 6886 §3.1, RFC 6887 §19.5. */
const NAT_PMP_CLIENT_PORT = 5350;
const NAT_PMP_GATEWAY_PORT = 5351;

/**
 * Announces a gateway's epoch to each internal host, once. RFC 6886 §3.2.1 specifies ten
 * multicasts.
 */
function announce(state: NetState, name: string): NetStep {
  const device = state.topology.devices[name]!;
  const realm = state.topology.realms[device.insideRealm]!;
  const epoch = getEpoch(state, name);
  const events: NetEvent[] = [];
  let next = state;
  for (const [ip, host] of Object.entries(realm.nodeByIp)) {
    if (!state.topology.hosts[host]) continue;
    const packet: Packet = {
      id: next.nextId,
      protocol: 'udp',
      by: name,
      from: { ip: device.insideIp, port: NAT_PMP_GATEWAY_PORT },
      to: { ip, port: NAT_PMP_CLIENT_PORT },
      payload: { is: 'port-announce', epoch },
      sentAt: next.now,
      entered: [],
    };
    const sent = routePacket({ ...next, nextId: next.nextId + 1 }, packet, device.insideRealm);
    next = sent.state;
    events.push({ kind: 'emit', host: name, packet }, ...sent.events);
  }
  return { state: next, events };
}

/** Returns whole seconds since the device booted. */
const getEpoch = ({ now, tables }: NetState, name: string): number =>
  Math.floor((now - tables[name]!.bootedAt) / 1000);

/** Filters an inbound packet, and forwards or drops it. */
function handleInbound(state: NetState, packet: Packet, name: string): NetStep {
  const device = state.topology.devices[name]!;
  if (device.rules.translation === 'clat') return translate(state, packet, name, 'enter');
  const done = processInbound(device, state.tables[name]!, packet, state.now, state.nextId);
  const kept = { ...withTable(state, name, done.table, state.random), nextId: state.nextId + 2 };
  if (!done.ok) {
    const dropped = drop(kept, name, packet, done.reason, done.local);
    return device.rules.input === 'reject' ? sendRefusal(dropped, packet, name) : dropped;
  }
  const { mapping, permission } = done;
  const event: NetEvent = {
    kind: 'pass',
    device: name,
    packet,
    mapping: mapping.id,
    permission: permission?.id ?? null,
  };
  const inner = rewriteInbound(device, packet, mapping);
  return forwardPacket(kept, { kind: 'enter', packet: inner, device: name, was: packet }, event);
}

/**
 * Sends a TCP reset or ICMP error to the source, but never in response to another. RFC 1122 §3.2.2.
 */
function sendRefusal(dropped: NetStep, packet: Packet, name: string): NetStep {
  if (packet.payload.is === 'refusal') return dropped;
  const { state, events } = dropped;
  const refusal: Packet = {
    id: state.nextId,
    protocol: packet.protocol,
    by: name,
    from: packet.to,
    to: packet.from,
    payload: { is: 'refusal' },
    sentAt: state.now,
    entered: [],
  };
  const { outsideRealm } = state.topology.devices[name]!;
  const sent = routePacket({ ...state, nextId: state.nextId + 1 }, refusal, outsideRealm);
  return { state: sent.state, events: [...events, ...sent.events] };
}

/** Translates between IPv4 and IPv6 statelessly, as a CLAT. RFC 6877 §6. */
function translate(
  state: NetState,
  packet: Packet,
  name: string,
  direction: 'leave' | 'enter',
): NetStep {
  const device = state.topology.devices[name]!;
  const inner = Object.entries(state.topology.realms[device.insideRealm]!.nodeByIp).find(
    ([, host]) => host !== name,
  )![0];
  const changed = translateStateless(packet, device.pool[0]!, inner, direction);
  if (!changed) {
    const ip = direction === 'leave' ? packet.to.ip : packet.from.ip;
    return drop(state, name, packet, { code: 'no-translation', ip });
  }
  return rewrite(state, { kind: direction, packet: changed, device: name, was: packet });
}

/** Emits the rewrite event and routes the translated packet. */
function rewrite(state: NetState, task: RewriteTask): NetStep {
  const device = state.topology.devices[task.device]!;
  const direction = task.kind === 'leave' ? 'out' : 'in';
  const events: NetEvent[] = [
    { kind: 'rewrite', device: device.id, packet: task.packet, was: task.was, way: direction },
  ];
  if (direction === 'out' && device.pool.includes(task.packet.to.ip)) {
    return hairpinPacket(state, task.packet, task.was, device.id, events);
  }
  const sent = routePacket(
    state,
    task.packet,
    direction === 'out' ? device.outsideRealm : device.insideRealm,
  );
  return { state: sent.state, events: [...events, ...sent.events] };
}

/** Loops back a packet addressed to the device's own external address. RFC 4787 §6. */
function hairpinPacket(
  state: NetState,
  packet: Packet,
  was: Packet,
  name: string,
  events: readonly NetEvent[],
): NetStep {
  const turned = handleInbound(state, packet, name);
  if (state.topology.devices[name]!.rules.hairpin === 'external') {
    return { ...turned, events: [...events, ...turned.events] };
  }
  // With `internal` hairpinning the source stays internal, so replies bypass the device.
  const queue = turned.state.queue.map((task) =>
    task.kind === 'enter' && task.was === packet
      ? { ...task, packet: { ...task.packet, from: was.from } }
      : task,
  );
  return { state: { ...turned.state, queue }, events: [...events, ...turned.events] };
}

function receive(state: NetState, packet: Packet, host: string): NetStep {
  return dispatchToAgent(state, host, { kind: 'packet', packet }, [
    { kind: 'receive', host, packet },
  ]);
}

/** Passes an input to a host's agent, and queues its effects. */
export function dispatchToAgent(
  state: NetState,
  host: string,
  input: AgentInput,
  events: readonly NetEvent[],
): NetStep {
  const spec = state.topology.hosts[host]!;
  const before = state.agents[host]!;
  const { agent: after, effects, random } = stepAgent(spec, before, input, state.now, state.random);
  let next: NetState = { ...state, random, agents: { ...state.agents, [host]: after } };
  const allEvents = [...events];
  for (const effect of effects) {
    if (effect.kind === 'note') allEvents.push({ kind: 'note', host, words: effect.text });
    else next = scheduleEffect(next, host, effect);
  }
  return { state: next, events: allEvents };
}
