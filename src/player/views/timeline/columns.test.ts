import { expect, test } from 'vitest';
import {
  type AxisOptions,
  endAtFrame,
  followFrame,
  layOutAxis,
  listVisible,
  locateFrame,
} from './columns.ts';
import type { History } from './history.ts';
import { createRounds, recordScript } from './testing/script.ts';

const ROOM = 600;
const layOut = (history: History, options?: Partial<AxisOptions>) =>
  layOutAxis(history, {
    index: 0,
    opened: [],
    room: ROOM,
    hopSize: 20,
    bandSize: 24,
    isStatic: false,
    ...options,
  });
const listBands = (history: History, options?: Partial<AxisOptions>) =>
  layOut(history, options)
    .columns.filter(({ band }) => band)
    .map(({ first, last }) => [first, last]);

const heartbeats = recordScript(createRounds('beat', 10));
const long = recordScript(createRounds('write', 100));

test('nine routine frames in a row are folded, and fewer are not', () => {
  const nine = createRounds('beat', 3);
  expect(listBands(recordScript(nine))).toEqual([[1, 9]]);
  expect(listBands(recordScript(nine.slice(0, 8)))).toEqual([]);
  expect(layOut(recordScript(nine)).byFrame[5]!.band).toMatch(/^3 heartbeats.*1–9$/);
});

test('the round of the current frame is never folded', () => {
  expect(listBands(heartbeats, { index: 14 })).toEqual([
    [1, 12],
    [16, 30],
  ]);
  for (let index = 0; index <= 30; index += 1)
    expect(layOut(heartbeats, { index }).byFrame[index]!.band).toBeNull();
});

test('an opened band and a frame with a mark are not folded', () => {
  expect(listBands(heartbeats, { opened: [{ first: 1, last: 12 }] })).toEqual([[13, 30]]);
  const script = createRounds('beat', 10).map((events, i) =>
    i + 1 === 14 ? [...events, { kind: 'mark', lane: 'A', label: 'news' } as const] : events,
  );
  expect(listBands(recordScript(script))).toEqual([
    [1, 13],
    [16, 30],
  ]);
});

test('columns fill the room within 9 to 40 px, and keep their width while the run is stepped', () => {
  expect(layOut(recordScript(createRounds('write', 1))).pitch).toBe(40);
  expect(layOut(recordScript(createRounds('write', 13))).pitch).toBe(ROOM / 40);
  expect(layOut(long).pitch).toBeGreaterThanOrEqual(9);
  const script = [...createRounds('write', 5), ...createRounds('beat', 10)];
  const pitches = script.map((_, index) => layOut(recordScript(script), { index }).pitch);
  expect(new Set(pitches).size).toBe(1);
});

test('hiding later frames does not widen the columns', () => {
  const script = createRounds('write', 13);
  expect(layOut(recordScript(script, 2)).pitch).toBe(layOut(recordScript(script)).pitch);
});

test('the current frame stays visible, and most steps do not scroll', () => {
  const axis = layOut(long);
  let offset = 0;
  let scrolls = 0;
  for (const frame of [...axis.byFrame.keys(), ...[...axis.byFrame.keys()].toReversed()]) {
    const next = followFrame(axis, ROOM, offset, frame);
    if (next !== offset) scrolls += 1;
    expect(locateFrame(axis, frame) - next).toSatisfy((at: number) => at > 0 && at < ROOM);
    offset = next;
  }
  expect(scrolls).toBeLessThan((2 * axis.byFrame.length) / 10);
});

test('a static view has the last 30 columns', () => {
  const axis = layOut(long, { index: 200, isStatic: true });
  const columns = listVisible(axis, ROOM, endAtFrame(axis, ROOM, 200));
  expect([columns[0]!.first, columns.at(-1)!.first]).toEqual([171, 200]);
});

test('a run beside a longer one has its scale', () => {
  const [short, longer] = [3, 9].map((rounds) => recordScript(createRounds('write', rounds)));
  const spareFrames = longer!.routines.length - short!.routines.length;
  expect(layOut(short!).pitch).not.toBe(layOut(longer!).pitch);
  expect(layOut(short!, { spareFrames }).pitch).toBe(layOut(longer!).pitch);
});
