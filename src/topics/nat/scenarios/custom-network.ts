import type { AnyScenario } from '#core/engine.ts';
import { HOST_LOCATIONS, TYPICAL_PAIR } from '../engine/custom-network/locations.ts';
import type { PairConfig, PeerId } from '../engine/pair.ts';
import { createPeerScenario, matchPacketEvent } from './peer.ts';

const withLocation = (place: string, side: PeerId, pair: PairConfig) =>
  HOST_LOCATIONS.find(({ id }) => id === place)!.applyTo(pair, side);

export const customNetworkScenarios: readonly AnyScenario[] = [
  createPeerScenario({
    id: 'home-and-phone',
    title: 'A home router and a mobile carrier',
    summary:
      'Hole punching works between two homes, but fails behind a mobile carrier’s symmetric NAT.',
    describeConfig: () => ({
      title: 'Two hosts and the NATs between them',
      summary: 'A packet-by-packet simulation of whether the two hosts can connect.',
    }),
    pair: withLocation('mobile-hard', 'b', withLocation('home', 'a', TYPICAL_PAIR)),
    labels: {
      dies: matchPacketEvent('drop', 'a', 'probe'),
      'dies-too': matchPacketEvent('drop', 'b', 'probe'),
    },
    opening: {
      from: 0,
      prompt:
        'A is behind a home router, and B behind a mobile carrier’s symmetric NAT. Can they connect directly?',
      buttonLabel: 'Try to connect',
    },
    poster: 'end',
    figure: 'Yours',
  }),
];
