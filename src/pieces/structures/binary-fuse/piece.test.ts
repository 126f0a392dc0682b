import { expect, test } from 'vitest';
import { loadRecording } from '#core/testing/recorded.ts';
import { getStateAt } from '../../kit/testing/frames.ts';
import { type FuseState, getValues } from './engine.ts';
import { assign, type Hashed, hashKey, mayContain, peelAll } from './filter.ts';
import piece from './piece.ts';
import { SIZES } from './sizes.ts';

const { runs } = loadRecording<{
  runs: { attempts: number[][][]; values: number[]; queries: [number[], boolean][] }[];
}>(new URL('testing/recordings/xor-filter.json', import.meta.url));

const toHashed = (numbers: number[]): Hashed => ({
  slots: numbers.slice(0, 3),
  fingerprint: numbers[3]!,
});
const getState = (label: string, id = '') =>
  getStateAt<FuseState>(piece, `binary-fuse${id}`, label);

test('peeling gets stuck for exactly the seeds that the library rejects', () => {
  expect(runs.filter(({ attempts }) => attempts.length > 1).length).toBeGreaterThan(10);
  for (const { attempts, values } of runs) {
    const isPeeled = attempts.map(
      (keys) => peelAll(keys.map(toHashed), values.length).length === 12,
    );
    expect(isPeeled).toEqual(attempts.map((_, i) => i === attempts.length - 1));
  }
});

test('lookups in the library’s tables give its answers', () => {
  for (const { values, queries } of runs)
    expect(queries.map(([key]) => mayContain(values, toHashed(key)))).toEqual(
      queries.map(([, has]) => has),
    );
});

test('after assigning in reverse, every key is found', () => {
  for (const { attempts, values } of runs) {
    const keys = attempts.at(-1)!.map(toHashed);
    const ours = assign(keys, peelAll(keys, values.length), values.length);
    expect(keys.filter((key) => !mayContain(ours, key))).toEqual([]);
  }
});

test('one absent key in 16 is a false positive, such as “mink”', () => {
  const state = getState('built');
  const values = getValues(state);
  const isReported = (key: string) => mayContain(values, hashKey(key, state.seed));
  expect(['fox', 'cow', 'mink'].map(isReported)).toEqual([true, false, true]);
  const absent = Array.from({ length: 10_000 }, (_, i) => `absent ${i}`);
  const standardError = Math.sqrt(((1 / 16) * (15 / 16)) / absent.length);
  const rate = absent.filter(isReported).length / absent.length;
  expect(Math.abs(rate - 1 / 16)).toBeLessThan(3 * standardError);
  expect(getState('built', '-stuck').seed).toBe(5);
});

test('the panel has the sizes and rates of the text', () => {
  expect(SIZES.map((row) => row.slice(1).join(' '))).toEqual([
    '9.0 0.39%',
    '9.0 1.3%',
    '11.5 0.39%',
  ]);
});

test('the lookup of “fox” has the slots and bits of the text', () => {
  const state = getState('found');
  const { slots, fingerprint } = hashKey('fox', state.seed);
  expect(slots).toEqual([1, 6, 9]);
  expect(slots.map((slot) => getValues(state)[slot])).toEqual([0b1101, 0b1001, 0b1011]);
  expect(fingerprint).toBe(0b1101 ^ 0b1001 ^ 0b1011);
});
