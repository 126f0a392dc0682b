import { capitalize, formatList } from '#core/format.ts';
import type { Script } from '../statements.ts';
import type { Cells } from '../values.ts';
import type { Exploration } from './engine.ts';

type Rows = Readonly<Record<string, number>>;

/** Case-specific phrases for captions and figures. `finalRows` has the form `x:70 y:50`. */
export interface CaseWording {
  /** Display name of each transaction. */
  readonly names: readonly string[];
  /** Short paraphrase of each transaction's lines; empty if they are shown as they are. */
  readonly lines: readonly (readonly string[])[];
  /** Caption of the first frame. */
  readonly intro: string;
  /** Describes the final rows: “nobody is on call”. */
  describeEnd(finalRows: string): string;
  formatTileLabel(finalRows: string): string;
  /** Legend of the tile labels; absent if tiles have none. */
  readonly tileLegend?: string;
  /** Describes the final status of a transaction's person: “has left”. */
  describeStatus?(finalRows: string, txn: number): string;
  /** Clause that describes the anomaly; `null` if it is derived from the outcomes. */
  readonly anomalySummary: string | null;
  /** Clause that names the contradiction if only the reads are anomalous. */
  readonly readAnomalySummary?: string;
  /** Returns a row's display name within a sentence, to use instead of its key. */
  formatRow?(key: string): string;
  formatValue?(value: number, key: string): string;
  /** Describes the result of a read: “both on call”. */
  describeRead?(rows: Rows): string;
  /** Replaces the summary of a snapshot that includes the transaction's own write. */
  readonly ownWriteSummary?: string;
  /** Describes a write in the present and perfect tense: “leaves”, “has left”. */
  describeWrite?(key: string): readonly [present: string, perfect: string];
}

/** Display names by transaction ID; `PRONOUNS` has the same order. */
const PEOPLE = ['Ann', 'Bob', 'Cleo', 'Dan'];
export const PRONOUNS = ['she', 'he', 'she', 'he'];

const parseValues = (finalRows: string): readonly number[] =>
  finalRows.split(' ').map((row) => Number(row.split(':')[1]));
const describeRows = (finalRows: string): string =>
  formatList(finalRows.split(' ').map((row) => row.replace(':', ' is ')));
const ON_CALL_PHRASES = ['nobody is on call', 'one is on call', 'both are on call'];

const READ_ANOMALIES = {
  report: 'the report says that Ann came before Bob, and the fee says the opposite',
  fork: 'Cleo has seen one of the two writes first, and Dan the other',
};

const BOOKING: CaseWording = {
  names: PEOPLE.slice(0, 2),
  lines: [0, 1].map(() => ['is it free?', 'if so: I book it', 'commit']),
  intro: 'Ann and Bob each want the room at 7 o’clock, and book it if nobody has.',
  describeEnd: (finalRows) =>
    ['nobody has the room', 'one has the room', 'both have the room'][
      parseValues(finalRows).filter((value) => value === 7).length
    ]!,
  formatTileLabel: (finalRows) =>
    String(parseValues(finalRows).filter((value) => value === 7).length),
  tileLegend: 'The number: how many have the room in the end',
  anomalySummary: 'both have the room',
  formatRow: (key) => ({ a: 'Ann’s booking', b: 'Bob’s booking' })[key] ?? 'another room',
  formatValue: (value) => (value === 7 ? '7 o’clock' : 'free'),
  describeRead: (rows) => (Object.values(rows).includes(7) ? 'the room taken' : 'the room free'),
  ownWriteSummary: 'has booked',
  describeWrite: () => ['books 7 o’clock', 'has booked 7 o’clock'],
};

const WORDINGS: Readonly<Record<string, CaseWording>> = {
  'doctors-rows': {
    names: PEOPLE.slice(0, 2),
    lines: [0, 1].map(() => ['who is on call?', 'if two: I leave', 'commit']),
    intro:
      'Ann and Bob are on call, and one of them must stay. Each looks who is there, and leaves if there are two.',
    describeEnd: (finalRows) =>
      ON_CALL_PHRASES[parseValues(finalRows).reduce((sum, value) => sum + value, 0)]!,
    formatTileLabel: (finalRows) =>
      String(parseValues(finalRows).reduce((sum, value) => sum + value, 0)),
    tileLegend: 'The number: how many are on call in the end',
    describeStatus: (finalRows, txn) =>
      parseValues(finalRows)[txn] === 1 ? 'on call' : 'has left',
    anomalySummary: 'nobody is on call in the end',
    formatRow: (key) => `${capitalize(key)}’s row`,
    formatValue: (value) => (value === 1 ? 'on call' : 'off'),
    describeRead(rows) {
      const onCall = Object.keys(rows).filter((key) => rows[key] === 1);
      return `${onCall.length > 1 ? 'both' : onCall.length > 0 ? capitalize(onCall[0]!) : 'nobody'} on call`;
    },
    describeWrite: () => ['leaves', 'has left'],
  },
  'lost-update': {
    names: PEOPLE.slice(0, 2),
    lines: [0, 1].map(() => ['read x', 'x = that + 10', 'commit']),
    intro: 'x is 50. Ann and Bob each read it, add 10, and write it back.',
    describeEnd: (finalRows) => `x is ${parseValues(finalRows)[0]}`,
    formatTileLabel: (finalRows) => String(parseValues(finalRows)[0]),
    tileLegend: 'The number: what x is in the end',
    anomalySummary: 'one of the two additions is lost',
  },
  booking: BOOKING,
  'booking-parent': {
    ...BOOKING,
    lines: [0, 1].map(() => ['lock the room', 'is it free?', 'if so: I book it', 'commit']),
    intro: 'Ann and Bob each lock the room, look whether it is free at 7 o’clock, and book it.',
    formatRow: (key) => (key === 'lobby' ? 'the room’s own row' : BOOKING.formatRow!(key)),
    // The room's row does not show whether it is booked.
    formatValue: (value, key) => (key === 'lobby' ? 'Room 4' : BOOKING.formatValue!(value, key)),
    describeRead: (rows) => (`${Object.keys(rows)}` === 'lobby' ? '' : BOOKING.describeRead!(rows)),
  },
  'read-only': {
    names: PEOPLE.slice(0, 3),
    lines: [['savings + 20'], ['what is there?', 'take out 10', 'commit'], ['report']],
    intro:
      'Both accounts are empty. Ann pays 20 into savings. Bob takes 10 out of checking, and pays a fee of 1 if the two hold less than 10.',
    describeEnd: describeRows,
    formatTileLabel: () => '',
    anomalySummary: READ_ANOMALIES.report,
    readAnomalySummary: READ_ANOMALIES.report,
  },
  'two-rows': {
    names: PEOPLE.slice(0, 2),
    lines: [],
    intro: 'Ann and Bob both work on x and y.',
    describeEnd: describeRows,
    formatTileLabel: () => '',
    anomalySummary: null,
  },
  'long-fork': {
    names: PEOPLE,
    lines: [['x = 1'], ['y = 1'], ['read x', 'read y'], ['read y', 'read x']],
    intro: 'x and y are 0. Ann writes x, and Bob y. Cleo and Dan read both, in opposite order.',
    describeEnd: describeRows,
    formatTileLabel: () => '',
    anomalySummary: READ_ANOMALIES.fork,
    readAnomalySummary: READ_ANOMALIES.fork,
  },
};

/** Returns a case's predefined wording, if it has one. */
export const findWording = (caseId: string | null): CaseWording | undefined =>
  WORDINGS[caseId ?? ''];

/** Returns the predefined wording, or a generic one built from the custom case. */
export function getWording({ id, own }: Pick<Exploration, 'id' | 'own'>): CaseWording {
  const preset = findWording(id);
  if (preset) return preset;
  const { start, txns, script } = own!;
  const rows = script
    ? describeInitialRows(script)
    : Object.entries(start).map(([key, value]) => `${key} is ${value}`);
  return {
    names: txns.map((_, txn) => `console ${txn + 1}`),
    lines: txns,
    intro:
      rows.length > 0 ? `At the start ${formatList(rows)}.` : 'At the start the table is empty.',
    describeEnd: (finalRows) => (finalRows ? describeRows(finalRows) : 'no row is left'),
    formatTileLabel: () => '',
    anomalySummary: null,
  };
}

const formatCells = (value: Cells): string =>
  Object.entries(value)
    .map(([column, cell]) => `${column} ${cell ?? 'null'}`)
    .join(', ');

/** Returns a clause per row: “wallets has owner 31, cents 1999”. */
const describeInitialRows = ({ rows }: Script): readonly string[] =>
  rows.map(
    ({ table, value, times }) =>
      `${table} has ${times > 1 ? `${times} times ` : ''}${formatCells(value)}`,
  );
