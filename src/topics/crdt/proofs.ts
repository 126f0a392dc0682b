import type { Proof } from '#core/comparison.ts';

export const proofs: readonly Proof[] = [
  {
    id: 'libraries',
    comparisonFiles: ['automerge', 'loro', 'diamond-types', 'yjs', 'yjs-lists'],
    figures: ['Merge', 'Order', 'Complaint', 'Shuffle'],
    summary:
      'random editing histories give the same text in a real library and in our model of that library (Automerge, Loro, Yjs or Diamond Types)',
    title: 'Random edits: four CRDT libraries and the simulation',
    method:
      'Three or four replicas insert and delete characters at random, and occasionally exchange operations. A library and the simulation receive the same edits, and must have the same text after every message. Automerge is compared with the causal tree, Loro with Fugue, Diamond Types with FugueMax, and Yjs with YATA. The four libraries do not always agree with each other. Yjs texts and Yjs lists are compared separately, because they differ beside tombstones. The final texts of the first runs are shown below.',
    referenceHeading: 'Text in the library',
    engineHeading: 'Text in the simulation',
    command: 'THOROUGH=1 npx vitest run src/topics/crdt/engine/conformance.test.ts',
  },
  {
    id: 'writing',
    comparisonFiles: [
      'writing-automerge',
      'writing-loro',
      'writing-diamond-types',
      'writing-yjs',
      'writing-yjs-lists',
    ],
    figures: ['Simulator'],
    summary:
      'random editing sessions give the same text in a real library and in our model of that library (Automerge, Loro, Yjs or Diamond Types)',
    title: 'Editing sessions: four CRDT libraries and the simulated editors',
    method:
      'Two authors type, select, replace, paste and delete at random, and go offline and online. In every second run they also undo and redo. The simulated editors and a library receive the same input, and must have the same two texts after each action. No library can restore a deleted character, so runs with undo record a deletion as a mark on the character, and the library determines only its position. The final texts of the first runs are shown below.',
    referenceHeading: 'Text in the library',
    engineHeading: 'Text in the simulation',
    command: 'THOROUGH=1 npx vitest run src/topics/crdt/engine/session/writing.test.ts',
  },
  {
    id: 'eg-walker',
    comparisonFiles: ['eg-walker'],
    figures: ['TimeMachine'],
    summary: 'forked histories give the same text as in Eg-walker’s reference implementation',
    title: 'Forked histories: Eg-walker’s reference implementation and the simulation',
    method:
      'In each of 1,000 random histories, three authors insert and delete characters on three concurrent branches. The reference implementation, written by one of Eg-walker’s authors, merged each history into a text. The simulation receives the same edits and must produce the same text. The first histories are shown below. The fifth also reveals how the reference orders characters: Fugue reproduces its text, and FugueMax does not.',
    referenceHeading: 'Text in the reference',
    engineHeading: 'Text in the simulation',
    command: 'npx vitest run src/topics/crdt/engine/history/walker.test.ts',
  },
];
