import { createDraw } from '#core/random.ts';
import { findConflict, type History, parseHistory } from './history.ts';

/** Whole weeks, so that a puzzle keeps its weekday in the rotation. */
const PUZZLE_COUNT = 53 * 7;
/** Number of calls by weekday, from Thursday, the weekday of day 0 of the Unix epoch. */
const CALL_COUNTS = [6, 6, 7, 7, 4, 5, 5];
/** Indices of Monday and Tuesday in `CALL_COUNTS`. */
const EASY_DAYS = [4, 5];
const CLIENT_COUNT = 3;

/** Draws a history in the short form, with distinct times, distinct writes and two reads or more. */
function drawHistory(draw: (bound: number) => number, count: number): string {
  const intervals: number[][] = [];
  const running: (number[] | undefined)[] = [];
  for (let time = 0; time < 2 * count;) {
    const client = draw(CLIENT_COUNT);
    if (running[client]) {
      running[client].push(time++);
      running[client] = undefined;
    } else if (intervals.length < count) {
      running[client] = [time++];
      intervals.push(running[client]);
    }
  }
  const writeCount = Math.floor(count / 3) + draw(2);
  let written = 0;
  const calls = intervals.map(([from, to], index) => {
    const isWrite = draw(count - index) < writeCount - written;
    return `${from}-${to}:${isWrite ? `w${++written}` : `r${draw(writeCount + 1)}`}`;
  });
  return calls.join(' ');
}

/**
 * Tests whether a first glance misleads. A linearizable history then fits neither in the order of
 * its starts nor of its ends. In any other, each read would be possible without the other reads.
 */
export function isSubtle(history: History): boolean {
  const { calls } = history;
  if (findConflict(history))
    return calls.every(
      (read) =>
        !findConflict({ ...history, calls: calls.filter((call) => call.written || call === read) }),
    );
  return (['from', 'to'] as const).every((key) => {
    const sequence = calls
      .toSorted((a, b) => a[key] - b[key])
      .map((call, time) => ({ ...call, from: time, to: time }));
    return findConflict({ ...history, calls: sequence });
  });
}

/** Creates the daily puzzles in the short form. A coin decides whether each is linearizable. */
export function createPuzzles(): readonly string[] {
  const draw = createDraw(1);
  const puzzles = new Set<string>();
  while (puzzles.size < PUZZLE_COUNT) {
    const [weekday, shallFit] = [puzzles.size % 7, draw(2) === 1];
    const isSuitable = (text: string): boolean => {
      const history = parseHistory(text);
      return (
        !puzzles.has(text) &&
        (findConflict(history) === null) === shallFit &&
        isSubtle(history) !== EASY_DAYS.includes(weekday)
      );
    };
    let text: string;
    do text = drawHistory(draw, CALL_COUNTS[weekday]!);
    while (!isSuitable(text));
    puzzles.add(text);
  }
  return [...puzzles];
}
