import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { pickInRotation } from '#player/game/day.ts';
import { leaderEngine } from '#topics/paxos/engine/leader/engine.ts';
import { listSafeValues, type Position } from '#topics/paxos/engine/leader/position.ts';
import { createLeaderView } from '#topics/paxos/figures/leader/leader-view.ts';
import { getChallenge, listWeekdayPositions } from './positions.ts';
import { getWeekday, getWeekdayIndex, KINDS, parseIsoDay } from './schedule.ts';

type SetUp = { readonly position: Position };

const weekdays = (await listWeekdayPositions()) as readonly (readonly SetUp[])[];
const everyDay = (await getChallenge(KINDS.colour).findDailyPositions!()) as readonly SetUp[];

/** Lists the places on the screen whose value is safe: slots of the mat, buttons and acceptors. */
function listWinningPlaces({ position }: SetUp): readonly string[] {
  const state = leaderEngine.init(position, 1);
  const { mats, lanes } = createLeaderView({ index: 0, state, action: null, events: [] });
  const places = {
    slot: mats[0]!.promises!.slots.map(({ piece }) => piece),
    button: mats[0]!.options.map(({ value }) => value),
    acceptor: lanes.map(({ squares }) => squares.flatMap(({ values }) => values).at(-1)),
  };
  const [safe] = listSafeValues(position);
  return Object.entries(places).flatMap(([name, values]) =>
    values.flatMap((value, at) => (value === safe ? `${name} ${at}` : [])),
  );
}
const winningPlaces = new Map(
  everyDay.map((setUp) => [JSON.stringify(setUp), listWinningPlaces(setUp)]),
);

const PAGES = {
  '/today/': (day: number): readonly SetUp[] =>
    getWeekday(day).kind === KINDS.colour
      ? [pickInRotation(weekdays[getWeekdayIndex(day)]!, Math.floor(day / 7))]
      : [],
  'Position of the day': (day: number): readonly SetUp[] => [pickInRotation(everyDay, day)],
};

test.each(Object.entries(PAGES))(
  'on %s, no fixed place wins more than half of any year’s Paxos puzzles',
  (_, getPuzzles) => {
    const first = parseIsoDay('2026-12-01')!;
    for (const start of range(first, first + 5 * 365, 30)) {
      const puzzles = range(start, start + 365).flatMap(getPuzzles);
      const wins = puzzles.flatMap((setUp) => winningPlaces.get(JSON.stringify(setUp))!);
      const counts = [...Map.groupBy(wins, (place) => place)].map(([place, { length }]) => ({
        place,
        length,
      }));
      expect(counts.filter(({ length }) => length > puzzles.length / 2)).toEqual([]);
      expect(counts.filter(({ place }) => place.startsWith('slot'))).toHaveLength(3);
    }
  },
);
