import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { parseHistory } from '#pieces/replication/linearizable/history.ts';
import stopDays from '#topics/overload/games/days.json' with { type: 'json' };
import { listWeekdayPositions } from './positions.ts';

// biome-ignore lint/suspicious/noExplicitAny: each kind has a set-up action of its own
const week = (await listWeekdayPositions()) as readonly (readonly any[])[];
const measure = (weekday: number, getSize: (action: (typeof week)[0][0]) => number) => [
  ...new Set(week[weekday]!.map(getSize)),
];

test('each weekday has the difficulty that the strip names', () => {
  const countCalls = ({ calls }: { calls: string }) => parseHistory(calls).calls.length;
  expect([measure(0, countCalls), measure(4, countCalls)]).toEqual([[4], [6]]);
  const countColours = ({ position }: { position: number[][] }) =>
    new Set(position.map(([, , value]) => value!).filter((value) => value >= 0)).size;
  expect([measure(1, countColours), measure(5, countColours)]).toEqual([[2], [3]]);
  const countMoments = ({ day }: { day: number }) => stopDays.find(([seed]) => seed === day)![1]!;
  expect(Math.min(...measure(3, countMoments))).toBe(3);
  expect(Math.max(...measure(6, countMoments))).toBe(2);
});

test('the positions of past days do not change', () => {
  const digest = (positions: unknown) =>
    createHash('sha256').update(JSON.stringify(positions)).digest('hex').slice(0, 8);
  expect(
    week.map((positions) => `${positions.length} ${digest(positions)}`),
  ).toMatchInlineSnapshot(`
    [
      "53 5d9980b3",
      "288 db8541e8",
      "53 dde1c5ab",
      "17 53ac8122",
      "53 3d8b5f14",
      "72 7be474c3",
      "24 99072933",
    ]
  `);
});
