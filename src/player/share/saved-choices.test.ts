import { beforeEach, expect, test, vi } from 'vitest';
import type { Run } from '#core/timeline.ts';
import { type Choices, loadChoices, saveChoices } from './saved-choices.ts';

const stored = new Map<string, string>();
beforeEach(() => {
  stored.clear();
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => stored.set(key, text),
  });
});

/** Creates a run with one action for each letter. */
const createRun = (letters: string): Run => ({
  scenario: 'store',
  seed: 1,
  deviations: [...letters].map((key, at) => ({ at, action: { key } })),
});
const load = (run: Run, ownFrames: readonly number[] = []): Choices | undefined => {
  const last = run.deviations.length;
  return loadChoices({
    run,
    last,
    ownFrames,
    defaultStops: Array.from({ length: last + 1 }, (_, i) => i),
  });
};
const QUESTION = { text: 'Why?', at: 2, reveal: 3, choices: [], answer: null, solution: '' };
const CHOICES: Choices = {
  title: 'Mine',
  stops: [0, 3],
  isEveryFrame: false,
  introduction: null,
  asked: [2],
  questions: { 2: QUESTION },
};

test.each<[string, string, Partial<Choices>]>([
  ['the same run', 'abc', {}],
  ['a longer run, which adds its stops', 'abcd', { stops: [0, 3, 4] }],
  ['a shorter run', 'ab', { stops: [0], questions: { 2: { ...QUESTION, reveal: 2 } } }],
  ['a fork, up to where it forks', 'axy', { stops: [0, 2, 3], asked: [], questions: {} }],
])('choices hold for %s', (_, letters, change) => {
  saveChoices(createRun('abc'), [], CHOICES);
  expect(load(createRun(letters))).toEqual({ ...CHOICES, ...change });
});

test('each run keeps its own choices, and the scenario’s run takes over none', () => {
  saveChoices(createRun('abc'), [], CHOICES);
  saveChoices(createRun('x'), [], { ...CHOICES, title: 'Other' });
  expect(load(createRun('abc'))).toEqual(CHOICES);
  expect(load(createRun('abcd'))?.title).toBe('Mine');
  expect(load(createRun(''))).toBeUndefined();
});

test('a run’s input is not stored', () => {
  saveChoices({ ...createRun(''), config: { text: 'private' } }, [], CHOICES);
  expect([...stored.values()].join()).not.toContain('private');
});

test('a new action is ticked even if it does not change the run', () => {
  saveChoices(createRun('abc'), [1], CHOICES);
  expect(load(createRun('abc'), [1, 2])?.stops).toEqual([0, 2, 3]);
});
