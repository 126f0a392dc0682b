import { TICK_MS } from '#core/live.ts';
import { LIFETIME_SECONDS } from '../ice/turn-server.ts';
import type { Endpoint } from '../net/address.ts';
import { expireEntries } from '../net/expiry.ts';
import type { Payload } from '../net/payloads.ts';
import { createNetState } from '../net/start.ts';
import { advance, emit } from '../net/step.ts';
import type { NetEvent, Packet } from '../net/types.ts';
import { PEER_IDS, type PeerId, STUN } from '../pair.ts';
import { getDestination, toHop } from './facts.ts';
import { getPhone, INSTANT_NETWORK, NETWORK, SOCKETS, TURN_SERVER } from './network.ts';
import { type Call, type CallSettings, FRESH_MS, SEND_EVERY_MS } from './types.ts';

/** The phones' program. The packet simulator decides what becomes of each packet. */

/** Remembers the addresses that a phone learns from a packet. */
function learn(call: Call, event: NetEvent): Call {
  if (event.kind !== 'receive') return call;
  const { payload } = event.packet;
  const side = event.host === 'a' ? 'a' : 'b';
  if (payload.is === 'stun-answer')
    return { ...call, reported: { ...call.reported, [side]: payload.mapped } };
  if (payload.is === 'turn-answer') return { ...call, relayed: payload.relayed ?? call.relayed };
  return payload.is === 'turn-data' ? { ...call, seenByRelay: payload.peer } : call;
}

function runUntil(start: Call, time: number): Call {
  let call = start;
  while (call.net.queue[0] && call.net.queue[0].at <= time) {
    const [task] = call.net.queue;
    const { state: net, events } = advance(call.net);
    const kind = events[0]?.kind;
    const hop = kind === 'expire' ? null : toHop(task, kind === 'drop');
    const landed = hop ? [...call.landed, hop] : call.landed;
    call = events.reduce(learn, { ...call, net, landed });
  }
  return { ...call, net: expireEntries(call.net, time).state };
}

function send(call: Call, side: PeerId, to: Endpoint, payload: Payload): Call {
  const { nextId: id, now: sentAt } = call.net;
  const by = getPhone(call.settings, side);
  const from = SOCKETS[by];
  const packet: Packet = { id, protocol: 'udp', by, from, to, payload, sentAt, entered: [] };
  return { ...call, net: emit({ ...call.net, nextId: id + 1 }, packet, by).state };
}

/** Sends a request through the same NATs, but completes it at once. No video may be in flight. */
function request(call: Call, side: PeerId, to: Endpoint, payload: Payload): Call {
  const instant = { ...call, net: { ...call.net, topology: INSTANT_NETWORK } };
  const done = runUntil(send(instant, side, to, payload), call.net.now);
  return { ...done, net: { ...done.net, topology: NETWORK } };
}

const askStun = (call: Call, side: PeerId): Call =>
  request(call, side, STUN, { is: 'stun-request', transaction: call.net.nextId });

/** Lets the friend use A's relayed address. The permission outlasts the longest run. */
function prepareRelay(call: Call): Call {
  const ask = (from: Call, method: 'allocate' | 'create-permission'): Call =>
    request(from, 'a', TURN_SERVER, {
      is: 'turn-request',
      transaction: from.net.nextId,
      method,
      lifetime: LIFETIME_SECONDS.default,
      peers: [call.reported.b.ip],
    });
  const allocated = call.relayed ? call : ask(call, 'allocate');
  const permitted = { ...ask(allocated, 'create-permission'), seenByRelay: null };
  // As in ICE, the friend's first packet tells A which port to answer.
  return call.settings.sends.b
    ? request(permitted, 'b', permitted.relayed!, { is: 'keepalive' })
    : permitted;
}

/** Applies new settings. For another route, the call starts again without the packets in flight. */
export function changeSettings(call: Call, settings: CallSettings): Call {
  const isMoving = settings.isMobile !== call.settings.isMobile;
  if (!isMoving && settings.hasRelay === call.settings.hasRelay) return { ...call, settings };
  const queue = call.net.queue.filter((task) => !('packet' in task));
  const emptied = { ...call, settings, net: { ...call.net, queue }, landed: [] };
  const located = isMoving ? askStun(emptied, 'b') : emptied;
  return settings.hasRelay ? prepareRelay(located) : located;
}

export function startCall(settings: CallSettings, seed: number): Call {
  const call: Call = {
    settings,
    net: createNetState(NETWORK, seed),
    reported: { a: SOCKETS.a, b: SOCKETS.b },
    relayed: null,
    seenByRelay: null,
    landed: [],
  };
  const located = PEER_IDS.reduce(askStun, call);
  return settings.hasRelay ? prepareRelay(located) : located;
}

function sendVideo(call: Call, side: PeerId): Call {
  const video: Payload = { is: 'data' };
  const peer = call.seenByRelay ?? call.reported.b;
  const isWrapped = call.settings.hasRelay && side === 'a';
  const payload: Payload = isWrapped ? { is: 'turn-send', peer, payload: video } : video;
  return send(call, side, getDestination(call, side), payload);
}

/** Runs a call for one tick, in which the phones take turns to send. */
export function runTick(start: Call): Call {
  const { now } = start.net;
  const turnMs = SEND_EVERY_MS / 2;
  let call: Call = { ...start, landed: start.landed.filter(({ end }) => now - end < FRESH_MS) };
  for (let turn = Math.ceil(now / turnMs); turn * turnMs < now + TICK_MS; turn++) {
    const side = PEER_IDS[turn % 2]!;
    if (call.settings.sends[side]) call = sendVideo(runUntil(call, turn * turnMs), side);
  }
  return runUntil(call, now + TICK_MS);
}
