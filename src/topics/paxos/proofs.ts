import type { Proof } from '#core/comparison.ts';

export const proofs: readonly Proof[] = [
  {
    id: 'tlc',
    comparisonFiles: ['tlc'],
    figures: ['Board', 'Checker', 'Level', 'Saboteur', 'Leader', 'RandomGames'],
    countText: '185,369',
    summary: 'states of Paxos are counted by both our search and the model checker TLC',
    title: 'The states of Paxos: TLC and our simulation',
    method:
      'TLC, the model checker of TLA+, visits every state that Leslie Lamport’s specification of Paxos allows. Our simulation follows the same specification, and our own search visits all of its states for three acceptors and two values. If the simulation allowed a wrong step or lacked a correct one, the counts would almost certainly differ.',
    referenceHeading: 'What TLC counted',
    engineHeading: 'What our search counted',
    command: 'npx vitest run src/topics/paxos/engine/spec/paxos.test.ts',
  },
];
