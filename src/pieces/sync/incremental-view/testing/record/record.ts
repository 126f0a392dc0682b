/** Records a join and a count. Pass a directory in which `@electric-sql/d2mini` is installed. */
import { writeFileSync } from 'node:fs';
import { loadRecording } from '#core/testing/recorded.ts';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { BOOKED, SHOWS } from '../../engine.ts';

type Changes = readonly (readonly [show: number, value: number | string, weight: number])[];
type History = readonly { bookings: Changes; shows: Changes }[];
type JoinChange = [[city: string, booking: number], weight: number];
type CountChange = [[city: string, count: number], weight: number];

interface Input {
  pipe(...operators: unknown[]): void;
  sendData(changes: unknown[]): void;
}
const { exports: d2, version } = loadReference<{
  D2: new () => { newInput(): Input; finalize(): void; run(): void };
  join(other: Input): unknown;
  map(convert: (row: [show: number, [booking: number, city: string]]) => unknown): unknown;
  count(): unknown;
  output<Change>(receive: (changes: { getInner(): Change[] }) => void): unknown;
}>('@electric-sql/d2mini');

const toKeyed = (changes: Changes) =>
  changes.map(([show, value, weight]) => [[show, value], weight]);

function record(history: History) {
  const graph = new d2.D2();
  const [bookingInput, showInput] = [graph.newInput(), graph.newInput()];
  const counts = new Map<string, number>();
  const joined: JoinChange[] = [];
  bookingInput.pipe(
    d2.join(showInput),
    d2.map(([, [booking, city]]) => [city, booking]),
    d2.output<JoinChange>((changes) => joined.push(...changes.getInner())),
    d2.count(),
    d2.output<CountChange>((changes) => {
      for (const [[city, count], weight] of changes.getInner())
        counts.set(city, (counts.get(city) ?? 0) + count * weight);
    }),
  );
  graph.finalize();
  return history.map(({ bookings, shows }) => {
    bookingInput.sendData(toKeyed(bookings));
    showInput.sendData(toKeyed(shows));
    graph.run();
    const rows = [...counts].filter(([, count]) => count !== 0).sort();
    return { bookings, shows, joined: joined.splice(0), view: Object.fromEntries(rows) };
  });
}

const url = new URL('../recordings/d2mini.json', import.meta.url);
const lines = loadRecording<History[]>(url).map((history) =>
  JSON.stringify(record(history).map(({ bookings, shows, view }) => ({ bookings, shows, view }))),
);
writeFileSync(url, `[\n${lines.join(',\n')}\n]\n`);

writeRecording(
  new URL('../recordings/flow.json', import.meta.url),
  version,
  record([
    {
      bookings: BOOKED.map((show, i) => [show, i + 1, 1] as const),
      shows: SHOWS.map(({ city }, show) => [show, city, 1] as const),
    },
    { bookings: [[1, 4, -1]], shows: [] },
    { bookings: [[2, 9, 1]], shows: [] },
  ]),
);
