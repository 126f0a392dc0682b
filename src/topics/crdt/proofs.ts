import type { Proof } from '#core/comparison.ts';

export const proofs: readonly Proof[] = [
  {
    id: 'libraries',
    comparisonFiles: ['automerge', 'loro', 'diamond-types', 'yjs', 'yjs-lists'],
    figures: ['Trees', 'Order', 'Complaint', 'Shuffle'],
    summary: 'merged texts, letter for letter as in four CRDT libraries',
    title: 'Who types where: four CRDT libraries and our engine',
    method:
      'Three or four people type and delete at random, and hear from one another now and then. The same keystrokes go into a library and into our engine, and after every message both have to show the same letters in the same order. Automerge is held against our causal tree, Loro against Fugue, Diamond Types against FugueMax, and Yjs against YATA: its texts, and its lists, which differ beside letters that are gone. Here are the texts at the end of the first few.',
    referenceHeading: 'What the library shows',
    engineHeading: 'What our engine shows',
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
    figures: ['Editors', 'Lists'],
    summary: 'runs of two people at their keyboards, text for text as in four CRDT libraries',
    title: 'Two people at their keyboards: four CRDT libraries and our editors',
    method:
      'Two people type, select, replace, paste and delete at random, go offline and come back; in every second run they also undo and redo. Our editors and a library get the same input, and after each of them both have to show the same two texts. No library brings a deleted letter back, so in the runs with undo a deletion is a mark beside the letter, and the library says where the letter stands. Here are the texts at the end of the first runs.',
    referenceHeading: 'What the library shows',
    engineHeading: 'What our editors show',
    command: 'THOROUGH=1 npx vitest run src/topics/crdt/engine/session/writing.test.ts',
  },
  {
    id: 'eg-walker',
    comparisonFiles: ['eg-walker'],
    figures: ['TimeMachine'],
    summary: 'forked histories give the same text as in eg-walker’s reference implementation',
    title: 'Forked histories: eg-walker’s reference implementation and our engine',
    method:
      'We made a thousand random histories, in each of which three people write and delete on three branches at once. The reference implementation by one of eg-walker’s authors merged each into a text. Our eg-walker gets the same edits and has to end with that text. Here are the first few. The fifth also shows in which order that implementation puts letters: Fugue gives its text, and FugueMax another.',
    referenceHeading: 'What the reference merged it to',
    engineHeading: 'What our engine merges it to',
    command: 'npx vitest run src/topics/crdt/engine/history/walker.test.ts',
  },
];
