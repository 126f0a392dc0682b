import { formatInteger, formatList } from '#core/format.ts';
import { formatExpression } from '../../engine/format-sql.ts';
import type { InitialRow } from '../../engine/statements.ts';
import { findSystem } from '../../engine/systems/levels.ts';
import type { Value } from '../../engine/values.ts';
import { isSplitByAutocommit } from './autocommit.ts';
import type { ParentLock } from './column-values.ts';
import type { CompiledSql, SqlInput } from './compile.ts';
import type { VariantRun } from './explore.ts';
import type { InferredTable } from './tables.ts';
import type { SqlTransaction } from './transactions.ts';

const formatValues = (values: Iterable<readonly [string, Value]>): string =>
  Array.from(
    values,
    ([name, value]) => `${name} = ${formatExpression({ kind: 'value', value })}`,
  ).join(', ');

function describeTable({
  name,
  columns,
  key,
  isKeyDeclared,
  references = [],
}: InferredTable): string {
  const uniqueness =
    key.length > 0
      ? `is unique on ${key.join(', ')} (${isKeyDeclared ? 'declared' : 'guessed'})`
      : 'has no unique key on these columns';
  const foreignKeys = references.map(({ column, parent }) => `, and ${column} refers to ${parent}`);
  return `${name}(${columns.join(', ')}) ${uniqueness}${foreignKeys.join('')}`;
}

function describeRows({ name }: InferredTable, rows: readonly InitialRow[]): string {
  const formatted = rows
    .filter(({ table }) => table === name)
    .map(
      ({ value, times }) =>
        `${times > 1 ? `${formatInteger(times)} × ` : ''}(${formatValues(Object.entries(value))})`,
    );
  return `${name} ${formatted.length > 0 ? `has ${formatList(formatted)}` : 'has no matching row'}`;
}

function describeParameters({
  parameters: { chosen },
  transactions,
}: CompiledSql): readonly string[] {
  if (chosen.some(({ size }) => size > 0)) {
    const [one, other] = chosen.map((values) => formatValues(values) || 'none');
    return [
      one === other
        ? `Parameters: ${one} in both transactions.`
        : `Parameters: ${one} in the first transaction; ${other} in the second.`,
    ];
  }
  return transactions[0] === transactions[1]
    ? [
        'Parameters: both transactions use the values in the text. To try others, paste a second transaction.',
      ]
    : [];
}

const describeParentLock = ({ parent, child }: ParentLock): string =>
  `The parameter for ${parent.table}.${parent.column} has the same value as that for ${child.table}.${child.column}.`;

export function describeBoundaries({ begin, statements }: SqlTransaction): string {
  const [from, to] = [statements[0]!.line, statements.at(-1)!.endLine];
  if (begin && statements[0]!.isAutocommit)
    return `line ${from} reads before the BEGIN in line ${begin.line}, and the transaction uses its result`;
  const lines = (start: number) => (start === to ? `line ${to} is` : `lines ${start} to ${to} are`);
  if (begin) return `${lines(begin.line)} one transaction`;
  if (!statements[0]!.isAutocommit)
    return `${lines(from)} one transaction, although there is no BEGIN`;
  return statements.length > 1
    ? `there is no BEGIN, so ${lines(from)} either one transaction or run in autocommit mode`
    : 'the statement is a transaction of its own';
}

/** States the inferred schema, rows, parameters, boundaries and client logic. */
export function listAssumptions(
  compiled: CompiledSql,
  { secondRequest }: SqlInput,
): readonly string[] {
  const { tables, config, transactions, notes } = compiled;
  return [
    `Schema: ${tables.map(describeTable).join('; ')}. Other constraints and indexes, their locks, and triggers are not simulated.`,
    `Rows at the start: ${tables.map((table) => describeRows(table, config.script!.rows)).join('; ')}.`,
    ...describeParameters(compiled),
    ...new Set(compiled.parameters.parentLocks.map(describeParentLock)),
    `Boundaries: ${[...new Set(transactions.map(describeBoundaries))].join('; ')}.`,
    ...(secondRequest.length > 0
      ? ['Each statement occurs twice, so the text is the log of two requests.']
      : []),
    ...notes,
  ];
}

/** Lists the variants that were run to the end. */
export function listChecks(runs: readonly VariantRun[]): readonly string[] {
  const viable = runs.filter(({ finding }) => finding !== 'unviable');
  const [first] = viable;
  if (!first) return [];
  const { system, level, levels = [level] } = first.compiled.config;
  const { title, levels: all } = findSystem(system)!;
  const names = levels.map((id) => all.find((each) => each.id === id)?.title.toLowerCase() ?? id);
  const variants = viable.map(({ compiled }) => compiled.variant);
  const others = [
    ...(variants.some(({ differing }) => differing.length > 0) ? ['different'] : []),
    ...(variants.some(({ isSwapped }) => isSwapped) ? ['swapped'] : []),
  ];
  const checks = [
    `all ${formatInteger(first.tally.orders)} interleavings in a model of ${title} at ${formatList(names)}`,
    ...(others.length > 0 ? [`${formatList(['equal', ...others])} parameters`] : []),
    ...(variants.some(({ assumesKeys }) => !assumesKeys)
      ? ['the schema without undeclared keys']
      : []),
    ...(variants.some(({ assumesForeignKeys }) => assumesForeignKeys)
      ? ['the schema with likely foreign keys']
      : []),
    ...(variants.some(({ startsEmpty }) => startsEmpty) ? ['a start without the row'] : []),
  ];
  const hasAutocommit = viable.some(
    ({ compiled, anomalyCount }) => anomalyCount === 0 && isSplitByAutocommit(compiled),
  );
  return hasAutocommit ? [...checks, 'the statements outside BEGIN in autocommit mode'] : checks;
}
