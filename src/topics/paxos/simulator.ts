import type { Simulator } from '#core/topic.ts';

export const simulator: Simulator = {
  figure: 'Board',
  presets: [
    'three-rivals',
    'clean',
    'dead-leader',
    'by-letter',
    'duel',
    'amnesia',
    'flexible-quorums',
    'quorums-apart',
  ],
  description:
    'Step through Paxos, or play it yourself: start ballots, propose values, and choose which messages are delivered.',
};
