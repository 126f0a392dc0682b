import { formatList } from '../../../../lab/format.ts';
import type { Script } from '../statements.ts';
import type { Cells } from '../values.ts';
import type { Trial } from './engine.ts';

type Rows = Readonly<Record<string, number>>;

/** A case as people tell it. */
export interface Story {
  readonly names: readonly string[];
  /** Each console's lines in words, as short as on a tile's side. */
  readonly lines: readonly (readonly string[])[];
  readonly start: string;
  /** What the rows that are left mean, and what is written on a tile. */
  ending(left: string): string;
  number(left: string): string;
  /** What a console's own row says of its person, if anything. */
  standing?(left: string, txn: number): string;
  /** Of a wrong order; `null` where the orders have to show it. */
  readonly harm: string | null;
  /** Where rows are right and readings are not: which two of these contradict each other. */
  readonly clash?: string;
  /** What stands above a row, and on a version of it, where key and number say too little. */
  row?(key: string): string;
  value?(value: number): string;
  /** What a reader of these rows sees: “both on call”. */
  sees?(rows: Rows): string;
  /** A change of a row, as it is done and once it is: “leaves”, “has left”. */
  change?(key: string): readonly [does: string, has: string];
}

/** Who sits at the consoles, and how a sentence goes on about them. */
const PEOPLE = ['Ann', 'Bob', 'Cleo', 'Dan'];
export const THEY = ['she', 'he', 'she', 'he'];

const valuesIn = (left: string): readonly number[] =>
  left.split(' ').map((row) => Number(row.split(':')[1]));
const inWords = (left: string): string =>
  formatList(left.split(' ').map((row) => row.replace(':', ' is ')));
const DOCTORS = ['nobody is on call', 'one is on call', 'both are on call'];
const nameOf = (key: string): string => key.charAt(0).toUpperCase() + key.slice(1);

const CLASHES = {
  report: 'the report says that Ann came before Bob, and the fee says the opposite',
  fork: 'Cleo has seen one of the two writes first, and Dan the other',
};

const BOOKING: Story = {
  names: PEOPLE.slice(0, 2),
  lines: [0, 1].map(() => ['is it free?', 'if so: I book it', 'commit']),
  start: 'Ann and Bob each want the room at 7 o’clock, and book it if nobody has.',
  ending: (left) =>
    ['nobody has the room', 'one has the room', 'both have the room'][
      valuesIn(left).filter((value) => value === 7).length
    ]!,
  number: (left) => String(valuesIn(left).filter((value) => value === 7).length),
  harm: 'both have the room',
  row: (key) => ({ a: 'Ann’s booking', b: 'Bob’s booking' })[key] ?? 'Another room',
  value: (value) => (value === 7 ? '7 o’clock' : 'free'),
  sees: (rows) => (Object.values(rows).includes(7) ? 'the room taken' : 'the room free'),
  change: () => ['books 7 o’clock', 'has booked 7 o’clock'],
};

const STORIES: Readonly<Record<string, Story>> = {
  'doctors-rows': {
    names: PEOPLE.slice(0, 2),
    lines: [0, 1].map(() => ['who is on call?', 'if two: I leave', 'commit']),
    start:
      'Ann and Bob are on call, and one of them must stay. Each looks who is there, and leaves if there are two.',
    ending: (left) => DOCTORS[valuesIn(left).reduce((sum, value) => sum + value, 0)]!,
    number: (left) => String(valuesIn(left).reduce((sum, value) => sum + value, 0)),
    standing: (left, txn) => (valuesIn(left)[txn] === 1 ? 'on call' : 'has left'),
    harm: 'nobody is on call in the end',
    row: (key) => `${nameOf(key)}’s row`,
    value: (value) => (value === 1 ? 'on call' : 'off'),
    sees(rows) {
      const there = Object.keys(rows).filter((key) => rows[key] === 1);
      return `${there.length > 1 ? 'both' : there.length > 0 ? nameOf(there[0]!) : 'nobody'} on call`;
    },
    change: () => ['leaves', 'has left'],
  },
  'lost-update': {
    names: PEOPLE.slice(0, 2),
    lines: [0, 1].map(() => ['read x', 'x = that + 10', 'commit']),
    start: 'x is 50. Ann and Bob each read it, add 10, and write it back.',
    ending: (left) => `x is ${valuesIn(left)[0]}`,
    number: (left) => String(valuesIn(left)[0]),
    harm: 'one of the two additions is lost',
  },
  booking: BOOKING,
  'booking-parent': {
    ...BOOKING,
    lines: [0, 1].map(() => ['lock the room', 'is it free?', 'if so: I book it', 'commit']),
    start: 'Ann and Bob each lock the room, look whether it is free at 7 o’clock, and book it.',
    row: (key) => (key === 'lobby' ? 'the room' : BOOKING.row!(key)),
    // Its own row does not say whether it is booked.
    sees: (rows) => (`${Object.keys(rows)}` === 'lobby' ? '' : BOOKING.sees!(rows)),
  },
  'read-only': {
    names: PEOPLE.slice(0, 3),
    lines: [['savings + 20'], ['what is there?', 'take out 10', 'commit'], ['report']],
    start:
      'Both accounts are empty. Ann pays 20 into savings. Bob takes 10 out of checking, and pays a fee of 1 if the two hold less than 10.',
    ending: inWords,
    number: () => '',
    harm: CLASHES.report,
    clash: CLASHES.report,
  },
  'long-fork': {
    names: PEOPLE,
    lines: [['x = 1'], ['y = 1'], ['read x', 'read y'], ['read y', 'read x']],
    start: 'x and y are 0. Ann writes x, and Bob y. Cleo and Dan read both, in opposite order.',
    ending: inWords,
    number: () => '',
    harm: CLASHES.fork,
    clash: CLASHES.fork,
  },
};

/** Where a case is told; others speak of consoles, rows and numbers. */
export const toldAs = (story: string | null): Story | undefined => STORIES[story ?? ''];

/** One of those above, or a reader's own in its own words. */
export function storyOf({ id, own }: Pick<Trial, 'id' | 'own'>): Story {
  const known = toldAs(id);
  if (known) return known;
  const { start, txns, script } = own!;
  const rows = script
    ? startWords(script)
    : Object.entries(start).map(([key, value]) => `${key} is ${value}`);
  return {
    names: txns.map((_, txn) => `console ${txn + 1}`),
    lines: txns,
    start:
      rows.length > 0 ? `At the start ${formatList(rows)}.` : 'At the start the table is empty.',
    ending: (left) => (left ? inWords(left) : 'no row is left'),
    number: () => '',
    harm: null,
  };
}

const cellsOf = (value: Cells): string =>
  Object.entries(value)
    .map(([column, cell]) => `${column} ${cell ?? 'null'}`)
    .join(', ');

/** “wallets has owner 31, cents 1999”. */
const startWords = ({ rows }: Script): readonly string[] =>
  rows.map(
    ({ table, value, times }) =>
      `${table} has ${times > 1 ? `${times} times ` : ''}${cellsOf(value)}`,
  );
