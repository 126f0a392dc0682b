import type { SlicedTask } from '#core/slices.ts';
import { formatCells, formatRowName } from '../../engine/format-row.ts';
import { getQuery } from '../../engine/format-sql.ts';
import {
  countInterleavings,
  describeTooManyInterleavings,
  MAX_INTERLEAVINGS,
  runAllInterleavings,
  tallyOutcomes,
} from '../../engine/interleavings.ts';
import { ParseError } from '../../engine/language/parse.ts';
import {
  type Config,
  createInitialState,
  formatFinalRows,
  runInterleaving,
} from '../../engine/scheduler.ts';
import type { InitialRow } from '../../engine/statements.ts';
import { findSystem } from '../../engine/systems/levels.ts';
import type { Value } from '../../engine/values.ts';
import { findInitialRows } from './initial-rows.ts';
import { LineParseError } from './line-parse-error.ts';
import { ProgramBuilder, type ProgramLine } from './program.ts';
import { type InferredTable, inferTables } from './tables.ts';
import {
  type ParsedText,
  parseTransactions,
  type SqlTransaction,
  TOO_MANY_TRANSACTIONS_MESSAGE,
} from './transactions.ts';

/** Two SQL transactions compiled for the engine, with inferred tables and initial rows. */
export interface CompiledSql {
  readonly tables: readonly InferredTable[];
  readonly lines: readonly (readonly ProgramLine[])[];
  readonly config: Config;
  /** Whether each transaction, run alone, sends all its statements and performs its writes. */
  readonly isViable: boolean;
  /** Assumptions made, as sentences for the user. */
  readonly notes: readonly string[];
}

const APPLICATION_CODE = /\b(await|async|const|function|def|public|=>)\b/;

/** Whether, run serially, the second transaction fails a guard or changes nothing. */
function admitsOnlyOne(config: Config): boolean {
  const [one, other] = config.txns.map((lines, txn) => lines.map(() => txn));
  const start = createInitialState(config);
  const both = runInterleaving(start, [...one!, ...other!]);
  return (
    both.trace.some((token) => token.startsWith('2') && token.endsWith('-')) ||
    formatFinalRows(both.state) === formatFinalRows(runInterleaving(start, one!).state)
  );
}

function* isBoundaryCase(config: Config): SlicedTask<number, boolean> {
  const { wrong } = tallyOutcomes(yield* runAllInterleavings(config));
  return wrong.state > 0 || admitsOnlyOne(config);
}

/**
 * Returns one text per transaction: splits a text that has two, and duplicates one that has one.
 */
export function splitTransactions(texts: readonly string[]): readonly string[] {
  const [text = '', other = ''] = texts;
  if (other.trim() !== '') return texts;
  const [one, next] = parseTransactions(text).transactions;
  if (!next) return [text, text];
  const lines = text.split('\n');
  const end = one!.statements.at(-1)!.endLine;
  return [lines.slice(0, end), lines.slice(end)].map((txnLines) => txnLines.join('\n').trim());
}

/** Returns a note on an initial number that the text does not determine, if there is one. */
function describeAssumedRows(config: Config, fixedColumns: ReadonlySet<string>): readonly string[] {
  const state = createInitialState(config);
  const row = state.rows.find(({ table, versions }) => {
    const sets = config.script!.program.flat(2).flatMap((each) => {
      const query = getQuery(each);
      return query?.kind === 'change' && query.table === table ? Object.keys(query.sets) : [];
    });
    const numbers = sets.filter((column) => typeof versions[0]!.value![column] === 'number');
    return numbers.some((column) => !fixedColumns.has(`${table}.${column}`));
  });
  if (!row) return [];
  const { value } = row.versions[0]!;
  return [
    `What was there before. Here it is ${formatRowName(state, row)} with ${formatCells(state, row, value!)}; that can be changed below the picture.`,
  ];
}

const isLoneRead = ({ statements }: SqlTransaction): boolean => {
  const queries = statements.flatMap(({ parsed }) => (parsed.kind === 'query' ? parsed.query : []));
  return queries.length === 1 && queries[0]!.kind === 'select' && queries[0]!.lock === null;
};

/** Refuses a row that is read in one transaction and changed in the next: no lock or level helps. */
function assertNoReadBeforeBegin(transactions: readonly SqlTransaction[]): void {
  for (const [at, transaction] of transactions.entries()) {
    const [first] = transaction.statements;
    if (!isLoneRead(transaction) || first?.parsed.kind !== 'query') continue;
    const { table } = first.parsed.query;
    const next = transactions[at + 1]?.statements.some(
      ({ parsed }) =>
        parsed.kind === 'query' && parsed.query.kind !== 'select' && parsed.query.table === table,
    );
    if (!next) continue;
    throw new LineParseError(
      first.line,
      first.sql,
      'this is read before the transaction that writes begins, so nothing protects it. Begin the transaction above it.',
    );
  }
}

/** Parses the two concurrent transactions; a single one is paired with itself. */
function parsePair(inputs: readonly string[]): {
  readonly both: readonly SqlTransaction[];
  readonly unique: ParsedText['uniqueKeys'];
} {
  const texts = inputs.filter((text) => text.trim() !== '');
  const parsed = texts.map((text, txn) => {
    try {
      return parseTransactions(text);
    } catch (error) {
      if (!(error instanceof LineParseError) || texts.length === 1) throw error;
      throw new ParseError(`Console ${txn + 1}, ${error.location}: ${error.reason}`);
    }
  });
  const all = parsed.flatMap((each) => each.transactions);
  for (const { transactions } of parsed) assertNoReadBeforeBegin(transactions);
  // A lone select, such as a check afterwards, is not part of the race.
  const relevant = all.filter((each) => !isLoneRead(each));
  const transactions = relevant.length > 0 ? relevant : all;
  if (transactions.length === 0) {
    throw new ParseError(
      APPLICATION_CODE.test(texts.join(' '))
        ? 'This is a program, and SQL is read here. Its library can log what it sends.'
        : 'There is no SQL in this text.',
    );
  }
  if (transactions.length > 2) throw new ParseError(TOO_MANY_TRANSACTIONS_MESSAGE);
  const [one, other = one] = transactions;
  return { both: [one!, other!], unique: parsed.flatMap((each) => each.uniqueKeys) };
}

/** Levels that a system runs as another level, by system ID. */
const LEVEL_ALIASES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'postgresql-15': { 'read-uncommitted': 'read-committed' },
};

/**
 * Compiles two transactions, or one for both clients, and searches for initial rows that expose an
 * anomaly. Throws `ParseError` with the line on unsupported input.
 */
export function* compileSql(
  texts: readonly string[],
  system: string,
  level: string,
): SlicedTask<number, CompiledSql> {
  const { both, unique } = parsePair(texts);
  const tables = inferTables(both, unique);
  const assumptions = {
    notes: new Set<string>(),
    initialValues: new Map<string, Value>(),
    observedValues: new Map<string, Value>(),
  };
  const lines = both.map((each, txn) =>
    new ProgramBuilder(tables, assumptions, txn, texts.join('\n')).buildLines(each),
  );
  const orders = countInterleavings(lines.map(({ length }) => length));
  if (orders > MAX_INTERLEAVINGS) throw new ParseError(describeTooManyInterleavings(orders));
  const late = both.find((each) => each.lateLevelStatement)?.lateLevelStatement;
  if (late && /^(mysql|mariadb)/.test(system)) {
    const { title } = findSystem(system)!;
    throw new LineParseError(
      late.line,
      late.sql,
      `${title} takes this only before START TRANSACTION.`,
    );
  }
  const levels = both.map((each) => {
    const requested = each.level ?? level;
    return LEVEL_ALIASES[system]?.[requested] ?? requested;
  });
  const createConfig = (rows: readonly InitialRow[]): Config => ({
    start: {},
    txns: lines.map((txnLines) => txnLines.map(({ text }) => text)),
    system,
    level: levels[0]!,
    ...(levels[0] !== levels[1] && { levels }),
    script: {
      tables: tables.map(({ name, key }) => ({ name, key })),
      rows,
      program: lines.map((txnLines) => txnLines.map(({ statements }) => statements)),
    },
  });
  const { initialValues, observedValues } = assumptions;
  const input = { tables, lines, initialValues, observedValues };
  const strict = yield* findInitialRows(input, createConfig, isBoundaryCase);
  // Numbers inferred from written values may contradict an explicit guard, which takes precedence.
  const nonNumeric = [...initialValues].filter(([, value]) => typeof value !== 'number');
  const skipsRetry = strict.isViable || nonNumeric.length === initialValues.size;
  const relaxed = skipsRetry
    ? strict
    : yield* findInitialRows(
        { ...input, initialValues: new Map(nonNumeric) },
        createConfig,
        isBoundaryCase,
      );
  const { rows, isViable } = relaxed.isViable ? relaxed : strict;
  const config = createConfig(rows);
  const notes = [
    ...assumptions.notes,
    ...describeAssumedRows(config, new Set([...initialValues.keys(), ...observedValues.keys()])),
  ];
  return { tables, lines, config, isViable, notes };
}
