import type { AnyScenario } from '#core/engine.ts';
import { ADDRESSES, CARRIER, CARRIER_HAIRPIN, STUN_OTHER } from '../engine/pair.ts';
import { createPeerScenario, matchPacketEvent, type TraversalFrame } from './peer.ts';

const dies = matchPacketEvent('drop', 'a', 'probe');
const enters = matchPacketEvent('pass', 'b', 'probe');
const expires = ({ events }: TraversalFrame): boolean =>
  events.some(({ kind }) => kind === 'expire');

/** Returns the quiz choice that matches the fate of the frame's packet. */
function describePacketFate({ events }: TraversalFrame): string {
  const dropped = events.find((event) => event.kind === 'drop');
  if (dropped?.kind !== 'drop') return 'It goes on';
  const { where, packet } = dropped;
  return where === `nat-${packet.by}`
    ? 'It dies at its own NAT'
    : `It dies at ${where === 'nat-a' ? 'A' : 'B'}’s NAT`;
}

const hasFilterRuleForA = ({ state }: TraversalFrame): boolean =>
  state.net.tables['nat-b']!.mappings.some(({ filterRules }) =>
    filterRules.some(({ remote }) => remote.startsWith(`${ADDRESSES.a.outside}:`)),
  );

/** Basic hole punching, with good and bad timing. */
const basicScenarios: readonly AnyScenario[] = [
  createPeerScenario({
    id: 'two-cones',
    title: 'Two port-restricted cones',
    summary: 'Both call out. The first packet dies at the other’s NAT, and opens its own.',
    pair: {},
    labels: { dies, enters },
    poster: 'dies',
  }),
  createPeerScenario({
    id: 'two-firewalls',
    title: 'Two firewalls, no NAT',
    summary: 'Nothing is rewritten, and still nobody may call in who was not called first.',
    pair: { a: 'firewall', b: 'firewall' },
    labels: { dies, enters },
    poster: 'dies',
  }),
  createPeerScenario({
    id: 'a-minute-late',
    title: 'Hole punching, a minute too late',
    summary: 'A sends once, B a minute later: the hole has closed.',
    pair: { waits: { a: 0, b: 60_000 }, rounds: 1 },
    labels: { closes: expires, 'too-late': matchPacketEvent('drop', 'b', 'probe') },
    questions: {
      late: {
        text: 'A has sent one probe, and B sends its own a minute later. What becomes of B’s?',
        at: 'a-sends',
        reveal: 'too-late',
        choices: () => ['A hears it', 'It dies at A’s NAT', 'It dies at its own NAT'],
        answer: describePacketFate,
      },
    },
    poster: 'too-late',
  }),
  createPeerScenario({
    id: 'try-again',
    title: 'Hole punching, late and trying again',
    summary: 'The same minute, but A sends again every twenty seconds and keeps its own side open.',
    isVariant: true,
    pair: { waits: { a: 0, b: 60_000 }, rounds: 6, interval: 20_000 },
    labels: { dies, enters },
    poster: 'enters',
  }),
];

/** Combinations of mapping and filtering behavior. */
const natTypeScenarios: readonly AnyScenario[] = [
  createPeerScenario({
    id: 'learned',
    title: 'Restricted cone and symmetric NAT',
    summary: 'STUN’s answer is of no use, and the probe itself tells where it came from.',
    pair: { a: 'symmetric', b: 'restricted-cone', rounds: 3 },
    labels: {
      enters: matchPacketEvent('pass', 'a', 'probe'),
      'answers-there': matchPacketEvent('receive', 'a', 'probe'),
    },
    poster: 'answers-there',
  }),
  createPeerScenario({
    id: 'hard-and-easy',
    title: 'Port-restricted cone and symmetric NAT',
    summary: 'Each waits for a packet from an address that the other will not use.',
    pair: { a: 'symmetric', rounds: 2, relay: true },
    questions: {
      meets: {
        text: 'Each writes to the address and port at which the server saw the other, and B’s NAT then lets in just that address and port. What becomes of A’s next probe?',
        at: 'a-sends',
        reveal: 'wrong-port',
        choices: () => ['B hears it', 'It dies at its own NAT', 'It dies at B’s NAT'],
        answer: describePacketFate,
      },
    },
    labels: {
      dies,
      'dies-too': matchPacketEvent('drop', 'b', 'probe'),
      'wrong-port': (frame) => dies(frame) && hasFilterRuleForA(frame),
    },
    poster: 'dies',
  }),
  createPeerScenario({
    id: 'hard-and-hard',
    title: 'Two symmetric NATs',
    summary: 'Neither is where it was seen. Only the relay is left.',
    isVariant: true,
    pair: { a: 'symmetric', b: 'symmetric', rounds: 1, relay: true },
    labels: { dies },
    poster: 'dies',
  }),
  createPeerScenario({
    id: 'udp-blocked',
    title: 'A café that lets no UDP out',
    summary: 'Not even STUN gets an answer. A connection to the relay does.',
    pair: { a: 'udp-blocked', rounds: 1, relay: true },
    labels: { dies: matchPacketEvent('drop', 'a', 'stun-request') },
    omittedLabels: ['told-outside', 'b-sends'],
    poster: 'dies',
  }),
];

/** Linux routers whose INPUT chain accepts an early packet. */
const linuxInputScenarios: readonly AnyScenario[] = [
  createPeerScenario({
    id: 'linux-first',
    title: 'Linux with an open INPUT, first',
    summary: 'A’s router accepts what comes to itself. A sends first, and all is well.',
    isVariant: true,
    pair: { a: 'linux-open', b: 'linux', waits: { a: 0, b: 100 } },
    labels: { enters },
    poster: 'enters',
  }),
  createPeerScenario({
    id: 'linux-second',
    title: 'Linux with an open INPUT, second',
    summary: 'B’s packet comes first, the router takes it, and A’s own port is gone.',
    pair: { a: 'linux-open', b: 'linux', waits: { a: 100, b: 0 }, rounds: 2, relay: true },
    labels: {
      taken: matchPacketEvent('drop', 'b', 'probe', 'nat-a'),
      'other-port': ({ events }) => events.some((e) => e.kind === 'map' && e.taken !== null),
      dies,
    },
    poster: 'other-port',
  }),
];

/** Two machines at home on one port. */
const sharedPortScenarios: readonly AnyScenario[] = [
  createPeerScenario({
    id: 'shared-port',
    title: 'Linux: two at home on one port',
    summary: 'Linux shows both as one port, while they talk to different servers.',
    pair: { a: 'linux', b: 'linux', neighbour: STUN_OTHER, servers: 2, starts: { a: 90, b: 180 } },
    labels: {
      neighbour: matchPacketEvent('map', 'c', 'stun-request'),
      shared: matchPacketEvent('map', 'a', 'stun-request'),
      parted: ({ events }) => events.some((e) => e.kind === 'map' && e.taken !== null),
    },
    poster: 'parted',
  }),
];

/** Carrier NATs, port mapping, IPv6 and TCP. */
const advancedScenarios: readonly AnyScenario[] = [
  createPeerScenario({
    id: 'same-carrier',
    title: 'Carrier NAT: two neighbours',
    summary:
      'One carrier’s NAT in front of both, and it does not turn packets round. Their own addresses are of two homes, and no use to the other.',
    pair: { carriers: { shared: CARRIER }, rounds: 2, relay: true },
    labels: { dies },
    poster: 'dies',
  }),
  createPeerScenario({
    id: 'same-carrier-hairpin',
    title: 'Carrier NAT: two neighbours and a hairpin',
    summary: 'The same carrier, but it sends back in what is meant for its own address.',
    isVariant: true,
    pair: { carriers: { shared: CARRIER_HAIRPIN } },
    labels: { dies, enters },
    poster: 'enters',
  }),
  createPeerScenario({
    id: 'same-carrier-mapped',
    title: 'Carrier NAT: neighbours that offer 100.64',
    summary:
      'Each asks its own router for a port. The address is no use outside, and all between neighbours.',
    isVariant: true,
    pair: { carriers: { shared: CARRIER }, portMapping: ['a', 'b'] },
    labels: { granted: ({ events }) => events.some(({ kind }) => kind === 'grant') },
    omittedLabels: ['b-sends'],
    poster: 'end',
    // B's start had a frame of its own.
    former: { mapFrame: (number) => (number > 11 ? number - 1 : number) },
  }),
  createPeerScenario({
    id: 'double-nat',
    title: 'A NAT behind a carrier’s NAT',
    summary:
      'Two translations on the way out, two filters on the way in: the stricter of each is what counts.',
    isVariant: true,
    pair: { carriers: { a: CARRIER }, relay: true },
    labels: { dies, enters },
    poster: 'enters',
  }),
  createPeerScenario({
    id: 'asked-port',
    title: 'Port mapping: a port that was asked for',
    summary: 'Two symmetric NATs, one of which gives out a port when it is asked.',
    pair: { a: 'symmetric', b: 'symmetric', portMapping: ['a'] },
    labels: {
      granted: ({ events }) => events.some(({ kind }) => kind === 'grant'),
      enters: matchPacketEvent('pass', 'b', 'probe'),
    },
    poster: 'enters',
  }),
  createPeerScenario({
    id: 'router-restarts',
    title: 'Port mapping, and a router that restarts',
    summary: 'It has forgotten the port, and says how long it has been up: A asks again.',
    isVariant: true,
    pair: { a: 'symmetric', b: 'symmetric', portMapping: ['a'] },
    intervention: {
      // B's first probe is about to reach A's NAT.
      when: ({ net: { queue, tables } }) =>
        tables['nat-a']!.bootedAt < 0 &&
        queue[0]?.kind === 'cross' &&
        queue[0].target === 'nat-a' &&
        queue[0].packet.by === 'b' &&
        queue[0].packet.payload.is === 'probe',
      action: { type: 'reboot', device: 'nat-a' },
    },
    labels: {
      granted: ({ events }) => events.some(({ kind }) => kind === 'grant'),
      restarts: ({ events }) => events.some(({ kind }) => kind === 'reboot'),
      'hears-of-it': matchPacketEvent('receive', 'nat-a', 'port-announce'),
      dies: matchPacketEvent('drop', 'b', 'probe', 'nat-a'),
      enters: matchPacketEvent('pass', 'b', 'probe'),
    },
    poster: 'hears-of-it',
  }),
  createPeerScenario({
    id: 'asked-in-vain',
    title: 'Port mapping behind a carrier',
    summary: 'The router gives out a port of an address that is not the internet’s.',
    isVariant: true,
    pair: {
      a: 'symmetric',
      b: 'symmetric',
      portMapping: ['a'],
      carriers: { a: CARRIER },
      rounds: 1,
      relay: true,
    },
    phases: { 'mapping, STUN': 'start', probes: 'b-sends' },
    labels: {
      granted: ({ events }) => events.some(({ kind }) => kind === 'grant'),
      dies,
      unreachable: matchPacketEvent('drop', 'b', 'probe'),
    },
    poster: 'granted',
  }),
  createPeerScenario({
    id: 'ipv6',
    title: 'IPv6, and a firewall each',
    summary: 'Addresses enough for everybody, and the first packet dies all the same.',
    pair: { family: 'ipv6', a: 'firewall', b: 'firewall' },
    labels: { dies, enters },
    poster: 'dies',
  }),
  createPeerScenario({
    id: 'nat64',
    title: 'A phone with IPv6 only',
    summary: 'Two translators on the way out, and a hole all the same.',
    pair: { family: 'nat64' },
    labels: { dies, enters },
    poster: 'enters',
  }),
  createPeerScenario({
    id: 'tcp',
    title: 'Hole punching with TCP',
    summary: 'Both call at once: a SYN for a hole, and a SYN through it.',
    isVariant: true,
    pair: { protocol: 'tcp' },
    labels: { dies, enters },
    poster: 'enters',
  }),
];

export const traversalScenarios: readonly AnyScenario[] = [
  ...basicScenarios,
  ...natTypeScenarios,
  ...linuxInputScenarios,
  ...sharedPortScenarios,
  ...advancedScenarios,
];
