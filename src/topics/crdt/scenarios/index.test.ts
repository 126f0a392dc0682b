import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { getText } from '../engine/algorithm.ts';
import { countAvoidableBrokenPairs } from '../engine/broken-pairs.ts';
import { getReplica } from '../engine/session/references.ts';
import { automergeEditors } from '../engine/testing/editors.ts';
import { PRESETS } from '../engine/testing/presets.ts';
import { scenarios } from './index.ts';
import type { SessionFrame } from './scripted-session.ts';

function play(id: string): readonly SessionFrame[] {
  const scenario = scenarios.find((s) => s.id === id)!;
  return computeFrames(scenario, createMainRun(scenario)) as readonly SessionFrame[];
}

/** Each scenario has the same script as a test preset. */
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
    const found = state.networks.map((_, i) => getText(getReplica(state, i, author).doc));
    const ct = texts['causal-tree'];
    expect(found).toEqual([ct, texts.fugue, texts['fugue-max'], texts.yata, ct]);
  }
});

test('in Figure 7 only Fugue and YATA ever break a pair avoidably', () => {
  const torn = play('figure-7').map(({ state }) =>
    state.networks.map((_, i) =>
      countAvoidableBrokenPairs(getReplica(state, i, state.focusedAuthor).doc),
    ),
  );
  const worst = torn[0]!.map((_, i) => Math.max(...torn.map((each) => each[i]!)));
  expect(worst).toEqual([0, 1, 0, 1, 0]);
});

test('a deletion keeps a clock ahead, and then even a causal tree keeps the words whole', () => {
  const { state } = play('skewed-clocks').at(-1)!;
  const texts = state.networks.map((_, i) => getText(getReplica(state, i, 0).doc));
  expect(new Set(texts)).toEqual(new Set(['breadcakes']));
});

test('a word typed forwards goes into the middle of one typed backwards, in a causal tree alone', () => {
  const { state } = play('mixed').at(-1)!;
  const texts = state.networks.map((_, i) => getText(getReplica(state, i, 0).doc));
  expect(texts).toEqual(['breacakesd', ...Array(3).fill('breadcakes'), 'breacakesd']);
});

test('the opening’s list is the one that Automerge makes of the same lines', () => {
  const editors = automergeEditors(2);
  for (const line of ['bananas', 'apples', 'FRUIT']) editors.insert(0, 0, `${line}\n`);
  for (const line of ['cake', 'bread', 'BAKERY']) editors.insert(1, 0, `${line}\n`);
  editors.send(1, 0);
  const text = editors.text(0);
  editors.close();
  const { state } = play('two-lists').at(-1)!;
  expect([0, 1].map((author) => getText(getReplica(state, 0, author).doc))).toEqual([text, text]);
  // Claim of the article: the apples end up under the wrong heading.
  expect(text).toMatch(/BAKERY\n[^A-Z]*apples/);
});

test('Fugue keeps the opening’s two lists whole, with the lower replica ID first', () => {
  const { state } = play('two-lists-fugue').at(-1)!;
  expect(getText(getReplica(state, 0, 1).doc)).toBe(
    'FRUIT\napples\nbananas\nBAKERY\nbread\ncake\n',
  );
});

test('the caption names both texts if the algorithms order two words differently', () => {
  const { engine, config } = scenarios.find(({ id }) => id === 'blank')!;
  const retype = (author: number, text: string) =>
    ({ type: 'edit', author, at: { of: null, side: 'after' }, remove: [], text }) as const;
  const { state, events } = [
    { type: 'online', author: 0, online: false },
    retype(0, 'color'),
    retype(1, 'cooler'),
    { type: 'online', author: 0, online: true },
    { type: 'deliver', from: 0, to: 1 },
    { type: 'deliver', from: 1, to: 0 },
  ].reduce((before, action) => engine.step(before.state, action), {
    state: engine.init(config, 1),
    events: [] as readonly unknown[],
  });
  expect(engine.caption(state, events)).toMatch(/Fugue.*“colorcooler”.*causal tree.*“coolercolor”/);
});
