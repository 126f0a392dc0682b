import type { Proof } from '#core/comparison.ts';

export const proofs: readonly Proof[] = [
  {
    id: 'tlc',
    comparisonFiles: ['tlc'],
    figures: ['Board', 'Checker', 'OneRuleOff', 'Saboteur', 'Leader'],
    countText: '185,369',
    summary: 'positions of Paxos, as many as the model checker TLC finds',
    title: 'How many positions Paxos has: TLC and our engine',
    method:
      'Leslie Lamport wrote Paxos down as a specification, and TLC visits every state that it allows. The board on this site follows the same specification, and a search of our own visits every position on it, three members and two colours in each. One move too many or too few anywhere, and the numbers part.',
    referenceHeading: 'What TLC counted',
    engineHeading: 'What our search counted',
    command: 'npx vitest run src/topics/paxos/engine/spec/paxos.test.ts',
  },
];
