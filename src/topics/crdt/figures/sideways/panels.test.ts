import { describe, expect, test } from 'vitest';
import { getStructure } from '../../engine/structure.ts';
import type { SessionFrame } from '../../scenarios/scripted-session.ts';
import { play, SESSION_IDS } from '../../scenarios/testing/play.ts';
import { chooseAlgorithms, createPanels, type Panel } from './panels.ts';
import { findRow, measureRows, type Row } from './rows.ts';
import { findTransfer } from './transfer.ts';

function draw(
  frames: readonly SessionFrame[],
  index: number,
  maxRows = 10,
  picked?: number,
  slot = 0,
) {
  const frame = frames[index]!;
  const selection = picked === undefined ? undefined : { [`run ${slot}`]: picked };
  const input = { frame, previous: frames[index - 1] ?? frame, maxRows, selection };
  return createPanels(input, chooseAlgorithms(frame.state), 0);
}
const toText = ({ text }: Row): string => text.body + text.last;
/** Lists each row as its label, its text and the text of its parent. */
const outline = ({ rows }: Panel): readonly string[] =>
  rows.map((row) => {
    const parent = rows.find(({ top }) => top === row.parentTop);
    return `${row.label} ${toText(row)} < ${parent ? toText(parent) : 'start'}`;
  });

describe('the shopping list', () => {
  const { frames, at } = play('tunnel');

  test('is a fan in the causal tree, and two chains of left children in Fugue', () => {
    const [causal, fugue] = draw(frames, at('merged'));
    // A line's timestamp is one more than the number of characters that its author had typed.
    expect(outline(causal!)).toEqual(
      ['16A FRUIT', '12B BAKERY', '9A apples', '6B bread', '1B cake', '1A bananas'].map(
        (row) => `${row} < start`,
      ),
    );
    expect(outline(fugue!)).toEqual([
      'L FRUIT < apples',
      'L apples < bananas',
      'R bananas < start',
      'L BAKERY < bread',
      'L bread < cake',
      'R cake < start',
    ]);
    expect([causal!.badge!.tone, fugue!.badge!.tone]).toEqual(['bad', 'good']);
    expect(fugue!.rows[0]!.text).toEqual({ body: 'FRUIT', last: '' });
    expect(causal!.source.doc).toHaveLength(39);
  });

  test('has both replicas while they are apart', () => {
    expect(draw(frames, at('apart')).map(({ rows }) => rows.map(toText))).toEqual([
      ['FRUIT', 'apples', 'bananas'],
      ['BAKERY', 'bread', 'cake'],
    ]);
  });

  test.each([
    ['tunnel', false, [6, 3, 1]],
    ['tunnel-fugue', true, [3, 2, 1]],
  ])('in %s, arriving as one subtree is %s', (id, isSubtree, rows) => {
    const { frames: run } = play(id);
    const transfer = findTransfer(run[at('arrived')]!, draw(run, at('arrived')))!;
    expect(transfer).toMatchObject({ from: 0, isSubtree });
    expect(transfer.copies.map(([, { top }]) => top)).toEqual(rows);
  });
});

test('a run splits where another one attaches', () => {
  const at = { of: [0, 4], side: 'after' };
  const action = { type: 'edit', author: 0, at, remove: [], text: ' it' };
  const { frames } = play('two-recipes', [{ at: 0, action }]);
  const sentence = ' for forty minutes, until the crust is golden.';
  expect(outline(draw(frames, 1)[0]!)).toEqual([
    '52A PLUM PIE < start',
    '1A Bake < start',
    '61A  it < Bake',
    `5A ${sentence} < Bake`,
  ]);
});

test('a pressed run opens into its characters, and takes two rows', () => {
  const [{ rows }] = draw(play('two-recipes').frames, 0, 6, 0) as [Panel];
  expect(rows[0]!.cells!.slice(0, 2)).toMatchObject([
    { value: 'P', id: '52A' },
    { value: 'L', id: '53A' },
  ]);
  expect(rows.map(({ top }) => top)).toEqual([1, 3]);
});

test.each(['milk-and-eggs', 'tunnel'])('in %s, a press changes every row that offers it', (id) => {
  const { frames } = play(id);
  for (const { index } of frames)
    for (const [slot, { rows }] of draw(frames, index).entries())
      for (const { first, isPressable } of rows) {
        const pressed = draw(frames, index, 10, first, slot)[slot]!.rows;
        expect(measureRows(pressed) > measureRows(rows), `frame ${index}`).toBe(isPressable);
      }
});

test('a run opens beside the tree that has one node per character', () => {
  const { frames, at } = play('milk-and-eggs');
  const [eggs] = draw(frames, at('merged'), 10, 0, 1)[1]!.rows;
  expect(eggs!.cells?.map(({ id }) => id)).toEqual(['1B', '2B', '3B', '4B']);
});

/** Expects rows that fit, cover the text in order, and have the edges of the tree. */
function expectSound({ rows, source: { doc } }: Panel, maxRows: number): void {
  expect(measureRows(rows)).toBeLessThanOrEqual(maxRows + 1);
  expect([0, ...rows.map(({ end }) => end)]).toEqual([
    ...rows.map(({ first }) => first),
    doc.length,
  ]);
  const { parents } = getStructure(doc);
  for (const { first, parentTop, author } of rows) {
    if (author !== null) expect(parentTop).toBe(findRow(rows, parents[first]!)?.top ?? 0);
  }
}

test.each(SESSION_IDS)('%s has sound rows at every frame', (id) => {
  const { frames } = play(id);
  for (const { index } of frames) for (const panel of draw(frames, index)) expectSound(panel, 10);
});
