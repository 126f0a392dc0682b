import type { ScriptStep } from '../script.ts';
import { diffTexts, type TextEdit } from './edits.ts';

/** One author's intended change: a phrase that follows the name, and edits of the base text. */
interface Intent {
  readonly description: string;
  readonly edits: readonly TextEdit[];
}

/** Steps that the editors pass to the algorithm, once both have the base text. */
type EditorScript = readonly ScriptStep[];

/** Unexpected merge result that was reported in a public GitHub issue. */
export interface ComplaintCard {
  readonly id: string;
  readonly title: string;
  readonly report: { readonly repository: string; readonly number: number };
  readonly baseText: string;
  readonly ada: Intent;
  readonly ben: Intent;
  /** Acceptable merge results; the first is the one that the report asks for. */
  readonly acceptedTexts: readonly string[];
  /** Results that the reader can choose from, including `acceptedTexts[0]`. */
  readonly guessOptions: readonly string[];
  /** Steps that the algorithm really received, if they differ from the two intents. */
  readonly editorScript?: EditorScript;
  /** Steps that correct editors would have sent; defaults to the two intents, made concurrently. */
  readonly intendedScript?: EditorScript;
  /** Replica names, lowest ID first; defaults to Ada and Ben. */
  readonly replicas?: readonly string[];
  /** Cause and remedy, in two lines of a caption. */
  readonly explanation: string;
}

const insertStep = (replica: string, at: number, insert: string): ScriptStep => ({
  replica,
  at,
  insert,
});
const deleteStep = (replica: string, at: number, count: number): ScriptStep => ({
  replica,
  at,
  delete: count,
});
const replaceRange = (at: number, count: number, insert: string): readonly TextEdit[] => [
  { at, delete: count },
  { at, insert },
];
/** Returns edits that insert each character at index 0, the last one first. */
const prependEach = (items: string): readonly TextEdit[] =>
  [...items].toReversed().map((insert) => ({ at: 0, insert }));
const toSteps = (replica: string, edits: readonly TextEdit[]): EditorScript =>
  edits.map((move) => ({ replica, ...move }));
const NO_EDITS: readonly TextEdit[] = [];

const wordCards: readonly ComplaintCard[] = [
  {
    id: 'same-repair',
    title: 'Both mend the same letter',
    report: { repository: 'automerge/automerge-classic', number: 484 },
    baseText: 'hello',
    ada: { description: 'types H over the h', edits: replaceRange(0, 1, 'H') },
    ben: { description: 'types H over the h', edits: replaceRange(0, 1, 'H') },
    acceptedTexts: ['Hello'],
    guessOptions: ['Hello', 'HHello', 'hello'],
    explanation:
      'Two people asked for an H, and each got one. No algorithm can know that they meant the same letter.',
  },
  {
    id: 'word-thrown-out',
    title: 'One mends a word that the other throws out',
    report: { repository: 'automerge/automerge-classic', number: 401 },
    baseText: 'hello beatiful world',
    ada: { description: 'puts in a missing u', edits: [{ at: 9, insert: 'u' }] },
    ben: { description: 'throws the word out', edits: [{ at: 6, delete: 9 }] },
    acceptedTexts: ['hello world'],
    guessOptions: ['hello world', 'hello beautiful world', 'hello uworld'],
    explanation:
      'Ada’s u is a letter of its own. Ben never saw it, so he never threw it out. Google Docs, says the report, drops it.',
  },
  {
    id: 'newest-first',
    title: 'Two lists, the newest item first',
    report: { repository: 'automerge/automerge-classic', number: 395 },
    baseText: '',
    ada: { description: 'writes c, then b before it, then a', edits: prependEach('abc') },
    ben: { description: 'writes 3, then 2 before it, then 1', edits: prependEach('123') },
    acceptedTexts: ['abc123', '123abc'],
    guessOptions: ['abc123', '1a2b3c', '321cba'],
    explanation:
      'A causal tree knows what each item was typed after: here, nothing. Fugue also knows what it was typed before.',
  },
  {
    id: 'filled-in-twice',
    title: 'Everything is there twice',
    report: { repository: 'jupyterlab/jupyter-collaboration', number: 594 },
    baseText: '',
    ada: { description: 'opens a file that says print(1)', edits: [{ at: 0, insert: 'print(1)' }] },
    ben: { description: 'opens the same file', edits: NO_EDITS },
    acceptedTexts: ['print(1)'],
    guessOptions: ['print(1)', 'print(1)print(1)', 'pprriinntt((11))'],
    editorScript: [insertStep('Ada', 0, 'print(1)'), insertStep('Ben', 0, 'print(1)')],
    explanation:
      'Each copy was filled from the file by itself, as if two people had typed it. Only one copy may read the file.',
  },
  {
    id: 'letters-compared',
    title: 'A name that nobody wrote',
    report: { repository: 'ff-notes/ron', number: 10 },
    baseText: 'Bjorne',
    ada: { description: 'types Arne over it', edits: replaceRange(0, 6, 'Arne') },
    ben: { description: 'types Bonnie over it', edits: replaceRange(0, 6, 'Bonnie') },
    acceptedTexts: ['ArneBonnie', 'BonnieArne'],
    guessOptions: ['ArneBonnie', 'Arne', 'Bonnie'],
    editorScript: [
      ...toSteps('Ada', diffTexts('Bjorne', 'Arne', 'letters')),
      ...toSteps('Ben', diffTexts('Bjorne', 'Bonnie', 'letters')),
    ],
    explanation:
      'The old name was compared with each new one, and only the letters that differ were passed on. Annie is what they add up to.',
  },
  {
    id: 'replaced-letter',
    title: 'Before a letter that is replaced',
    report: { repository: 'automerge/automerge-classic', number: 411 },
    baseText: 'a',
    ada: { description: 'replaces a by 1', edits: replaceRange(0, 1, '1') },
    ben: { description: 'puts 2 before the a', edits: [{ at: 0, insert: '2' }] },
    acceptedTexts: ['21'],
    guessOptions: ['21', '12', '1'],
    explanation:
      'Both were typed behind the same thing: the start. A Yjs text first goes past the deleted a, and so puts the 1 behind it.',
  },
  {
    id: 'item-kept',
    title: 'A new item among deleted ones',
    report: { repository: 'automerge/automerge-classic', number: 401 },
    baseText: 'tea, jam, egg',
    ada: { description: 'adds nuts after the tea', edits: [{ at: 5, insert: 'nuts, ' }] },
    ben: { description: 'deletes tea and jam', edits: [{ at: 0, delete: 10 }] },
    acceptedTexts: ['nuts, egg'],
    guessOptions: ['nuts, egg', 'egg', 'tea, nuts, jam, egg'],
    explanation:
      'Here you want Ada’s letters to stay, and they do. The rule is the one that left a stray u in “hello uworld”.',
  },
];

const caretCards: readonly ComplaintCard[] = [
  {
    id: 'typed-by-turns',
    title: 'Two words, shuffled letter by letter',
    report: { repository: 'josephg/ShareJS', number: 44 },
    baseText: '',
    ada: { description: 'types hello', edits: [{ at: 0, insert: 'hello' }] },
    ben: { description: 'types WORLD, at the same time', edits: [{ at: 0, insert: 'WORLD' }] },
    acceptedTexts: ['helloWORLD', 'WORLDhello'],
    guessOptions: ['helloWORLD', 'hWeOlRlLoD', 'WORLD'],
    editorScript: [...'hWeOlRlLoD'].flatMap((letter, at) => [
      insertStep(at % 2 === 0 ? 'Ada' : 'Ben', at, letter),
      { sync: ['Ada', 'Ben'] as const },
    ]),
    explanation:
      'The algorithm had nothing to decide: each letter came after the last. The editors had moved each caret behind what came in.',
  },
  {
    id: 'pulled-to-next-line',
    title: 'Somebody else presses Enter',
    report: { repository: 'microsoft/live-share', number: 286 },
    baseText: 'tea',
    ada: { description: 'presses Enter behind tea', edits: [{ at: 3, insert: '\n' }] },
    ben: { description: 'adds an s to tea', edits: [{ at: 3, insert: 's' }] },
    acceptedTexts: ['teas\n'],
    guessOptions: ['teas\n', 'tea\ns', 'tea\nteas'],
    editorScript: [insertStep('Ada', 3, '\n'), { send: ['Ada', 'Ben'] }, insertStep('Ben', 4, 's')],
    intendedScript: [
      insertStep('Ada', 3, '\n'),
      { send: ['Ada', 'Ben'] },
      insertStep('Ben', 3, 's'),
    ],
    explanation:
      'Both carets stood behind tea. When Ada’s line break came in, Ben’s editor took his caret along to the new line.',
  },
  {
    id: 'caret-stays',
    title: 'The text moves, and the caret does not',
    report: { repository: 'wafflebase/wafflebase', number: 237 },
    baseText: 'Hello wrld',
    ada: { description: 'writes Hi in front', edits: [{ at: 0, insert: 'Hi ' }] },
    ben: { description: 'puts the missing o into wrld', edits: [{ at: 7, insert: 'o' }] },
    acceptedTexts: ['Hi Hello world'],
    guessOptions: ['Hi Hello world', 'Hello world', 'Hello Hi world'],
    editorScript: [
      insertStep('Ada', 0, 'Hi '),
      { send: ['Ada', 'Ben'] },
      insertStep('Ben', 7, 'o'),
    ],
    explanation:
      'Ben’s caret was at place 7. Three letters came in before it, and his editor left it at place 7, in the middle of Hello.',
  },
  {
    id: 'tag-closed-twice',
    title: 'A tag is closed twice',
    report: { repository: 'codesandbox/codesandbox-client', number: 2156 },
    baseText: '',
    ada: {
      description: 'types <p>, and the editor closes it',
      edits: [{ at: 0, insert: '<p></p>' }],
    },
    ben: { description: 'has the same file open', edits: NO_EDITS },
    acceptedTexts: ['<p></p>'],
    guessOptions: ['<p></p>', '<p></p></p>', '<p>'],
    editorScript: [
      insertStep('Ada', 0, '<p>'),
      { send: ['Ada', 'Ben'] },
      insertStep('Ada', 3, '</p>'),
      insertStep('Ben', 3, '</p>'),
    ],
    explanation:
      'Both editors saw a new tag and closed it. An editor should only complete what its own user types.',
  },
];

const undoCards: readonly ComplaintCard[] = [
  {
    id: 'word-vanishes',
    title: 'A word is gone, and nobody deleted it',
    report: { repository: 'quarto-dev/q2', number: 87 },
    baseText: 'tea',
    ada: { description: 'writes my in front', edits: [{ at: 0, insert: 'my ' }] },
    ben: { description: 'writes time behind', edits: [{ at: 3, insert: ' time' }] },
    acceptedTexts: ['my tea time'],
    guessOptions: ['my tea time', 'my tea', 'tea time'],
    editorScript: [
      insertStep('Ben', 3, ' time'),
      { send: ['Ben', 'Ada'] },
      ...toSteps('Ada', diffTexts('tea time', 'my tea', 'letters')),
    ],
    explanation:
      'Ada’s editor sent its whole text. Ben’s word had just come in, was not in that text, and so seemed to be deleted.',
  },
  {
    id: 'two-devices',
    title: 'One person writes on two devices',
    report: { repository: 'automerge/automerge-classic', number: 395 },
    baseText: '',
    ada: {
      description: 'writes world, and hello by phone',
      edits: [{ at: 0, insert: 'hello world' }],
    },
    ben: { description: 'writes (tea)', edits: [{ at: 0, insert: '(tea)' }] },
    acceptedTexts: ['(tea)hello world', 'hello world(tea)'],
    guessOptions: ['(tea)hello world', 'hello (tea)world', '(hello)tea world'],
    replicas: ['Ada’s phone', 'Ben', 'Ada’s laptop'],
    editorScript: [
      insertStep('Ada’s laptop', 0, 'world'),
      { send: ['Ada’s laptop', 'Ada’s phone'] },
      insertStep('Ada’s phone', 0, 'hello '),
      insertStep('Ben', 0, '(tea)'),
    ],
    explanation:
      'To Yjs a phone and a laptop are two people, and here Ben’s id is between theirs. Fugue keeps what was typed side by side.',
  },
  {
    id: 'both-undo',
    title: 'Both undo, and there is more than before',
    report: { repository: 'yorkie-team/yorkie-js-sdk', number: 1293 },
    baseText: '0123456789',
    ada: { description: 'deletes 45, and takes that back', edits: NO_EDITS },
    ben: { description: 'deletes 234567, and takes that back', edits: NO_EDITS },
    acceptedTexts: ['0123456789'],
    guessOptions: ['0123456789', '012345674589', '0189'],
    editorScript: [
      deleteStep('Ada', 4, 2),
      deleteStep('Ben', 2, 6),
      insertStep('Ada', 4, '45'),
      insertStep('Ben', 2, '234567'),
    ],
    explanation:
      'Each undo typed new digits in the place of those that it had deleted. It should have brought the old ones back.',
  },
  {
    id: 'undone-and-still-there',
    title: 'Taken back, and still there',
    report: { repository: 'automerge/automerge-classic', number: 216 },
    baseText: 'BAinsertSE',
    ada: { description: 'takes back the insert that she typed', edits: [{ at: 2, delete: 6 }] },
    ben: { description: 'deletes insert, and takes that back', edits: NO_EDITS },
    acceptedTexts: ['BASE'],
    guessOptions: ['BASE', 'BAinsertSE', 'BAinsertinsertSE'],
    editorScript: [
      deleteStep('Ben', 2, 6),
      insertStep('Ben', 2, 'insert'),
      deleteStep('Ada', 2, 6),
    ],
    explanation:
      'Ben’s undo typed the word anew, and Ada’s only knew her own letters. Undo should bring back the letters that were there.',
  },
  {
    id: 'formatted-twice',
    title: 'Bold and italic, and twice the text',
    report: { repository: 'eigenpal/docx-editor', number: 581 },
    baseText: 'bravo',
    ada: { description: 'makes it bold', edits: NO_EDITS },
    ben: { description: 'makes it italic', edits: NO_EDITS },
    acceptedTexts: ['bravo'],
    guessOptions: ['bravo', 'bravobravo', 'bbrraavvoo'],
    editorScript: [
      ...toSteps('Ada', replaceRange(0, 5, 'bravo')),
      ...toSteps('Ben', replaceRange(0, 5, 'bravo')),
    ],
    explanation:
      'To format a word, each editor put a copy in its place, and there were two copies. A format belongs beside the letters.',
  },
];

const orderCards: readonly ComplaintCard[] = [
  {
    id: 'cut-and-paste',
    title: 'Some words are moved while somebody mends them',
    report: { repository: 'loro-dev/crdt-richtext', number: 11 },
    baseText: 'teh cat, a dog',
    ada: {
      description: 'moves the cat behind the dog',
      edits: [
        { at: 0, delete: 9 },
        { at: 5, insert: ', teh cat' },
      ],
    },
    ben: { description: 'mends teh', edits: replaceRange(1, 2, 'he') },
    acceptedTexts: ['a dog, the cat'],
    guessOptions: ['a dog, the cat', 'a dog, teh cat', 'the cat, a dog'],
    explanation:
      'What is cut and pasted are new letters, and Ben’s repair stays with the old ones. None of the five can move a text.',
  },
  {
    id: 'sorted-by-the-clock',
    title: 'One list in the middle of the other',
    report: { repository: 'MattiaPispisa/crdt', number: 72 },
    baseText: '',
    ada: { description: 'writes c, then b before it, then a', edits: prependEach('abc') },
    ben: { description: 'writes 1, 2 and 3 as they come', edits: [{ at: 0, insert: '123' }] },
    acceptedTexts: ['abc123', '123abc'],
    guessOptions: ['abc123', 'a1b2c3', 'ab123c'],
    explanation:
      'Sorted by the clock, Ben’s 1 comes right before Ada’s c, and his list follows it. The report asks for Fugue instead.',
  },
  {
    id: 'one-empty-line',
    title: 'Two people on one new line',
    report: { repository: 'jsfiddle/togetherjs', number: 624 },
    baseText: '- ',
    ada: { description: 'writes milk', edits: [{ at: 2, insert: 'milk' }] },
    ben: { description: 'writes eggs', edits: [{ at: 2, insert: 'eggs' }] },
    acceptedTexts: ['- milk\n- eggs', '- eggs\n- milk'],
    guessOptions: ['- milk\n- eggs', '- milkeggs', '- melgkgs'],
    explanation:
      'Both wanted the empty line, and both are on it. The report asks that a line be taken by whoever writes there first.',
  },
  {
    id: 'beside-a-ghost',
    title: 'Two letters beside one that is gone',
    report: { repository: 'reearth/ygo', number: 160 },
    baseText: 'F',
    ada: { description: 'deletes the F and types X', edits: replaceRange(0, 1, 'X') },
    ben: { description: 'types Y, and has no F yet', edits: [{ at: 0, insert: 'Y' }] },
    acceptedTexts: ['XY', 'YX'],
    guessOptions: ['XY', 'YX', 'X'],
    replicas: ['Ada', 'Ben', 'Cleo'],
    editorScript: [
      insertStep('Cleo', 0, 'F'),
      { send: ['Cleo', 'Ada'] },
      ...toSteps('Ada', replaceRange(0, 1, 'X')),
      insertStep('Ben', 0, 'Y'),
    ],
    explanation:
      'Either order will do, if everybody has the same. A Go version of Yjs took the rule of lists for texts, and people saw two orders.',
  },
];

/** All cards, in display order. */
export const CARDS: readonly ComplaintCard[] = [
  ...wordCards,
  ...caretCards,
  ...undoCards,
  ...orderCards,
];

export const findCard = (id: string): ComplaintCard | undefined =>
  CARDS.find((card) => card.id === id);
