import { expect, test } from 'vitest';
import { createDraw } from '#core/random.ts';
import { playRandomly } from '#player/views/testing/algorithm.ts';
import { getText } from '../../engine/algorithm.ts';
import { findIntrusion } from '../../engine/interleaving.ts';
import { getCaption } from '../../engine/session/captions.ts';
import { sessionEngine } from '../../engine/session/engine.ts';
import { createEditAction } from '../../engine/session/input.ts';
import { getReplica } from '../../engine/session/references.ts';
import type { SessionState } from '../../engine/session/types.ts';
import type { SessionFrame } from '../../scenarios/scripted-session.ts';
import { play } from '../../scenarios/testing/play.ts';
import { createPanels, type Panel, type PanelInput } from './panels.ts';
import { findRow, type Row } from './rows.ts';

const START = play('two-sentences').frames[0]!.state;
const toText = ({ text }: Row): string => text.body + text.last;
const toLetters = (text: string): string => text.replace(/\P{L}/gu, '');

/** Returns the action that the simulator takes by itself, if any. */
function continueMerge({ queue: [next], isComparisonPending }: SessionState): unknown {
  if (next) return { type: 'deliver', from: next[0], to: next[1] };
  return isComparisonPending ? { type: 'compare' } : undefined;
}

/** Plays 200 legal actions. No letter is typed twice, so a quotation identifies its characters. */
function playFreely(seed: number, hasThird: boolean): readonly SessionFrame[] {
  const random = createDraw(seed);
  let code = 0x4e00;
  const choose = (state: SessionState): unknown => {
    const { online } = state;
    const author = random(online.length);
    if (hasThird && online.length === 2 && state.undoStack.length >= 4) return { type: 'join' };
    if (online.length === 3) {
      if (random(online[author] ? 10 : 4) === 0)
        return { type: 'online', author, online: !online[author] };
      if (random(6) === 0) return { type: 'deliver', from: author, to: random(3) };
    } else if (random(state.online[0] ? 3 : 12) === 0)
      return { type: 'online', author: 0, online: !state.online[0] };
    if (random(8) === 0) return { type: random(3) ? 'undo' : 'redo', author };
    const from = random(2) * random(getText(getReplica(state, 0, author).doc).length + 1);
    const word = Array.from({ length: random(5) }, () => String.fromCodePoint(code++)).join('');
    const text = word && random(2) ? `${word}\n` : word;
    return createEditAction(state, 0, author, { from, to: from + random(2) * random(3), text });
  };
  const next = (state: SessionState): unknown => continueMerge(state) ?? choose(state);
  return playRandomly(sessionEngine, START, 330, next).slice(0, 201);
}

function draw(
  frames: readonly SessionFrame[],
  index: number,
  shown = 0,
  options: Partial<PanelInput> = {},
): readonly Panel[] {
  const input = { frame: frames[index]!, previous: frames[index - 1]!, maxRows: 6 };
  return createPanels({ ...input, explains: true, ...options }, [0, 1], shown);
}

/** Expects the start of each quotation, and each ID, to be in a row. */
function expectDrawn(sentence: string, { rows }: Panel): void {
  const drawn = rows.map(toText).join('');
  for (const [, letter] of sentence.matchAll(/“(\p{L})/gu))
    expect(drawn, sentence).toContain(letter);
  for (const [id] of sentence.matchAll(/\d+[ABC]/g))
    expect(
      rows.map(({ label }) => label),
      sentence,
    ).toContain(id);
}

function expectEngineValues(state: SessionState, algorithm: number, { rows, author }: Panel): void {
  const { doc } = getReplica(state, algorithm, author ?? state.focusedAuthor);
  const unfolded = rows.filter((row) => row.author !== null);
  const expected = unfolded.map(({ first, end, isDeleted }) => {
    const elements = doc.slice(first, end).filter(({ deleted }) => deleted === isDeleted);
    const { time, id, side } = elements.toSorted((a, b) => a.time - b.time)[0]!;
    const label = algorithm === 0 ? `${time}${'ABC'[id.replica]}` : side[0]!.toUpperCase();
    return [toLetters(elements.map(({ value }) => value).join('')), id.replica, label];
  });
  expect(unfolded.map((row) => [toLetters(toText(row)), row.author, row.label])).toEqual(expected);
}

// Phones and laptops draw the same rows.
test.each([1, 2, 3, 4, 5, 6, 7, 8].map((seed) => [seed, seed > 4 ? 3 : 2]))(
  'the trees of random run %i of %i authors show what its captions name',
  (seed, authors) => {
    const frames = playFreely(seed, authors === 3);
    expect(frames.at(-1)!.state.online).toHaveLength(authors);
    const shown = seed % 2;
    expect(frames).toHaveLength(201);
    for (const { index, state, events } of frames.slice(1)) {
      const panels = draw(frames, index, shown);
      const isCompared = panels[0]!.author === null;
      expect(panels).toHaveLength(isCompared ? 2 : state.online.length);
      const caption = getCaption(state, events, shown);
      expectDrawn(caption, panels[isCompared ? shown : state.focusedAuthor]!);
      const intrusion = caption.includes('splits') && findIntrusion(getReplica(state, 0, 0));
      for (const [slot, panel] of panels.entries()) {
        expectEngineValues(state, isCompared ? slot : shown, panel);
        expectDrawn(panel.cause ?? '', panel);
        for (const { id } of intrusion ? intrusion.neighbours : []) {
          const at = panel.source.doc.findIndex(
            (each) => each.id.replica === id.replica && each.id.counter === id.counter,
          );
          expect(findRow(panel.rows, at)!.author).toBe(id.replica);
        }
      }
    }
  },
);

type Edit = readonly [author: number, text: string, from?: number, to?: number];

function playEdits(steps: readonly (Edit | 'reconnect')[]): readonly SessionFrame[] {
  const remaining = [...steps];
  const takeStep = (state: SessionState): unknown => {
    const step = remaining.shift();
    if (typeof step !== 'object') return step && { type: 'online', author: 0, online: true };
    const [author, text, from = 0, to = from] = step;
    return createEditAction(state, 0, author, { from, to, text });
  };
  return playRandomly(sessionEngine, START, 30, (state) => continueMerge(state) ?? takeStep(state));
}

const CORRECTED: readonly Edit[] = [
  [0, 'A new budjet.\n'],
  [0, 'g', 9, 10],
  [1, 'It is fuxed.\n'],
  [1, 'i', 7, 8],
];
const HEADED: readonly Edit[] = [...CORRECTED, [0, 'Minutes\n'], [1, 'Report\n']];

test('a corrected paragraph takes one row, and both trees give the cause of the result', () => {
  const frames = playEdits([...HEADED, 'reconnect']);
  const [causal, fugue] = draw(frames, frames.length - 1);
  expect(causal!.rows.map(toText)).toEqual(['Minutes', 'Report', 'It is fixed.', 'A new budget.']);
  expect(fugue!.rows.map(toText)).toEqual(['Minutes', 'A new budget.', 'Report', 'It is fixed.']);
  // The paragraphs have 14 and 13 characters, and a correction takes two timestamps.
  expect(causal!.cause).toMatch(/16B.*17A.*\b1A/);
  expect(fugue!.cause).toMatch(/Minutes.*left child.*A new/);
  const unfolded = draw(frames, frames.length - 1, 0, { selection: { unfolded: 0 } });
  expect(unfolded.map(({ rows }) => rows.length)).toEqual([10, 10]);
});

test('without interleaving, the cause is one pair of siblings', () => {
  const frames = playEdits([...CORRECTED, 'reconnect']);
  const [causal, fugue] = draw(frames, frames.length - 1);
  expect(causal!.cause).toMatch(/1B.*1A.*replica ID/);
  expect(fugue!.rows.map(({ mark }) => mark)).toEqual(['compared', 'compared']);
});

test('an edit after a merge has a caption of its own', () => {
  const { state, events } = playEdits([...HEADED, 'reconnect', [0, 'Draft']]).at(-1)!;
  expect(getCaption(state, events)).toContain('Draft');
});

test.each([
  ['ello', 0],
  ['helo', 2],
])('a delivery quotes “%s” without its deleted character', (text, at) => {
  const frames = playEdits([[0, 'hello'], [0, '', at, at + 1], 'reconnect']);
  const { state, events } = frames.findLast(({ action }) => action?.type === 'deliver')!;
  expect(getCaption(state, events)).toContain(`“${text}”`);
});

test('a relayed delivery quotes the characters of both authors', () => {
  const at = (of: unknown) => ({ of, side: 'after' });
  const actions = [
    { type: 'join' },
    { type: 'edit', author: 0, at: at(null), remove: [], text: 'cat' },
    { type: 'deliver', from: 0, to: 1 },
    { type: 'edit', author: 1, at: at([0, 3]), remove: [], text: 's' },
    { type: 'deliver', from: 1, to: 2 },
  ];
  const { state, events } = playRandomly(sessionEngine, START, 5, () => actions.shift()).at(-1)!;
  expect(getCaption(state, events)).toContain('“cats”');
});

test('a result is described in the algorithms that are compared', () => {
  const { state, events } = play('two-recipes').frames.at(-1)!;
  expect(getCaption(state, events, 1, [1, 3])).not.toContain('splits');
  expect(getCaption(state, events, 3, [3, 4])).toMatch(/^RGA .*splits.* YATA/);
});
