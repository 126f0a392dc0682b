import { runToEnd } from '../../../lab/slices.ts';
import type { Case } from './cases.ts';
import { Misread, parseTransaction } from './language/parse.ts';
import { written } from './language/sql.ts';
import type { Expression, Statement } from './language/statements.ts';
import { everyOrder, type Tally, tallyOf } from './orders.ts';
import type { Config } from './play.ts';
import { SYSTEMS, systemOf } from './systems/levels.ts';

/** What people change, and the transactions as they are then; or why there is nothing to change. */
export interface Cure {
  readonly id: 'constraint' | 'atomic' | 'for-update' | 'parent-row' | 'level' | 'retry';
  readonly title: string;
  readonly config: Config | string;
  /** Transactions that the database has ended begin again. */
  readonly retry?: true;
}

type Cases = Pick<Case, 'start' | 'txns'>;

const plain = (statement: Statement): Exclude<Statement, { kind: 'guard' }> =>
  statement.kind === 'guard' ? plain(statement.does) : statement;

const writes = (lines: readonly string[]): boolean =>
  parseTransaction(lines)
    .flat()
    .some((statement) => ['change', 'insert'].includes(plain(statement).kind));

/** Edits each statement of the transactions that write; `null` takes it away. */
function edited(
  txns: Cases['txns'],
  edit: (text: string, statement: Statement, all: readonly Statement[]) => string | null,
): Cases['txns'] {
  return txns.map((lines) => {
    if (!writes(lines)) return lines;
    const program = parseTransaction(lines);
    return lines.flatMap((line, at) => {
      const texts = line.split(';').map((text) => text.trim());
      const kept = texts.flatMap((text, i) => edit(text, program[at]![i]!, program.flat()) ?? []);
      return kept.length > 0 ? [kept.join('; ')] : [];
    });
  });
}

/** Rows that must not be there twice get the same key, so that the database refuses the second. */
function constraint({ start, txns }: Cases): Cases | string {
  const values = txns.flatMap((lines) =>
    parseTransaction(lines)
      .flat()
      .map(plain)
      .flatMap((each) => (each.kind === 'insert' ? [written(each.value)] : [])),
  );
  const twice = values.find((value, at) => /^\d+$/.test(value) && values.indexOf(value) !== at);
  if (!twice) return 'No two transactions insert a row of the same value.';
  const same = (text: string, statement: Statement) => {
    const insert = plain(statement);
    if (insert.kind !== 'insert' || written(insert.value) !== twice) return text;
    return text.replace(/insert \w+/i, `insert only_${twice}`);
  };
  return { start, txns: edited(txns, same) };
}

/** What a console has to have read for it. */
function needs(part: Expression | Statement): readonly string[] {
  if (part.kind === 'name') return [part.name];
  if (part.kind === 'pair') return [part.left, part.right].flatMap(needs);
  if (part.kind === 'guard') return [part.holds, part.does].flatMap(needs);
  if (part.kind === 'insert') return needs(part.value);
  if (part.kind === 'change')
    return [part.by, ...(part.where ? [part.where.to] : [])].flatMap(needs);
  return part.kind === 'select' && part.where ? needs(part.where.to) : [];
}

/** A condition on the row itself, which the database can look at as it writes. */
function checked(statement: Statement): { readonly key: string; readonly text: string } | null {
  if (statement.kind !== 'guard' || statement.does.kind !== 'change') return null;
  const { holds, does } = statement;
  const [key] = does.keys ?? [];
  if (holds.kind !== 'pair' || holds.left.kind !== 'name' || holds.left.name !== key) return null;
  if (holds.right.kind !== 'number' || holds.right.value === null || does.where) return null;
  const plain = does.how === 'set' && does.by.kind === 'number';
  const text = plain ? `set ${key} = ${does.by.value}` : addition(does)?.text;
  return text ? { key, text: `${text} where v ${holds.sign} ${holds.right.value}` } : null;
}

/** `set x = x + 10` adds the same to whatever was read, so the database can add it. */
function addition(statement: Statement): { readonly key: string; readonly text: string } | null {
  const own = checked(statement);
  if (own) return own;
  if (
    statement.kind === 'change' &&
    statement.how === 'add' &&
    statement.keys &&
    !statement.where
  ) {
    return { key: statement.keys[0]!, text: `add ${statement.keys[0]} ${written(statement.by)}` };
  }
  if (statement.kind !== 'change' || statement.how !== 'set' || statement.where) return null;
  const { by, keys } = statement;
  const key = keys![0]!;
  if (by.kind !== 'pair' || by.left.kind !== 'name' || by.left.name !== key) return null;
  if (by.right.kind !== 'number' || (by.sign !== '+' && by.sign !== '-')) return null;
  return { key, text: `add ${key} ${by.sign === '-' ? '-' : ''}${by.right.value}` };
}

function atomic({ start, txns }: Cases): Cases | string {
  const once = edited(txns, (text, statement, all) => {
    const added = all.flatMap((each) => addition(each)?.key ?? []);
    const needed = all.filter((each) => !addition(each)).flatMap(needs);
    const idle = (key: string) => added.includes(key) && !needed.includes(key);
    if (statement.kind === 'select' && statement.keys?.every(idle)) return null;
    return addition(statement)?.text ?? text;
  });
  if (`${once}` === `${txns}`) return 'No new value is an old one plus or minus a number.';
  return { start, txns: once };
}

function forUpdate({ start, txns }: Cases): Cases | string {
  const locked = edited(txns, (text, statement) => {
    const select = plain(statement);
    return select.kind === 'select' && !select.lock ? `${text} for update` : text;
  });
  if (`${locked}` === `${txns}`) return 'Nobody who writes reads without a lock.';
  return { start, txns: locked };
}

/** One more row that everybody who writes has to lock first. */
const parentRow = ({ start, txns }: Cases): Cases => ({
  start: { ...start, parent: 0 },
  txns: txns.map((lines) => (writes(lines) ? ['read parent for update', ...lines] : lines)),
});

/** Every cure, the one to try first first. */
export function curesOf(config: Config): readonly Cure[] {
  const { levels = [] } = systemOf(config.system) ?? {};
  const changed = (id: Cure['id'], named: string, by: Cases | string): Cure => ({
    id,
    title: named,
    config: typeof by === 'string' ? by : { ...config, ...by },
  });
  const others = levels.filter(({ id }) => id !== config.level);
  return [
    changed('constraint', 'A unique key', constraint(config)),
    changed('atomic', 'One statement that reads and writes', atomic(config)),
    changed('for-update', 'select … for update', forUpdate(config)),
    changed('parent-row', 'Lock a common row first', parentRow(config)),
    ...others.map(
      (level): Cure => ({
        id: 'level',
        title: level.title,
        config: { ...config, level: level.id },
      }),
    ),
    { id: 'retry', title: 'Run again after an error', config, retry: true },
  ];
}

/** What a cure gives, or why it cannot be had here. */
export function tried({ config, retry }: Cure): Tally | string {
  if (typeof config === 'string') return config;
  try {
    return tallyOf(runToEnd(everyOrder(config, retry)));
  } catch (error) {
    if (error instanceof Misread) return error.message;
    throw error;
  }
}

/** Where the same change leaves wrong orders, of all systems and levels that can have it. */
export function failsAt(cure: Cure): readonly { system: string; level: string; wrong: number }[] {
  const { config } = cure;
  if (typeof config === 'string' || cure.id === 'level') return [];
  return SYSTEMS.flatMap(({ id: system, levels }) =>
    levels.flatMap(({ id: level }) => {
      const tally = tried({ ...cure, config: { ...config, system, level } });
      const wrong = typeof tally === 'string' ? 0 : tally.wrong.state + tally.wrong.reads;
      return wrong > 0 ? [{ system, level, wrong }] : [];
    }),
  );
}
