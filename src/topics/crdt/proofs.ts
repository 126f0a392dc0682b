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
    summary: 'forked histories give the same text as in eg-walker’s own tests',
    title: 'Forked histories: eg-walker’s own tests and our engine',
    method:
      'The authors of eg-walker publish a thousand random histories to test other programs with. In each, three people write and delete on many branches at once, and with it comes the text that it merges to. Our eg-walker gets the edits and has to end with that text. Here are the first few. One of the thousand, the 622nd, also shows which order of letters they were made with: Fugue gives their text, and FugueMax another.',
    referenceHeading: 'The text that comes with it',
    engineHeading: 'What our engine merges it to',
    command: 'npx vitest run src/topics/crdt/engine/history/walker.test.ts',
  },
];
