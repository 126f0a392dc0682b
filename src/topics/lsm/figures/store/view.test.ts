import { describe, expect, test } from 'vitest';
import { createDraw } from '#core/random.ts';
import { getCompactionJob } from '../../engine/sim/background.ts';
import { simEngine } from '../../engine/sim/engine.ts';
import { getValue } from '../../engine/sim/entries.ts';
import { KEY_LETTERS } from '../../engine/sim/names.ts';
import type { StoreSettings } from '../../engine/sim/settings.ts';
import type { Entry } from '../../engine/sim/types.ts';
import type { SimFrame } from '../sim-view.ts';
import { BUTTONS, Session } from '../simulator/testing/session.ts';
import {
  getHeight,
  isShown,
  type Layout,
  layOut,
  type PlacedBox,
  USUAL_HEIGHT_PX,
} from './layout.ts';
import { findScan } from './scan.ts';
import { findCommandStart, measureColumns, measureRun } from './shape.ts';
import { buildStoreView } from './view.ts';
import { chooseZoom } from './zoom.ts';

/** Gives 200 legal commands, half of them while the store is still at work. */
function operate(settings: Partial<StoreSettings>, seed: number): Session {
  const session = new Session('empty', settings);
  const draw = createDraw(seed);
  let key = 'a';
  for (let accepted = 0; accepted < 200;) {
    // Repeated keys make wide columns.
    if (draw(3) === 0) key = KEY_LETTERS[draw(26)]!;
    if (session.press(BUTTONS[draw(BUTTONS.length)]!, key, String(draw(1000)))) accepted += 1;
    if (draw(2) === 0) session.finish();
    else session.index += draw(session.frames.length - session.index);
  }
  return session;
}

const formatEntry = (entry: Entry): string =>
  `${KEY_LETTERS[entry.key]}=${entry.type === 'put' ? getValue(entry) : 'del'}`;

const formatPlaces = (places: readonly (readonly [string, readonly Entry[]])[]): string =>
  places
    .flatMap(([place, entries]) => entries.map((entry) => `${place} ${formatEntry(entry)}`))
    .sort()
    .join();

function formatStored(frame: SimFrame): string {
  const { state } = frame;
  const { memtable, immutable, wal, version, job } = state;
  const { outputs = [], openEntries = [] } = getCompactionJob(state) ?? {};
  return formatPlaces([
    ['memory', [...memtable.entries, ...(immutable?.memtable.entries ?? [])]],
    ['wal', [...wal.entries, ...(immutable?.wal.entries ?? [])]],
    ['output', [...outputs.flatMap(({ entries }) => entries), ...openEntries]],
    ['output', findScan(frame)?.result ?? []],
    ...version.levels.flatMap((tables, i) =>
      tables.map(({ entries }) => [`L${i}`, entries] as const),
    ),
    ...(job?.kind === 'flush' ? [[`L${job.level}`, job.table.entries] as const] : []),
  ]);
}

const formatDrawn = ({ rows }: Layout): string =>
  formatPlaces(
    rows.map(({ kind, name, boxes }) => [
      kind === 'level' ? name[0] : kind,
      boxes.flatMap(({ cells }) => cells.map(({ entry }) => entry)),
    ]),
  );

/** Lists the entries, SSTables, keys and levels that a caption names. */
function listNamed(caption: string): readonly string[] {
  const find = (pattern: RegExp, format: (match: RegExpExecArray) => string) =>
    [...caption.matchAll(pattern)].map(format);
  return [
    ...find(/\b([a-z])(?:\s=|,|\).* the value)\s(\d+)/g, ([, key, value]) => `${key}=${value}`),
    ...find(/(?:Delete\(|the tombstone for key )([a-z])/g, ([, key]) => `${key}=del`),
    ...find(/Get\(([a-z])\).* finds a tombstone/g, ([, key]) => `${key}=del`),
    ...find(/(?:key |Get\()([a-z])\b/g, ([, key]) => key!),
    ...find(/\b[a-z]–[a-z]\b|\bL\d/g, ([name]) => name),
  ];
}

/** Lists what a layout shows, by the names of `listNamed`. The overview has no values. */
function listVisible({ rows, columns, zoom }: Layout): readonly string[] {
  const boxes = rows.flatMap(({ kind, boxes }) => (kind === 'wal' ? [] : boxes));
  const legible = zoom === 'overview' ? [] : boxes.flatMap(({ cells }) => cells.filter(isShown));
  const formatRange = ({ cells }: PlacedBox): string =>
    [cells[0]!, cells.at(-1)!].map(({ entry }) => KEY_LETTERS[entry.key]).join('–');
  return [
    ...legible.map(({ entry }) => formatEntry(entry)),
    ...boxes.filter(({ id, cells }) => id && cells.every(isShown)).map(formatRange),
    ...columns.flatMap(({ key, left, right }) =>
      isShown({ x: (left + right) / 2 }) ? KEY_LETTERS[key]! : [],
    ),
    ...rows.map(({ name }) => name[0]),
  ];
}

describe.each([
  [{ strategy: 'leveled', ratio: 2 }, 1],
  [{ strategy: 'leveled', ratio: 4, memtableEntries: 6 }, 2],
  [{ strategy: 'tiered', ratio: 4 }, 3],
] as const)('the simulator with %o', (settings, seed) => {
  const { frames } = operate(settings, seed);
  const shape = measureRun(frames, 3);
  const views = frames.map((frame) => {
    const { rows } = buildStoreView(frame, frames, shape, { hasWal: true, isOperated: true });
    const columns = measureColumns(frames, shape, findCommandStart(frames, frame.index));
    const { config } = frame.state;
    const height = getHeight(rows.length, USUAL_HEIGHT_PX, config);
    const size = { config, columns, walEntries: shape.walEntries, height };
    return {
      ...frame,
      named: listNamed(simEngine.caption(frame.state, frame.events)),
      wide: layOut(rows, { ...size, zoom: 'whole' }),
      narrow: layOut(rows, { ...size, zoom: chooseZoom(frames, frame.index, columns, true) }),
    };
  });

  describe.each(['wide', 'narrow'] as const)('in the %s layout', (width) => {
    test('shows whatever a caption names', () => {
      const missing = views.flatMap((view) => {
        // The result of a scan may be wider than a phone, so the panel lists it.
        if (width === 'narrow' && findScan(view)?.isDone) return [];
        const visible = listVisible(view[width]);
        return view.named.flatMap((name) =>
          visible.includes(name) ? [] : `${view.index}: ${name}`,
        );
      });
      expect(missing).toEqual([]);
      expect(views.flatMap(({ named }) => named).length).toBeGreaterThan(500);
    });

    test('has exactly the engine’s entries, each in its level and in the column of its key', () => {
      for (const { [width]: layout, ...frame } of views) {
        expect(formatDrawn(layout)).toBe(formatStored(frame));
        const isInPlace = layout.rows
          .flatMap(({ kind, boxes }) => (kind === 'wal' ? [] : boxes.flatMap(({ cells }) => cells)))
          .every(
            ({ x, entry }) => layout.columns.find(({ right }) => x < right)!.key === entry.key,
          );
        expect(isInPlace).toBe(true);
      }
    });
  });

  test('forecasts no compaction while it is down', () => {
    const hints = views
      .filter(({ state }) => state.isCrashed)
      .map(({ wide }) => wide.rows.find(({ kind }) => kind === 'output')!.hint);
    expect(new Set(hints)).toEqual(new Set(['']));
  });
});
