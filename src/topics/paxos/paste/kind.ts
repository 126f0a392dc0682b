import type { TextKind } from '#paste/kind.ts';

const kinds: readonly TextKind[] = [
  {
    id: 'paxos',
    order: 50,
    figure: 'Board',
    section: 'bugs-in-real-systems',
    title: 'Steps of a Paxos run',
    question: 'Which step breaks a rule?',
    highlight: 'prepare(1)',
    sample: `members: A, B, C
A: prepare(1)
A, B: promise(1)
A: accept(1, x)
A, B: accepted(1, x)
C: prepare(2)
B, C: promise(2)
C: accept(2, y)
B, C: accepted(2, y)`,
    loadGrammar: async () => (await import('../games/text-game.ts')).reading,
  },
];

export default kinds;
