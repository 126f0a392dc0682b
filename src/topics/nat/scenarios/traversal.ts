import type { AnyScenario } from '#core/engine.ts';
import { ADDRESSES, CARRIER, CARRIER_HAIRPIN, STUN_OTHER } from '../engine/pair.ts';
import { createPeerScenario, matchPacketEvent, type TraversalFrame } from './peer.ts';

const dies = matchPacketEvent('drop', 'a', 'probe');
const enters = matchPacketEvent('pass', 'b', 'probe');
const arrives = matchPacketEvent('receive', 'b', 'probe');
const expires = ({ events }: TraversalFrame): boolean =>
  events.some(({ kind }) => kind === 'expire');

/** Returns the quiz choice that matches the fate of the frame's packet. */
function describePacketFate({ events }: TraversalFrame): string {
  const dropped = events.find((event) => event.kind === 'drop');
  if (dropped?.kind !== 'drop') return 'It is delivered';
  return `${dropped.where === 'nat-a' ? 'A' : 'B'}’s NAT drops it`;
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
    summary:
      'Both hosts send a probe. The first is dropped, but creates the entry that accepts the second.',
    pair: {},
    labels: {
      signalled: ({ events: [event] }) => event?.kind === 'signal' && event.to === 'a',
      dies,
      'b-entry': matchPacketEvent('map', 'b', 'probe'),
      enters,
      arrives,
      connected: matchPacketEvent('receive', 'a', 'probe-answer'),
    },
    poster: 'dies',
  }),
  createPeerScenario({
    id: 'two-firewalls',
    title: 'Two firewalls, no NAT',
    summary:
      'Firewalls rewrite no addresses, but drop unsolicited packets, so hole punching is still needed.',
    pair: { a: 'firewall', b: 'firewall' },
    labels: { dies, enters },
    poster: 'dies',
  }),
  createPeerScenario({
    id: 'a-minute-late',
    title: 'Hole punching, a minute too late',
    summary: 'A sends one probe. B sends a minute later, when the entry in A’s NAT has expired.',
    pair: { waits: { a: 0, b: 60_000 }, rounds: 1 },
    labels: { closes: expires, 'too-late': matchPacketEvent('drop', 'b', 'probe') },
    questions: {
      late: {
        text: 'A sends a single probe, and B sends its own probe a minute later. What happens to B’s probe?',
        at: 'a-sends',
        reveal: 'too-late',
        choices: () => ['It is delivered', 'A’s NAT drops it', 'B’s NAT drops it'],
        answer: describePacketFate,
      },
    },
    poster: 'too-late',
  }),
  createPeerScenario({
    id: 'try-again',
    title: 'Hole punching with retries',
    summary:
      'B starts a minute late, but A retries every 20 seconds, which keeps its entry from expiring.',
    isVariant: true,
    pair: { waits: { a: 0, b: 60_000 }, rounds: 6, interval: 20_000 },
    labels: { dies, enters, arrives },
    poster: 'enters',
  }),
];

const LEARNED_PORT = {
  enters: matchPacketEvent('pass', 'a', 'probe'),
  'answers-there': matchPacketEvent('receive', 'a', 'probe'),
};

/** Combinations of mapping and filtering behavior. */
const natTypeScenarios: readonly AnyScenario[] = [
  createPeerScenario({
    id: 'learned',
    title: 'Symmetric NAT and restricted cone',
    summary: 'B’s NAT ignores the source port, so B learns A’s new port from the probe itself.',
    pair: { a: 'symmetric', b: 'restricted-cone', rounds: 3 },
    labels: LEARNED_PORT,
    poster: 'answers-there',
  }),
  createPeerScenario({
    id: 'looser-filter',
    title: 'A looser filter',
    summary: 'With the same ports as in the failed attempt, a restricted cone accepts A’s probe.',
    isVariant: true,
    // The relay takes A’s first port, as it does in `hard-and-easy`.
    pair: { a: 'symmetric', b: 'restricted-cone', rounds: 2, relay: true },
    labels: LEARNED_PORT,
    poster: 'answers-there',
  }),
  createPeerScenario({
    id: 'hard-and-easy',
    title: 'Symmetric NAT and port-restricted cone',
    summary:
      'A’s probes leave from a port that STUN did not report, so both NATs drop the other host’s probes.',
    pair: { a: 'symmetric', rounds: 2, relay: true },
    questions: {
      meets: {
        text: 'After both hosts’ first probes, A retries. What happens to the retry?',
        at: 'a-sends',
        reveal: 'wrong-port',
        choices: () => ['It is delivered', 'A’s NAT drops it', 'B’s NAT drops it'],
        answer: describePacketFate,
      },
    },
    labels: {
      'new-port': matchPacketEvent('rewrite', 'a', 'probe'),
      dies,
      'dies-too': matchPacketEvent('drop', 'b', 'probe'),
      'wrong-port': (frame) => dies(frame) && hasFilterRuleForA(frame),
    },
    poster: 'dies',
  }),
  createPeerScenario({
    id: 'hard-and-hard',
    title: 'Two symmetric NATs',
    summary: 'Both STUN results are useless to the other host, so the data goes through a relay.',
    isVariant: true,
    pair: { a: 'symmetric', b: 'symmetric', rounds: 1, relay: true },
    labels: { dies },
    poster: 'dies',
  }),
  createPeerScenario({
    id: 'udp-blocked',
    title: 'A network that blocks UDP',
    summary: 'A’s network drops even the STUN request, but a TCP connection to the relay works.',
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
    title: 'Linux with an open INPUT: A sends first',
    summary:
      'A’s router accepts packets addressed to itself. A sends first, so it keeps its public port.',
    isVariant: true,
    pair: { a: 'linux-open', b: 'linux', waits: { a: 0, b: 100 } },
    labels: { enters },
    poster: 'enters',
  }),
  createPeerScenario({
    id: 'linux-second',
    title: 'Linux with an open INPUT: B sends first',
    summary:
      'B’s early probe creates a conntrack entry on A’s router, which forces A onto a different port.',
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
    title: 'Linux: two hosts share a public port',
    summary: 'Linux maps two hosts to the same public port, as long as their destinations differ.',
    pair: { a: 'linux', b: 'linux', neighbour: STUN_OTHER, servers: 2, starts: { a: 90, b: 180 } },
    labels: {
      neighbour: matchPacketEvent('map', 'c', 'stun-request'),
      shared: matchPacketEvent('map', 'a', 'stun-request'),
      parted: ({ events }) => events.some((e) => e.kind === 'map' && e.taken !== null),
    },
    poster: 'parted',
  }),
];

/**
 * Shared NATs, port mapping, IPv6 and TCP. The citations are of Ford, Srisuresh and Kegel,
 * “Peer-to-Peer Communication Across Network Address Translators” (2005).
 */
const advancedScenarios: readonly AnyScenario[] = [
  createPeerScenario({
    id: 'same-router',
    title: 'Two hosts behind one router',
    citation: 'Ford et al., Fig. 4',
    summary:
      'The router drops probes for its own public address, but the hosts’ private addresses work.',
    isVariant: true,
    pair: {
      a: 'none',
      b: 'none',
      carriers: {
        shared: { ...CARRIER, rules: { ports: 'sequential' }, name: 'home router', own: true },
      },
      sharesLan: true,
      offersHost: true,
    },
    labels: { dies, connected: matchPacketEvent('receive', 'b', 'probe-answer') },
    omittedLabels: ['b-sends'],
    poster: 'connected',
  }),
  createPeerScenario({
    id: 'same-carrier',
    title: 'One carrier NAT, no hairpinning',
    citation: 'Ford et al., Fig. 6',
    summary:
      'Both hosts send to the carrier’s own public address, and its NAT does not support hairpinning.',
    pair: { carriers: { shared: CARRIER }, rounds: 2, relay: true },
    labels: { dies },
    poster: 'dies',
  }),
  createPeerScenario({
    id: 'same-carrier-hairpin',
    title: 'One carrier NAT with hairpinning',
    citation: 'Ford et al., Fig. 6',
    summary: 'The carrier’s NAT loops packets for its own public address back to its customers.',
    isVariant: true,
    pair: { carriers: { shared: CARRIER_HAIRPIN } },
    labels: { dies, enters },
    poster: 'enters',
  }),
  createPeerScenario({
    id: 'same-carrier-mapped',
    title: 'One carrier-grade NAT and port mappings',
    summary:
      'Both hosts request a port mapping. Their 100.64 addresses work inside the carrier’s network.',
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
    title: 'Double NAT: a router and a carrier',
    summary:
      'Outbound packets are translated twice, and inbound packets have to pass both filters.',
    isVariant: true,
    pair: { carriers: { a: CARRIER }, relay: true },
    labels: { dies, enters },
    poster: 'enters',
  }),
  createPeerScenario({
    id: 'asked-port',
    title: 'Port mapping between symmetric NATs',
    summary:
      'A requests a port mapping from its router, so that even two symmetric NATs connect directly.',
    pair: { a: 'symmetric', b: 'symmetric', portMapping: ['a'] },
    labels: {
      granted: ({ events }) => events.some(({ kind }) => kind === 'grant'),
      enters: matchPacketEvent('pass', 'b', 'probe'),
    },
    poster: 'enters',
  }),
  createPeerScenario({
    id: 'router-restarts',
    title: 'Port mapping and a router restart',
    summary:
      'The router loses the port mapping and announces its restart, so A requests the mapping again.',
    isVariant: true,
    pair: { a: 'symmetric', b: 'symmetric', portMapping: ['a'] },
    intervention: {
      // B's first probe is about to reach A's NAT.
      when: ({ net: { queue, tables } }) =>
        tables['nat-a'] !== undefined &&
        tables['nat-a'].bootedAt < 0 &&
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
    summary:
      'A’s router grants a port mapping, but its address belongs to the carrier’s private network.',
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
    title: 'IPv6 with two firewalls',
    summary: 'IPv6 needs no translation, but the firewalls still drop the first probe.',
    pair: { family: 'ipv6', a: 'firewall', b: 'firewall' },
    labels: { dies, enters },
    poster: 'dies',
  }),
  createPeerScenario({
    id: 'nat64',
    title: 'A phone with IPv6 only',
    summary: 'CLAT and NAT64 both translate the phone’s packets, and hole punching still works.',
    pair: { family: 'nat64' },
    labels: { dies, enters },
    poster: 'enters',
  }),
  createPeerScenario({
    id: 'tcp',
    title: 'Hole punching with TCP',
    summary:
      'Both hosts connect at once. The first SYN is dropped, but creates the entry that accepts the second.',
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
