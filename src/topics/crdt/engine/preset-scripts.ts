import type { Script, ScriptStep } from './script.ts';

function createScript(replicas: readonly string[], steps: readonly ScriptStep[]): Script {
  return { replicas, steps };
}

const forward = (replica: string, insert: string): ScriptStep => ({ replica, at: 0, insert });
const backward = (replica: string, type: string): ScriptStep => ({
  replica,
  at: 0,
  type,
  backward: true,
});
const insertAfter = (replica: string, after: string, insert: string): ScriptStep => ({
  replica,
  at: { after },
  insert,
});

/** Ada's id is the lowest, then Ben's, then Cleo's. */
const TWO_AUTHORS = ['Ada', 'Ben'];
const TWO_AUTHORS_SWAPPED = ['Ben', 'Ada'];
const THREE_AUTHORS = ['Ada', 'Ben', 'Cleo'];

/** A, B and C by three authors; Dan saw A and C and types X behind A, Eve saw A and B and types Y there. */
function createFigure7Script(
  replicas: readonly string[],
  letters: Readonly<Record<'A' | 'B' | 'C' | 'X' | 'Y', string>>,
): Script {
  const { A, B, C, X, Y } = letters;
  return createScript(replicas, [
    forward('Ada', A),
    forward('Ben', B),
    forward('Cleo', C),
    { send: ['Ada', 'Dan'] },
    { send: ['Cleo', 'Dan'] },
    insertAfter('Dan', A, X),
    { send: ['Ada', 'Eve'] },
    { send: ['Ben', 'Eve'] },
    insertAfter('Eve', A, Y),
  ]);
}

const LETTERS = { A: 'A', B: 'B', C: 'C', X: 'X', Y: 'Y' };

/** Scripts of the presets, without the final sync. Figure numbers are those of the Fugue paper. */
export const SCRIPTS = {
  forward: createScript(TWO_AUTHORS, [forward('Ada', 'bread'), forward('Ben', 'cakes')]),
  backward: createScript(TWO_AUTHORS, [backward('Ada', 'bread'), backward('Ben', 'cakes')]),
  'backward-swapped': createScript(TWO_AUTHORS_SWAPPED, [
    backward('Ada', 'bread'),
    backward('Ben', 'cakes'),
  ]),
  'prepended-lists': createScript(TWO_AUTHORS, [
    ...['bananas;', 'apples;', 'FRUIT:'].map((line) => forward('Ada', line)),
    ...['cake;', 'bread;', 'BAKERY:'].map((line) => forward('Ben', line)),
  ]),
  'laptop-and-phone': createScript(THREE_AUTHORS, [
    forward('Cleo', 'b'),
    { send: ['Cleo', 'Ada'] },
    forward('Ada', 'a'),
    forward('Ben', 'x'),
  ]),
  'figure-6': createScript(THREE_AUTHORS, [
    forward('Ada', 'A'),
    forward('Ben', 'B'),
    forward('Cleo', 'C'),
    { send: ['Cleo', 'Ada'] },
    insertAfter('Ada', 'A', 'X'),
  ]),
  'figure-6-words': createScript(THREE_AUTHORS, [
    forward('Ada', 'The '),
    forward('Ben', 'dog '),
    forward('Cleo', 'cat '),
    { send: ['Cleo', 'Ada'] },
    insertAfter('Ada', 'The ', 'old '),
  ]),
  'figure-7-agree': createFigure7Script(['Ada', 'Ben', 'Cleo', 'Dan', 'Eve'], LETTERS),
  'figure-7': createFigure7Script(['Ada', 'Ben', 'Cleo', 'Eve', 'Dan'], LETTERS),
  'figure-7-words': createFigure7Script(['Ada', 'Ben', 'Cleo', 'Eve', 'Dan'], {
    A: 'The ',
    B: 'dog ',
    C: 'cat ',
    X: 'old ',
    Y: 'big ',
  }),
} satisfies Readonly<Record<string, Script>>;
