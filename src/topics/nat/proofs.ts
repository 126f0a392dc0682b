import type { Proof } from '#core/comparison.ts';

export const proofs: readonly Proof[] = [
  {
    id: 'linux',
    comparisonFiles: ['linux'],
    figures: ['Network', 'Matrix', 'Path'],
    summary: 'attempts through two NATs that ended as in the Linux kernel',
    title: 'Who gets through: the Linux kernel and our engine',
    method:
      'Seven kinds of firewall and NAT were built in Linux itself, out of network namespaces and iptables, and every pair of them tried to connect over real sockets, each side first. “Learned” means that an answer came from an address nobody had offered.',
    referenceHeading: 'What Linux did',
    engineHeading: 'What our engine says',
    command: 'sudo npm run test:kernel',
  },
];
