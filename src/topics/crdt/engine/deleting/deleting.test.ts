import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { getText } from '../algorithm.ts';
import { deletingEngine } from './engine.ts';
import type { DeleteRule, DeletingAction, DeletingConfig, DeletingState } from './types.ts';

const createCatConfig = (rule: DeleteRule, authors = ['Ada', 'Ben']): DeletingConfig => ({
  authors,
  text: 'cat',
  rule,
  bounds: { letters: 8, deletions: 3 },
});
const A = { replica: 0, counter: 2 };
const R: DeletingAction = { type: 'insert', author: 1, after: A, value: 'r' };
const DELETE_A: DeletingAction = { type: 'delete', author: 0, target: A };
const toAda: DeletingAction = { type: 'deliver', to: 0, operation: { replica: 1, counter: 1 } };
const toBen: DeletingAction = { type: 'deliver', to: 1, operation: { replica: 0, counter: 4 } };

function play(config: DeletingConfig, actions: readonly DeletingAction[]) {
  const captions: string[] = [];
  let state = deletingEngine.init(config, 1);
  for (const action of actions) {
    const step = deletingEngine.step(state, action);
    state = step.state;
    captions.push(deletingEngine.caption(state, step.events));
  }
  const texts = state.replicas.map(({ doc }) => getText(doc));
  return { state, texts, captions, broken: findViolation(deletingEngine, state) };
}

const script = [R, DELETE_A, toAda, toBen];

test('with a tombstone a concurrent child finds its position, and nothing is broken', () => {
  const { texts, broken, captions } = play(createCatConfig('tombstone'), script);
  expect(texts).toEqual(['crt', 'crt']);
  expect(broken).toBeNull();
  expect(captions[2]).toContain('tombstone “a”');
  expect(captions[3]).toContain('“crt”');
});

test('dropping the children loses the rest of the word, and what Ben typed', () => {
  const { texts, broken, captions } = play(createCatConfig('drop-children'), script);
  expect(texts).toEqual(['c', 'c']);
  expect(broken).toEqual({
    invariant: 'nothing is lost',
    message: expect.stringMatching(/Ada.*“t” and “r”/),
  });
  expect(captions[1]).toContain('“t”');
  expect(captions[2]).toContain('“r” is dropped');
});

test('moving the children to the start reorders the text, but converges', () => {
  const { texts, broken } = play(createCatConfig('reattach-to-root'), script);
  expect(texts).toEqual(['rtc', 'rtc']);
  expect(broken).toEqual({
    invariant: 'nothing jumps',
    message: expect.stringMatching(/“t”.*before “c”.*Ada.*“a”/),
  });
});

test('moving the children to the parent makes the replicas diverge', () => {
  const { texts, broken } = play(createCatConfig('reattach-to-parent'), script);
  expect(texts).toEqual(['rct', 'crt']);
  expect(broken).toEqual({
    invariant: 'convergence',
    message: expect.stringContaining('“rct” and “crt”'),
  });
});

test('a third replica agrees with the inserting one if it gets the insertion first', () => {
  const toCleo = (operation: { replica: number; counter: number }): DeletingAction => ({
    type: 'deliver',
    to: 2,
    operation,
  });
  const [letter, deletion] = [
    { replica: 1, counter: 1 },
    { replica: 0, counter: 4 },
  ];
  const config = createCatConfig('reattach-to-parent', ['Ada', 'Ben', 'Cleo']);
  const first = play(config, [...script, toCleo(letter), toCleo(deletion)]);
  expect(first.texts).toEqual(['rct', 'crt', 'crt']);
  const second = play(config, [...script, toCleo(deletion), toCleo(letter)]);
  expect(second.texts).toEqual(['rct', 'crt', 'rct']);
});

test('a change of rule replays all actions, and skips those that became illegal', () => {
  const deleteT: DeletingAction = { type: 'delete', author: 0, target: { replica: 0, counter: 3 } };
  const { state } = play(createCatConfig('tombstone'), [R, DELETE_A, deleteT]);
  const { state: again, events } = deletingEngine.step(state, {
    type: 'rule',
    rule: 'drop-children',
  });
  expect(again).toMatchObject({ rule: 'drop-children', actionLog: [R, DELETE_A] });
  expect(deletingEngine.caption(again, events)).toMatch(/subtree.*\b1 impossible step/);
});

test.each<[string, DeletingAction, string]>([
  [
    'a hidden letter',
    { ...DELETE_A, author: 0 },
    'Ada’s replica has no visible character 0.2 to delete.',
  ],
  [
    'behind a hidden one',
    { ...R, author: 0 } as DeletingAction,
    'Ada’s replica has no visible character 0.2 to insert after.',
  ],
  [
    'two letters',
    { type: 'insert', author: 0, after: null, value: 'xy' },
    'Insert one visible character at a time, not “xy”.',
  ],
  [
    'nobody',
    { type: 'delete', author: 5, target: A },
    'There is no author 5; there are 2, from 0.',
  ],
  [
    'what is not there',
    { type: 'deliver', to: 0, operation: { replica: 1, counter: 9 } },
    'There is no operation 1.9.',
  ],
  [
    'what was seen',
    { type: 'deliver', to: 0, operation: { replica: 0, counter: 1 } },
    'Ada has already applied that operation.',
  ],
  ['the same rule', { type: 'rule', rule: 'tombstone' }, 'That rule is already selected.'],
])('%s is refused in words', (_, action, reason) => {
  const { state } = play(createCatConfig('tombstone'), [R, DELETE_A]);
  expect(deletingEngine.refusalReason(state, action)).toBe(reason);
  expect(() => deletingEngine.step(state, action)).toThrow(reason);
});

test('an operation cannot be delivered before its dependencies', () => {
  const more: DeletingAction = {
    type: 'insert',
    author: 1,
    after: { replica: 1, counter: 1 },
    value: 's',
  };
  const { state } = play(createCatConfig('tombstone'), [R, more]);
  const early: DeletingAction = { type: 'deliver', to: 0, operation: { replica: 1, counter: 2 } };
  expect(deletingEngine.refusalReason(state, early)).toBe(
    'That operation depends on an earlier one that Ada has not received.',
  );
});

test('insertions and deletions are bounded', () => {
  const config = { ...createCatConfig('tombstone'), bounds: { letters: 3, deletions: 0 } };
  const state = deletingEngine.init(config, 1);
  expect(deletingEngine.refusalReason(state, R)).toBe('This figure allows at most 3 characters.');
  expect(deletingEngine.refusalReason(state, DELETE_A)).toBe(
    'This figure allows at most 0 deletions.',
  );
});

const RULES: readonly DeleteRule[] = [
  'tombstone',
  'drop-children',
  'reattach-to-root',
  'reattach-to-parent',
];

/** Takes a walk of enabled actions, each selected by one of `choices`. */
function walk(rule: DeleteRule, authors: readonly string[], choices: readonly number[]) {
  let state: DeletingState = deletingEngine.init({ ...createCatConfig(rule, [...authors]) }, 1);
  for (const choice of choices) {
    const actions = deletingEngine.enabled(state);
    const action = actions[choice % actions.length]!;
    expect(deletingEngine.refusalReason(state, action)).toBeNull();
    const step = deletingEngine.step(state, action);
    expect(deletingEngine.caption(step.state, step.events)).toMatch(/^[A-Z].*\.$/);
    expect(deletingEngine.describe(state, action)).toMatch(/\w/);
    state = step.state;
  }
  return state;
}

describe.each(RULES)('by the rule %s', (rule) => {
  test('every enabled action is legal and has a caption, and states are plain data', async () => {
    const choices = fc.array(fc.nat(60), { maxLength: 14 });
    const authors = fc.constantFrom(['Ada', 'Ben'], ['Ada', 'Ben', 'Cleo']);
    await fc.assert(
      fc.property(authors, choices, (names, picked) => {
        const state = walk(rule, names, picked);
        expect(JSON.parse(JSON.stringify(state))).toEqual(state);
      }),
      { seed: 7, numRuns: 60 },
    );
  });
});

test('with tombstones no random walk violates an invariant', async () => {
  const noRules = (choices: readonly number[]) => {
    let state = deletingEngine.init(createCatConfig('tombstone', ['Ada', 'Ben', 'Cleo']), 1);
    for (const choice of choices) {
      const actions = deletingEngine.enabled(state).filter(({ type }) => type !== 'rule');
      if (actions.length === 0) break;
      state = deletingEngine.step(state, actions[choice % actions.length]!).state;
      expect(findViolation(deletingEngine, state)).toBeNull();
    }
  };
  await fc.assert(fc.property(fc.array(fc.nat(60), { maxLength: 24 }), noRules), {
    seed: 3,
    numRuns: 80,
  });
});
