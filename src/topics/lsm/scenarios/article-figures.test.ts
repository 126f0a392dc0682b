import { expect, test } from 'vitest';
import { loadConfig } from '#core/engine.ts';
import { labelFrames, openTimeline } from '#core/timeline.ts';
import { buildDecisionView } from '../figures/decision-view.ts';
import type { SimFrame } from '../figures/sim-view.ts';
import { createAction } from '../figures/simulator/commands.ts';
import { buildRows } from '../figures/store/rows.ts';
import { measureRun } from '../figures/store/shape.ts';
import { scenarios } from './index.ts';

/** Returns a labelled frame of a scenario's main run, with its caption. */
async function openFrame(id: string, label: string) {
  const scenario = await loadConfig(scenarios.find((each) => each.id === id)!);
  const { frames } = openTimeline(scenario).branches[0]!;
  const frame = frames[labelFrames(scenario, frames)[label]!]!;
  return { scenario, frames, frame, caption: scenario.engine.caption(frame.state, frame.events) };
}

test('a compaction names its inputs by level', async () => {
  const { caption } = await openFrame('uniform', 'first-pick');
  expect(caption).toMatch(/4 SSTables from L0.*6 from L1/);
});

test('the compact pointer is drawn before a pick, where the pick then starts', async () => {
  const { frame, frames } = await openFrame('uniform', 'level-1-refilled');
  const [before, after] = [frame, frames[frame.index + 1]].map(
    (each) => buildDecisionView(each as SimFrame, frames as readonly SimFrame[]).pointer,
  );
  expect(after).toBeGreaterThan(0);
  expect(before).toBe(after);
});

test('a merge marks the newest version of each key up to the snapshot', async () => {
  const { frame, frames } = await openFrame('tombstones', 'picked');
  const options = { hasWal: false, pick: null, outputBelow: null };
  const cells = buildRows(frame, measureRun(frames, 1), options)
    .flatMap(({ boxes }) => boxes.filter(({ tone }) => tone === 'input'))
    .flatMap((box) => box.cells);
  const marked = cells.filter((cell) => cell.isInSnapshot).map((cell) => cell.entry.seq);
  // Writes 17 to 24 precede the snapshot; 23 overwrites 19.
  expect(marked.toSorted()).toEqual([17, 18, 20, 21, 22, 23, 24]);
});

test('a put waits above the full memtable from L0’s stop limit to the end of the compaction', async () => {
  const options = { hasWal: false, pick: null, outputBelow: null };
  const openRows = async (label: string) => {
    const { frame, frames } = await openFrame('write-stall', label);
    const [client, memtable, ...levels] = buildRows(frame, measureRun(frames, 1), options);
    const level0Files = levels.filter(({ name }) => name[0] === 'L0').length;
    return { client: client!, memtable: memtable!, level0Files };
  };
  const stalled = await openRows('stalled');
  expect(stalled).toMatchObject({
    client: { warning: 'stalled' },
    memtable: { noteTone: 'full' },
    level0Files: 3,
  });
  for (const label of ['stop-limit', 'installed'])
    expect((await openRows(label)).client.warning).toBeUndefined();
  const { key, seq } = stalled.client.boxes[0]!.cells[0]!.entry;
  expect((await openRows('end')).memtable.boxes[0]!.cells[0]!.entry).toMatchObject({
    key,
    seq,
  });
});

test('the immutable memtable is drawn before the stall, and its empty row is closed during it', async () => {
  const openRow = async (label: string) => {
    const { frame, frames } = await openFrame('write-stall', label);
    const options = { hasWal: false, pick: null, outputBelow: null };
    return buildRows(frame, measureRun(frames, 1), options).find(({ id }) => id === 'immutable')!;
  };
  expect((await openRow('stalled')).hint).not.toBe((await openRow('end')).hint);
  expect((await openRow('immutable')).boxes[0]!.cells).toHaveLength(3);
});

test('a replayed compaction accounts for the files flushed while it ran', async () => {
  const { caption, frame, frames } = await openFrame('real-store', 'first-wide');
  expect(frames[frame.index - 1]!.state).toHaveProperty('version.levels.0.length', 10);
  expect(caption).toMatch(/^Level 0 had 8 files, and 2 more arrived/);
});

test('a race compared by bytes written leads with that number', async () => {
  const { caption } = await openFrame('race-small', 'end');
  expect(caption).toMatch(/^Write amplification is 13\.6 for B-tree.* for Leveled/);
});

test('a resurrected key is reported as such', async () => {
  const { scenario, frame } = await openFrame('resurrected', 'end');
  expect(scenario.engine.invariants.durability!(frame.state)).toBe('deleted key a is back');
});

test('a get during a write stall leaves the put waiting, and no row has the total of reads', async () => {
  const { scenario, frame, frames } = await openFrame('write-stall', 'stalled');
  const options = { hasWal: false, pick: null, outputBelow: null };
  for (let key = 0; key < 26; key++) {
    const action = createAction(frame.state, { kind: 'get', key });
    expect(scenario.engine.refusalReason(frame.state, action)).toBeNull();
    const next = { ...frame, action, ...scenario.engine.step(frame.state, action) };
    const rows = buildRows(next, measureRun(frames, 1), options);
    expect(rows[0]!.warning).toBe('stalled');
    for (const { probe, note } of rows) if (probe) expect(note[0]).not.toMatch(/\d/);
  }
});
