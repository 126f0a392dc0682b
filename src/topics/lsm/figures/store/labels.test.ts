import { describe, expect, test } from 'vitest';
import { createDraw } from '#core/random.ts';
import { simEngine } from '../../engine/sim/engine.ts';
import { formatKey, formatValue } from '../../engine/sim/phrases.ts';
import { Typist } from '../simulator/testing/typist.ts';
import { describeRows } from './describe.ts';
import { measureName, OVERHANG_PX } from './labels.ts';
import { getHeight, isShown, type Layout, layOut, USUAL_HEIGHT_PX } from './layout.ts';
import { getCurrentKey, listArrows, listScanCursors } from './marks.ts';
import { findScan } from './scan.ts';
import { findCommandStart, measureColumns, measureRun } from './shape.ts';
import { buildStoreView } from './view.ts';
import { chooseZoom } from './zoom.ts';

const STORES = {
  'words with one prefix': {
    keys: [
      'sunbeam',
      'sunburn',
      'sundial',
      'sunflower',
      'sunlounger',
      'sunrise',
      'sunset',
      'sunspot',
    ],
    values: ['7', '4406', '63329'],
    memtableEntries: 12,
  },
  'numbers without values': {
    keys: Array.from({ length: 20 }, (_, i) => String(i * 7)),
    values: [],
    memtableEntries: 3,
  },
  'long names in several scripts': {
    keys: [
      'WWWWWWWWWWWWWWWW',
      '東京都千代田区',
      '東京都渋谷区',
      'مكتبة',
      '👩‍🔬🐈',
      '<b>&"',
      '__proto__',
    ],
    values: ['a-very-long-text', 'a-very-long-word', '大阪', '1'],
    memtableEntries: 4,
  },
};

describe.each(Object.entries(STORES))('a store with %s', (_, { keys, values, memtableEntries }) => {
  const [typist, draw] = [new Typist(), createDraw(keys.length)];
  const pick = (names: readonly string[]): string => names[draw(names.length)]!;
  const createPut = () => `put(${[pick(keys), pick(values)].filter(Boolean).join()})`;
  const kinds = [
    createPut,
    createPut,
    createPut,
    createPut,
    () => `delete ${pick(keys)}`,
    () => `?${pick(keys)}`,
  ];
  typist.configure({ memtableEntries });
  for (const last of ['scan', `scan ${keys[2]}..`, 'compact'])
    typist.type(
      [...Array.from({ length: 25 }, () => kinds[draw(kinds.length)]!()), last].join('\n'),
    );

  const { frames } = typist.stage;
  const { config } = typist.state;
  const shape = measureRun(frames, 3);
  const views = frames.map((frame) => {
    const { rows } = buildStoreView(frame, frames, shape, { hasWal: true, isOperated: true });
    const columns = measureColumns(frames, shape, findCommandStart(frames, frame.index));
    const size = {
      config,
      columns,
      walEntries: shape.walEntries,
      height: getHeight(rows.length, USUAL_HEIGHT_PX, config),
    };
    const zoom =
      columns.slots > columns.windowSlots
        ? chooseZoom(frames, frame.index, columns, true)
        : 'whole';
    const layouts = {
      800: layOut(rows, { ...size, zoom: 'whole', widthPx: 800 }),
      300: layOut(rows, { ...size, zoom, widthPx: 300 }),
    };
    return { frame, rows, layouts };
  });
  const listCells = ({ rows }: Layout) =>
    rows.flatMap((row) =>
      row.boxes.flatMap(({ cells }) => cells.map((cell) => ({ ...cell, row }))),
    );

  describe.each([800, 300] as const)('at %i px', (width) => {
    test('has distinct names on its axis, which neither overlap nor leave the picture', () => {
      for (const { layouts } of views) {
        const labels = layouts[width].columns.flatMap(({ left, right, label }) =>
          isShown({ x: (left + right) / 2 }) ? label! : [],
        );
        expect(new Set(labels.map(({ text }) => text)).size).toBe(labels.length);
        const ends = [-OVERHANG_PX, -OVERHANG_PX];
        for (const { text, x, line, fontPx } of labels) {
          const half = (measureName(text) * fontPx) / 24;
          expect(x * width - half).toBeGreaterThanOrEqual(ends[line]!);
          ends[line] = x * width + half;
        }
        expect(Math.max(...ends)).toBeLessThanOrEqual(width + OVERHANG_PX);
      }
    });

    test('fits each text into its cell, and draws or counts every entry of the WAL', () => {
      for (const { frame, layouts } of views) {
        const cells = listCells(layouts[width]).filter(isShown);
        const overflowing = cells.filter(
          ({ text, row }) =>
            text &&
            ((measureName(text.key) + measureName(text.value, false)) * text.fontPx) / 12 >
              row.cellWidth * width,
        );
        expect(overflowing.map(({ text }) => text)).toEqual([]);
        const wal = layouts[width].rows.find(({ kind }) => kind === 'wal')!;
        const { immutable } = frame.state;
        expect(cells.filter(({ row }) => row === wal).length + wal.folded).toBe(
          frame.state.wal.entries.length + (immutable?.wal.entries.length ?? 0),
        );
      }
    });

    test('shows each entry in the column of its key, and the key that a step concerns', () => {
      for (const { frame, layouts } of views) {
        const { columns } = layouts[width];
        const cells = listCells(layouts[width]).filter(({ row }) => row.kind !== 'wal');
        expect(cells.map(({ x }) => columns.find(({ right }) => x < right)!.key)).toEqual(
          cells.map(({ entry }) => entry.key),
        );
        const current = columns.find(({ key }) => key === getCurrentKey(frame));
        if (!current) continue;
        expect(isShown({ x: (current.left + current.right) / 2 })).toBe(true);
        expect(simEngine.caption(frame.state, frame.events)).toContain(current.name);
      }
    });
  });

  test('has a column for each typed key and no other, and describes entries by their full names', () => {
    expect(keys).toEqual(expect.arrayContaining(config.keyNames as string[]));
    expect(views[0]!.layouts[800].columns).toHaveLength(config.keys);
    for (const { frame, rows } of views) {
      const text = Object.values(describeRows(rows, config, null))
        .flat(2)
        .join();
      for (const entry of frame.state.memtable.entries) {
        expect(text).toContain(formatKey(config, entry.key));
        if (entry.type === 'put') expect(text).toContain(formatValue(config, entry));
      }
    }
  });

  test('has a scan’s current cursors on exactly the runs with its key, and an arrow to each result', () => {
    const steps = views.filter(({ frame }) => findScan(frame)?.versions.length);
    expect(steps.length).toBeGreaterThan(7);
    for (const { frame, layouts } of steps) {
      const { versions, result } = findScan(frame)!;
      const cells = listCells(layouts[800]).filter(
        ({ row }) => row.kind === 'memory' || row.kind === 'level',
      );
      const holders = cells
        .filter(({ entry }) => entry.key === versions[0]!.key)
        .map(({ row }) => row.id);
      const cursors = listScanCursors(layouts[800]).filter(({ isCurrent }) => isCurrent);
      expect(cursors.map(({ id }) => id)).toEqual([...new Set(holders)]);
      expect(listArrows(layouts[800])).toHaveLength(result.length);
    }
  });
});
