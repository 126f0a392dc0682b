import { range, sum } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { playAction } from '#core/line-of-play.ts';
import { createDraw } from '#core/random.ts';
import { labelFrames } from '#core/timeline.ts';
import { measureText } from '#drawing/text-width.ts';
import { tableBytesWritten } from '../../engine/sim/amplification.ts';
import { listInputTables } from '../../engine/sim/merge.ts';
import { KEY_LETTERS } from '../../engine/sim/names.ts';
import type { SimState } from '../../engine/sim/types.ts';
import { listKeyChanges } from '../one-key/history.ts';
import { BUTTONS, getScenario, Session } from '../simulator/testing/session.ts';
import { getHeight, isShown, layOut, USUAL_HEIGHT_PX } from './layout.ts';
import {
  findHitX,
  getCurrentKey,
  layOutBand,
  layOutLookup,
  listArrows,
  listCursors,
  placeLabel,
} from './marks.ts';
import { findFreeRowLevel, getCurrentPick, previewNextPick } from './pick.ts';
import { buildRows } from './rows.ts';
import { findCommandStart, measureColumns, measureRun } from './shape.ts';
import { countWrites } from './write-counts.ts';
import { chooseZoom } from './zoom.ts';

/** Returns a function that lays out a frame of a session, by index or label. */
function createDrawer({ frames, timeline }: Session) {
  const shape = measureRun(frames, 3);
  const labels = labelFrames(timeline.scenario, frames);
  return (at: number | string, isWindow = false) => {
    const frame = frames[labels[at] ?? Number(at)]!;
    const columns = measureColumns(frames, shape, findCommandStart(frames, frame.index));
    const pick = getCurrentPick(frame) ?? previewNextPick(frame.state);
    const rows = buildRows(frame, shape, {
      hasWal: true,
      pick,
      outputBelow: findFreeRowLevel(frames, frame.index),
    });
    const zoom = isWindow ? chooseZoom(frames, frame.index, columns, true) : 'whole';
    const height = getHeight(rows.length, USUAL_HEIGHT_PX, frame.state.config);
    return {
      frame,
      pick,
      columns,
      layout: layOut(rows, {
        config: frame.state.config,
        columns,
        walEntries: shape.walEntries,
        height,
        zoom,
      }),
    };
  };
}

function operate(strategy: 'leveled' | 'tiered', count: number, kinds = BUTTONS): Session {
  const session = new Session('empty', { strategy });
  session.pressRandomly(count, createDraw(5), kinds);
  return session;
}

describe.each(['leveled', 'tiered'] as const)('a %s store', (strategy) => {
  test('has as many dots as the engine has counted writes to disk', () => {
    const { frames, state, index } = operate(strategy, 60);
    const dots = new Map<number, number>();
    for (const { state } of frames)
      for (const { entries } of [state.wal, ...state.version.levels.flat()])
        for (const { seq, writes } of entries) dots.set(seq, Math.max(dots.get(seq) ?? 0, writes!));
    // Each entry of this store is one byte.
    const { walBytes, flushBytes, compactionWritten, userBytes } = state.counters;
    expect(sum(dots.values())).toBe(walBytes + tableBytesWritten(state.counters));
    expect(countWrites(frames, index)).toEqual({
      client: userBytes,
      wal: walBytes,
      flush: flushBytes,
      compaction: sum(compactionWritten),
    });
    expect(sum(compactionWritten)).toBeGreaterThan(userBytes);
  });

  test('keeps its height, and each entry in its own place of its key’s column, over 200 presses', () => {
    const session = operate(strategy, 200);
    const draw = createDrawer(session);
    for (const { index } of session.frames.filter((frame) => frame.index % 7 === 0)) {
      const { layout, columns } = draw(index);
      expect(layout.height).toBe(USUAL_HEIGHT_PX);
      expect(layout.boxHeight).toBeGreaterThanOrEqual(27);
      // Snapshots keep further versions of a key, and each needs a slot.
      expect(columns.slots).toBeLessThanOrEqual(40);
      const faults = layout.rows.flatMap(({ kind, boxes }) => {
        const cells = boxes.flatMap((box) => box.cells);
        return cells.filter(({ x, entry }, i) => {
          const { left, right } = layout.columns.find(({ key }) => key === entry.key)!;
          return (
            (kind !== 'wal' && (x < left || x > right)) || x <= (cells[i - 1]?.x ?? 0) || x >= 1
          );
        });
      });
      expect(faults).toEqual([]);
      const [wal, ...sorted] = layout.rows;
      expect(wal!.kind).toBe('wal');
      expect(wal!.y + layout.boxHeight).toBeLessThan(layout.axisY);
      expect(sorted[0]!.y).toBe(layout.top);
      expect(layout.bottom).toBeLessThanOrEqual(layout.height);
      const tapeEnd = layout.tape.slots * layout.tape.unit;
      expect(wal!.boxes.filter(({ right }) => right > tapeEnd + 1e-9)).toEqual([]);
      const key = getCurrentKey(session.frames[index]!);
      const column = draw(index, true).layout.columns.find((each) => each.key === key);
      if (column) expect(isShown({ x: (column.left + column.right) / 2 })).toBe(true);
    }
  });

  test('announces the inputs that the next compaction then takes', () => {
    const { frames } = operate(
      strategy,
      60,
      BUTTONS.filter((kind) => kind !== 'compact-all'),
    );
    const picks = frames.filter(({ events }) => events.some(({ kind }) => kind === 'picked'));
    expect(picks.length).toBeGreaterThan(10);
    for (const { index, state } of picks)
      expect(listInputTables(previewNextPick(frames[index - 1]!.state)!.decision)).toEqual(
        listInputTables(state.decision!),
      );
  });

  test('forecasts, one flush ahead, the inputs that a flush of the memtable then leads to', () => {
    const session = new Session('empty', { strategy });
    const draw = createDraw(3);
    const listEntries = ({ inputs }: NonNullable<SimState['decision']>) =>
      inputs.map((tables) => tables.map(({ entries }) => entries.map(({ seq }) => seq)));
    let checked = 0;
    for (let round = 0; round < 60; round++) {
      session.pressRandomly(1 + draw(3), draw, ['put', 'put', 'delete']);
      const { state, index } = session;
      session.press('flush');
      session.finish();
      if (state.version.levels[0]!.length !== 1) continue;
      const picked = session.frames.slice(index).find((frame) => getCurrentPick(frame))!;
      expect(listEntries(previewNextPick(state)!.decision)).toEqual(
        listEntries(picked.state.decision!),
      );
      checked += 1;
    }
    expect(checked).toBeGreaterThan(20);
  });
});

describe('the forecast for a memtable that is wider than L0', () => {
  const session = new Session('empty');
  session.putAll('wxyzwxyziltucmx');
  const { layout, pick } = createDrawer(session)(session.index);

  test('marks the memtable and the SSTable below its keys, and spans those keys', () => {
    expect(session.listTables()).toEqual(['iltu', 'wxyz', '']);
    const marked = layout.rows.filter(({ boxes }) => boxes.some(({ tone }) => tone === 'next'));
    expect(marked.map(({ name }) => name[0])).toEqual(['Memtable', 'L0', 'L1']);
    const { left, right } = marked[0]!.boxes[0]!;
    expect(layOutBand(layout, pick!)).toMatchObject({ left, right });
  });

  test('has a label that crosses no edge of the band or of a phone’s picture', () => {
    const fontSize = 0.046;
    for (const start of range(12))
      for (const end of range(start + 1, 13)) {
        const [left, right] = [start / 12, end / 12];
        const { lines, x } = placeLabel({ left, right, untouchedX: null }, pick!, fontSize);
        const half =
          Math.max(...lines.map((line) => measureText(line, fontSize, { isBold: true }))) / 2;
        expect([0, left, right, 1].filter((edge) => Math.abs(edge - x) < half)).toEqual([]);
      }
  });
});

describe('the scenario `store`', () => {
  const draw = createDrawer(new Session('store'));
  const nameColumn = ({ columns }: ReturnType<typeof draw>['layout'], x: number) =>
    KEY_LETTERS[columns.find(({ left, right }) => left < x && x < right)!.key];

  test('has a cursor in each input row, and an arrow to each copy, which has one more dot', () => {
    const { layout, frame } = draw('mid-merge');
    if (frame.state.job?.kind !== 'compaction') throw new Error('No compaction is running.');
    const cursors = listCursors(layout, frame.state.job, frame.state.job.last!.entry.seq);
    expect(cursors.map(({ x }) => nameColumn(layout, x))).toEqual(['m', 'r', 'p']);
    const listCells = (kind: string) =>
      layout.rows
        .filter((row) => row.kind === kind)
        .flatMap(({ boxes }) => boxes.flatMap(({ cells }) => cells));
    const copies = listCells('output');
    expect(listArrows(layout)).toHaveLength(copies.length);
    for (const { entry, x } of copies)
      expect(listCells('level').find((cell) => cell.entry.seq === entry.seq)).toMatchObject({
        x,
        entry: { writes: entry.writes! - 1 },
      });
    expect(listCells('level').filter(({ tone }) => tone === 'dropped')).toHaveLength(
      frame.state.job.dropped.shadowed,
    );
  });

  test.each(['picked', 'second-pick'])(
    'at %s, the band touches the lower inputs and no other SSTable',
    (label) => {
      const { layout, pick } = draw(label);
      const { left, right } = layOutBand(layout, pick!)!;
      const { boxes } = layout.rows.find(({ id }) => id === `level-${pick!.decision.level + 1}-1`)!;
      const isTouched = boxes.map((box) => box.left < right - 1e-6 && box.right > left + 1e-6);
      expect(isTouched).toEqual(boxes.map(({ tone }) => tone === 'input'));
      expect(isTouched).toContain(true);
    },
  );
});

test('the line of a lookup numbers the SSTables that it reads, and none that a filter skips', () => {
  const listEnds = (hasFilters: boolean) => {
    const { layout, frame } = createDrawer(new Session('reads', { hasFilters }))('in-level-2');
    return layOutLookup(layout, frame.state.lastRead!).map(({ end }) =>
      typeof end === 'string' ? end : end?.text,
    );
  };
  expect(listEnds(false)).toEqual(['–', '1', '2', '3', '4', 'arrow']);
  expect(listEnds(true)).toEqual(['–', '–', '–', '–', '–', 'arrow']);
});

test('the line of a lookup in a snapshot ends at the older version', () => {
  const session = new Session('empty');
  for (const [kind, value] of [['put', '1'], ['snapshot'], ['put', '2']] as const) {
    session.press(kind, 'a', value);
    session.finish();
  }
  const { timeline, branch, index, state } = session;
  const get = { type: 'get', key: 0, snapshot: state.snapshots[0] };
  Object.assign(session, playAction(timeline, branch, index, get));
  const { layout } = createDrawer(session)(index + 1);
  const memtable = layout.rows.find(({ kind }) => kind === 'memory')!;
  const [newer, older] = memtable.boxes[0]!.cells;
  expect(older!.entry.seq).toBeLessThan(newer!.entry.seq);
  expect(findHitX(layout)).toBe(older!.x);
});

test('a delete frees its space only at the end, and its key returns if the tombstone goes early', () => {
  const { trackedKey } = getScenario('one-key').config;
  const [kept, early] = [{}, { dropTombstonesEarly: true }].map((rules) =>
    listKeyChanges(new Session('one-key', { rules }).frames, trackedKey),
  );
  expect(kept!.map(({ versions }) => versions.length)).toEqual([3, 4, 4, 2, 0]);
  expect(kept!.map(({ value }) => value)).toEqual([36, null, null, null, null]);
  expect(early!.map(({ value }) => value)).toEqual([36, null, null, 10, 10]);
});
