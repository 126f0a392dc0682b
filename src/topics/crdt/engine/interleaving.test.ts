import { expect, test } from 'vitest';
import { createDraw } from '#core/random.ts';
import { scaleRunsToTenth } from '#core/testing/thorough.ts';
import { getText, listVisible } from './algorithm.ts';
import { findIntrusion } from './interleaving.ts';
import { ALGORITHMS } from './plain/index.ts';
import { SCRIPTS } from './preset-scripts.ts';
import { syncAll } from './replica.ts';
import { runScript, type Script, type ScriptStep } from './script.ts';
import { meetsDefinition } from './testing/interleaving-definitions.ts';

const IDS = ['causal-tree', 'yata', 'fugue', 'fugue-max'];

function merge(script: Script, id: string) {
  const algorithm = ALGORITHMS.find((each) => each.id === id)!;
  return syncAll(runScript(algorithm, script)).replicas[0]!;
}

const listInterleaving = (script: Script): readonly string[] =>
  IDS.filter((id) => findIntrusion(merge(script, id)));

test.each([
  ['forward', []],
  ['backward', ['causal-tree']],
  ['prepended-lists', ['causal-tree']],
  // Figure 6: X can stay next to only one of its origins.
  ['figure-6', []],
  ['figure-6-words', []],
] as const)('the example %s interleaves in %j', (name, expected) => {
  expect(listInterleaving(SCRIPTS[name])).toEqual(expected);
});

test.each([
  ['laptop-and-phone', 'yata', 'axb', true],
  ['laptop-and-phone', 'fugue', 'xab', false],
  ['figure-7', 'fugue', 'AYXBC', true],
  ['figure-7', 'fugue-max', 'AXYBC', false],
  ['figure-7-agree', 'fugue', 'AXYBC', false],
] as const)('the example %s in %s gives %s; interleaved: %s', (name, id, text, expected) => {
  const replica = merge(SCRIPTS[name], id);
  expect([getText(replica.doc), findIntrusion(replica) !== null]).toEqual([text, expected]);
});

const SYNC: ScriptStep = { sync: ['Ada', 'Ben'] };
const insert = (replica: string, at: number, text: string): ScriptStep => ({
  replica,
  at,
  insert: text,
});
const remove = (replica: string, at: number, count: number): ScriptStep => ({
  replica,
  at,
  delete: count,
});
const toScript = (...steps: ScriptStep[]): Script => ({ replicas: ['Ada', 'Ben'], steps });

const BRACKETS = [insert('Ada', 0, 'cat'), SYNC, insert('Ada', 0, '('), insert('Ada', 4, ')')];

test.each([
  ['replaces', '(dog)', [remove('Ben', 0, 3), insert('Ben', 0, 'dog')]],
  [
    'extends, and that is then deleted',
    '(o)',
    [insert('Ben', 2, 'o'), SYNC, remove('Ben', 1, 2), remove('Ben', 2, 1)],
  ],
])('brackets around a word that another author %s are not interleaved', (_, text, steps) => {
  const script = toScript(...BRACKETS, ...steps);
  expect(getText(merge(script, 'fugue').doc)).toBe(text);
  expect(listInterleaving(script)).toEqual([]);
});

/** A causal tree merges these into “B:A:bbaa”. */
const HEADINGS = [
  ...[insert('Ada', 0, 'aa'), insert('Ada', 0, 'A:')],
  ...[insert('Ben', 0, 'bb'), insert('Ben', 0, 'B:')],
  SYNC,
];

test.each([
  [
    'typing inside the intruding text',
    'B:Ax:bxbaa',
    [insert('Ada', 5, 'x'), insert('Ada', 3, 'x')],
    true,
  ],
  [
    'deleting the characters at the splits',
    'BAba',
    [remove('Ada', 6, 1), remove('Ada', 3, 2), remove('Ada', 1, 1)],
    true,
  ],
  ['deleting one author’s heading', 'A:bbaa', [remove('Ada', 0, 2)], true],
  ['deleting both headings', 'bbaa', [remove('Ada', 0, 4)], false],
])('after %s, the text is %s and its verdict is right', (_, text, steps, expected) => {
  const replica = merge(toScript(...HEADINGS, ...steps), 'causal-tree');
  expect([getText(replica.doc), findIntrusion(replica) !== null]).toEqual([text, expected]);
});

test('a passage ends at shared text that its author has received in the meantime', () => {
  const steps: ScriptStep[] = [
    insert('Ben', 0, 'a'),
    insert('Cleo', 0, 'b'),
    { sync: ['Ben', 'Cleo'] },
    ...[insert('Ada', 0, 'c'), insert('Ada', 0, 'd'), remove('Ada', 0, 1)],
    { sync: ['Ada', 'Cleo'] },
    // Both had “ba”, and they type at its two ends.
    ...[insert('Ada', 0, 'f'), insert('Ben', 2, 'g')],
  ];
  const replica = merge({ replicas: ['Ada', 'Ben', 'Cleo'], steps }, 'causal-tree');
  expect([getText(replica.doc), findIntrusion(replica)]).toEqual(['fbagc', null]);
});

test('while a merged text is deleted in any order, its verdict follows the written definition', () => {
  const replicas = ['Ada', 'Ben', 'Cleo'];
  const draw = createDraw(Number(process.env.SEED ?? 1));
  for (let run = 0; run < scaleRunsToTenth(10_000); run += 1) {
    const id = IDS[draw(2) * draw(IDS.length)]!;
    const typed = [0, 0, 0];
    const steps = Array.from({ length: 14 }, (): ScriptStep => {
      const from = draw(3);
      if (draw(4) === 0) return { send: [replicas[from]!, replicas[(from + 1 + draw(2)) % 3]!] };
      typed[from]! += 1;
      return insert(replicas[from]!, draw(2) * draw(typed[from]!), 'x');
    });
    let replica = merge({ replicas, steps }, id);
    for (let count = replica.doc.length; count > 2; count -= 1) {
      const target = listVisible(replica.doc)[draw(count)];
      const doc = replica.doc.map((each) => (each === target ? { ...each, deleted: true } : each));
      replica = { ...replica, doc };
      if ((findIntrusion(replica) !== null) !== meetsDefinition(replica))
        expect.fail(JSON.stringify({ id, steps, deleted: doc.map(({ deleted }) => deleted) }));
    }
  }
});
