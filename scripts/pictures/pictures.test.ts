import sharp from 'sharp';
import { describe, expect, test } from 'vitest';
import { findChange } from './difference.ts';
import { parseForms } from './forms.ts';
import { type Entry, listEntries, selectEntries } from './selection.ts';
import { layOutSheets, SHEET_SIZE } from './sheets.ts';

describe('the selection', () => {
  const known: readonly Entry[] = [
    { name: 'lsm/added', owner: 'lsm', kind: 'Simulator' },
    { name: 'lsm/first', owner: 'lsm', kind: 'Simulator' },
    { name: 'lsm/second', owner: 'lsm', kind: 'Simulator' },
    { name: 'lsm/unbuilt', owner: 'lsm', kind: 'Other' },
    { name: 'nat/first', owner: 'nat', kind: 'Simulator' },
    { name: 'pieces/aba', owner: 'aba', kind: 'aba' },
  ];
  const common = ['lsm/first', 'lsm/second', 'nat/first', 'pieces/aba'];
  const sides = [new Set([...common, 'pieces/aba-removed']), new Set([...common, 'lsm/added'])];
  const select = (names: string[], hasEvery = false) =>
    selectEntries(listEntries(known, sides), sides, names, hasEvery).map(({ name }) => name);

  test('has one common scenario of each kind, and the new and removed ones', () => {
    expect(select([])).toEqual([
      'lsm/added',
      'lsm/first',
      'nat/first',
      'pieces/aba',
      'pieces/aba-removed',
    ]);
  });

  test('takes topics, pieces and scenarios', () => {
    expect(select(['lsm'], true)).toEqual(['lsm/added', 'lsm/first', 'lsm/second']);
    expect(select(['aba'])).toEqual(['pieces/aba', 'pieces/aba-removed']);
    expect(select(['nat', 'lsm/second'])).toEqual(['lsm/second', 'nat/first']);
  });

  test('answers a wrong name with the valid ones', () => {
    expect(() => select(['lms'])).toThrow(/lms.*lsm, nat.*aba/s);
    expect(() => select(['lsm/third'])).toThrow(/lsm\/first, lsm\/second/);
    expect(() => parseForms('wide,tall')).toThrow(/tall.*wide, dark, phone, slide/);
  });
});

test('one pixel or another shape is a change, and rounding is not', async () => {
  const draw = (width: number, firstValue: number) => {
    const pixels = Buffer.alloc(12, 100).fill(firstValue, 0, 1);
    return sharp(pixels, { raw: { width, height: 4 / width, channels: 3 } })
      .png()
      .toBuffer();
  };
  const grey = await draw(2, 100);
  expect(await findChange(grey, await draw(2, 101))).toBe('unchanged');
  expect(await findChange(grey, await draw(2, 110))).toBe('changed');
  expect(await findChange(grey, await draw(4, 100))).toBe('changed');
  expect(await findChange(null, grey)).toBe('new');
  expect(await findChange(grey, null)).toBe('removed');
});

test('a pair shares a row, and only a single row makes a sheet too high', () => {
  const sheets = layOutSheets([500, 800, 2000, 0, 800, 800, 400, 400], 2);
  const indices = sheets.map(({ places }) => places.map(({ index }) => index));
  expect(indices).toEqual([
    [0, 1, 6, 7],
    [2, 3],
    [4, 5],
  ]);
  expect(sheets.map(({ height }) => height > SHEET_SIZE)).toEqual([false, true, false]);
  const [before, after, below] = sheets[0]!.places;
  expect(after!.top).toBe(before!.top);
  expect(below!.top).toBeGreaterThan(800);
});
