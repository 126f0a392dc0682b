import type { Simulator } from '#core/topic.ts';

export const simulator: Simulator = {
  figure: 'Simulator',
  presets: [
    'idle',
    'two-cones',
    'a-minute-late',
    'learned',
    'hard-and-easy',
    'hard-and-hard',
    'udp-blocked',
  ],
  description:
    'Choose two NAT types, send STUN requests and probes, and watch each NAT rewrite, accept or drop the packets. As in Linux, an idle entry expires after 30 s, or after 120 s once it has carried a reply.',
};
