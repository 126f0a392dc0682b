import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '../../lab/timeline.ts';
import { textOf } from './engine/algorithm.ts';
import { brokenAdjacencies } from './engine/broken-pairs.ts';
import { copyOf } from './engine/session/places.ts';
import { PRESETS } from './engine/testing/presets.ts';
import { scenarios } from './scenarios.ts';
import type { SessionFrame } from './told.ts';

function play(id: string): readonly SessionFrame[] {
  const scenario = scenarios.find((s) => s.id === id)!;
  return computeFrames(scenario, createMainRun(scenario)) as readonly SessionFrame[];
}

/** A scenario of the page tells the same story as the preset of the table. */
test.each([
  ['forward', 'forward'],
  ['backward', 'backward'],
  ['backward-swapped', 'backward-swapped'],
  ['shopping-lists', 'prepended-lists'],
  ['laptop-and-phone', 'laptop-and-phone'],
  ['figure-6', 'figure-6-words'],
  ['figure-7', 'figure-7'],
  ['figure-7-words', 'figure-7-words'],
])('%s ends as the preset %s', (id, preset) => {
  const { state } = play(id).at(-1)!;
  const { texts } = PRESETS.find((p) => p.id === preset)!;
  for (const author of state.config.authors.keys()) {
    const found = state.networks.map((_, i) => textOf(copyOf(state, i, author).doc));
    const ct = texts['causal-tree'];
    expect(found).toEqual([ct, texts.fugue, texts['fugue-max'], texts.yata, ct]);
  }
});

test('what FugueMax keeps together, Fugue tears apart once on the way, and by the end', () => {
  const torn = play('figure-7').map(({ state }) =>
    state.networks.map((_, i) => brokenAdjacencies(copyOf(state, i, state.copy).doc)),
  );
  const worst = torn[0]!.map((_, i) => Math.max(...torn.map((each) => each[i]!)));
  expect(worst).toEqual([0, 1, 0, 1, 0]);
});

test('a deletion keeps a clock ahead, and then even a causal tree keeps the words whole', () => {
  const { state } = play('skewed-clocks').at(-1)!;
  const texts = state.networks.map((_, i) => textOf(copyOf(state, i, 0).doc));
  expect(new Set(texts)).toEqual(new Set(['breadcakes']));
});

test('a word typed forwards goes into the middle of one typed backwards, in a causal tree alone', () => {
  const { state } = play('mixed').at(-1)!;
  const texts = state.networks.map((_, i) => textOf(copyOf(state, i, 0).doc));
  expect(texts).toEqual(['breacakesd', ...Array(3).fill('breadcakes'), 'breacakesd']);
});
