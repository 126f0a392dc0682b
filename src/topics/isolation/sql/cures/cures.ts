import type { SlicedTask } from '../../../../lab/slices.ts';
import { everyOrder, type Tally, tallyOf } from '../../engine/orders.ts';
import { begin, type Config, leftOf, play } from '../../engine/play.ts';
import { placeOf } from '../../engine/queries.ts';
import type { StartRow, Table } from '../../engine/statements.ts';
import { systemOf } from '../../engine/systems/levels.ts';
import { atOnce } from './at-once.ts';
import type { Changed, Played } from './changed.ts';
import { lookAtChanged } from './changed-rows.ts';
import { constraint } from './constraint.ts';
import { forUpdate, PARENT, parentRow, skipLocked } from './locks.ts';

export type CureId =
  | 'constraint'
  | 'changed'
  | 'atomic'
  | 'skip-locked'
  | 'for-update'
  | 'parent-row'
  | 'level';

/** Two transactions with one thing changed, that leave no order wrong. */
export interface Cure {
  readonly id: CureId;
  /** In a few words, and what it costs. */
  readonly title: string;
  readonly costs: string;
  readonly config: Config;
  /** What stands before both, such as a constraint. */
  readonly before: string | null;
  /** A query for the rows that stand in the way of that. */
  readonly finds: string | null;
  readonly tally: Tally;
}

/** The lines of both consoles, without their numbers in a text. */
export const linesIn = ({ txns, script }: Config): Played['lines'] =>
  txns.map((texts, txn) =>
    texts.map((text, at) => ({ text, line: null, statements: script!.program[txn]![at]! })),
  );

const MADE: readonly {
  readonly id: CureId;
  readonly title: string;
  readonly costs: string;
  readonly made: (played: Played) => Changed | null;
}[] = [
  {
    id: 'constraint',
    title: 'A constraint',
    costs:
      'The second one gets an error, which your program has to catch. It can be made once no such rows are left.',
    made: constraint,
  },
  {
    id: 'changed',
    title: 'Look at the number of changed rows',
    costs: 'Where none was changed, somebody else was faster: tell them, or try again.',
    made: (played) => lookAtChanged(played) ?? atOnce(played, 'changed'),
  },
  {
    id: 'atomic',
    title: 'One statement that reads and writes',
    costs: 'Your program goes on only if a row was changed, and else gives up.',
    made: (played) => atOnce(played, 'atomic'),
  },
  {
    id: 'skip-locked',
    title: 'FOR UPDATE SKIP LOCKED',
    costs: 'Each worker takes the next row that nobody has.',
    made: skipLocked,
  },
  {
    id: 'for-update',
    title: 'SELECT … FOR UPDATE',
    costs: 'The second one waits.',
    made: forUpdate,
  },
  {
    id: 'parent-row',
    title: 'Lock a common row first',
    costs: 'Whoever locks the same waits in turn, and every program has to do it.',
    made: parentRow,
  },
];

const serial = (config: Config): readonly string[] => {
  const start = begin(config);
  const orders = config.txns.map((lines, txn) => lines.map(() => txn));
  return [orders.flat(), orders.toReversed().flat()].map((order) => {
    const { state, trace } = play(start, order);
    return trace.some((token) => token.includes('!')) ? 'an error' : leftOf(state);
  });
};

/** The same rows for both, but for those that a cure has added. */
const withoutParent = (left: string): string => left.replace(/; parent: .*$/, '');

function configWith({ config }: Played, { lines, tables }: Changed): Config {
  const script = config.script!;
  const hasParent = tables?.includes(PARENT);
  const parent = { table: 'parent', key: 'parent 000000000001', value: { id: 1 }, times: 1 };
  const known = tables ?? script.tables;
  return {
    ...config,
    txns: lines.map((own) => own.map(({ text }) => text)),
    script: {
      tables: known,
      rows: [...script.rows.map((row) => keyed(row, known)), ...(hasParent ? [parent] : [])],
      program: lines.map((own) => own.map(({ statements }) => statements)),
    },
  };
}

/** A row under the key that its table has now. */
function keyed(row: StartRow, tables: readonly Table[]): StartRow {
  const { key } = tables.find(({ name }) => name === row.table)!;
  const values = key.map((column) => row.value[column] ?? null);
  return key.length > 0 ? { ...row, ...placeOf(row.table, values) } : row;
}

/** Above so many lines together, one more in each makes too many orders. */
const MOST_LINES = 10;

/** Changes that leave no order wrong, and both transactions one after the other as they were. */
export function* curesFor(
  config: Config,
  isWrong: (tally: Tally) => boolean,
): SlicedTask<number, readonly Cure[]> {
  const played = { config, lines: linesIn(config) };
  const before = serial(config);
  const found: Cure[] = [];
  function* tryOut(cure: Omit<Cure, 'tally'>): SlicedTask<number, void> {
    const after = serial(cure.config).map(withoutParent);
    if (after.some((left, at) => left !== before[at])) return;
    const tally = tallyOf(yield* everyOrder(cure.config));
    if (!isWrong(tally)) found.push({ ...cure, tally });
  }
  for (const { made, ...rest } of MADE) {
    const changed = made(played);
    if (!changed || changed.lines.flat().length > MOST_LINES) continue;
    const { lines: _, tables: __, ...told } = changed;
    const config = configWith(played, changed);
    yield* tryOut({ before: null, finds: null, ...rest, ...told, config });
  }
  const levels = systemOf(config.system)?.levels ?? [];
  const { levels: _, ...same } = config;
  for (const { id, title } of levels.slice(levels.findIndex(({ id }) => id === config.level) + 1)) {
    yield* tryOut({
      id: 'level',
      title: `Isolation level: ${title.toLowerCase()}`,
      costs:
        'The database stops one of the two with an error, and your program starts it again from the first line.',
      before: null,
      finds: null,
      config: { ...same, level: id },
    });
  }
  return found;
}
