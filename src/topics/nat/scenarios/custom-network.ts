import type { AnyScenario } from '#core/engine.ts';
import { HOST_LOCATIONS, TYPICAL_PAIR } from '../engine/custom-network/locations.ts';
import type { PairConfig, PeerId } from '../engine/pair.ts';
import { createPeerScenario, matchPacketEvent } from './peer.ts';

const withLocation = (place: string, side: PeerId, pair: PairConfig) =>
  HOST_LOCATIONS.find(({ id }) => id === place)!.applyTo(pair, side);

export const customNetworkScenarios: readonly AnyScenario[] = [
  createPeerScenario({
    id: 'home-and-phone',
    title: 'At home, and on the phone',
    summary: 'It works between two homes, and not from the phone.',
    describeConfig: () => ({
      title: 'Two machines, and what is between them',
      summary: 'Whether they can connect, packet by packet.',
    }),
    pair: withLocation('mobile-hard', 'b', withLocation('home', 'a', TYPICAL_PAIR)),
    labels: {
      dies: matchPacketEvent('drop', 'a', 'probe'),
      'dies-too': matchPacketEvent('drop', 'b', 'probe'),
    },
    opening: {
      from: 0,
      prompt: 'A is at home, and B is on a phone. Between two homes it worked. Does it now?',
      buttonLabel: 'Let them try',
    },
    poster: 'end',
    figures: ['Yours'],
  }),
];
