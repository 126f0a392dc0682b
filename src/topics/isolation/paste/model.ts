import type { SlicedTask } from '#core/slices.ts';
import { getCorrectedRows, getCorrection } from '#paste/corrections.ts';
import type { ListField, Model, ModelField, ValueField } from '#paste/model.ts';
import type { CleanText } from '#paste/text.ts';
import { formatExpression } from '../engine/format-sql.ts';
import { findSystem, SYSTEMS, type SystemInfo } from '../engine/systems/levels.ts';
import type { Value } from '../engine/values.ts';
import { FIELD_KEYS, parseCorrections, TIMES } from './parse-corrections.ts';
import { analyzeSql, type SqlAnalysis } from './sql/analyze.ts';
import { type CompiledSql, compileSql, readSql } from './sql/compile.ts';
import type { GivenRow, SqlCorrections } from './sql/corrections.ts';
import { describeBoundaries } from './sql/describe-model.ts';
import { detectSystem } from './sql/detect-system.ts';
import { getWorstRun, runVariants } from './sql/explore.ts';
import { formatReferences } from './sql/foreign-keys.ts';
import type { InferredTable } from './sql/tables.ts';

/** System assumed if the text does not reveal one. */
const DEFAULT_SYSTEM = 'postgresql-15';
const DEFAULT_LEVEL = 'default';
const BOTH_BOUNDARIES = 'try both';

/** Database and default level of a text, with their fields. */
export interface Database {
  readonly system: SystemInfo;
  readonly level: string;
  /** Whether the text or the reader names the system. */
  readonly isKnown: boolean;
  readonly fields: readonly ModelField[];
}

/** Leaves out the version, so that a stored correction survives an update. */
const getName = ({ title }: SystemInfo): string => title.split(' ')[0]!;
const formatValue = (value: Value): string => formatExpression({ kind: 'value', value });

export function chooseDatabase(text: CleanText, pasted: string): Database {
  const chosen = SYSTEMS.find((each) => getName(each) === getCorrection(text, FIELD_KEYS.database));
  const detected = detectSystem(pasted);
  const system = chosen ?? findSystem(detected ?? DEFAULT_SYSTEM)!;
  const levels = new Map(system.levels.map(({ id, title }) => [title.toLowerCase(), id]));
  const level = getCorrection(text, FIELD_KEYS.level) ?? DEFAULT_LEVEL;
  const [defaultName] = [...levels].find(([, id]) => id === system.defaultLevel)!;
  return {
    system,
    level: levels.get(level) ?? system.defaultLevel,
    isKnown: Boolean(chosen ?? detected),
    fields: [
      {
        key: FIELD_KEYS.database,
        label: 'Database',
        type: 'choice',
        options: SYSTEMS.map(getName),
        value: getName(system),
        isGuess: true,
      },
      {
        key: FIELD_KEYS.level,
        label: 'Isolation level',
        type: 'choice',
        options: [DEFAULT_LEVEL, ...levels.keys()],
        value: level,
        note: `Unless the text sets one. The default is ${defaultName}.`,
      },
    ],
  };
}

export const createModel = (fields: readonly ModelField[]): Model => ({
  title: 'Schema, rows, parameters and boundaries',
  fields,
});

/** Creates a field that is empty while its value is guessed, so that all variants are tried. */
function createOpenField(
  text: CleanText,
  key: string,
  label: string,
  guess: string,
  note: string,
): ValueField {
  const value = getCorrection(text, key) ?? '';
  return { key, label, type: 'text', placeholder: guess, value, isGuess: true, note };
}

/** Offers both answers to whether a guessed constraint exists. */
const suggestWithNone = (guess: string): Pick<ValueField, 'suggestions'> =>
  guess ? { suggestions: { '': [guess, 'none'] } } : {};

function createKeyField(text: CleanText, table: InferredTable, base: InferredTable): ValueField {
  const key = FIELD_KEYS.key(table.name);
  const label = `Unique key of ${table.name}`;
  const columns = table.key.join(', ') || 'none';
  if (base.isKeyDeclared)
    return {
      key,
      label,
      type: 'text',
      value: getCorrection(text, key) ?? columns,
      note: 'From the text.',
    };
  const tried = base.isKeyDoubtful
    ? `tried with and without ${base.key.join(', ')}`
    : base.key.join(', ') || 'none';
  return {
    ...createOpenField(text, key, label, columns, `Columns, or “none”. If empty: ${tried}.`),
    ...suggestWithNone(base.key.join(', ')),
  };
}

function createReferencesField(
  text: CleanText,
  table: InferredTable,
  base: InferredTable,
): ValueField {
  const guessed = formatReferences(base.guessedReferences!);
  const tried = guessed
    ? `tried with and without ${guessed}`
    : formatReferences(base.references!) || 'none';
  const field = createOpenField(
    text,
    FIELD_KEYS.references(table.name),
    `Foreign keys of ${table.name}`,
    formatReferences(table.references!) || 'none',
    `“column -> table”, or “none”. If empty: ${tried}.`,
  );
  return { ...field, ...suggestWithNone(guessed) };
}

const listRows = ({ config }: CompiledSql, table: string): readonly GivenRow[] =>
  config.script!.rows.filter((row) => row.table === table);

const toCells = ({ value }: GivenRow, columns: readonly string[]): Record<string, string> =>
  Object.fromEntries(columns.map((column) => [column, formatValue(value[column] ?? null)]));

function createRowsField(
  text: CleanText,
  { name, columns }: InferredTable,
  compiled: CompiledSql,
): ListField {
  const key = FIELD_KEYS.rows(name);
  const rows = listRows(compiled, name);
  const value =
    getCorrectedRows(text, key) ??
    rows.map((row) => ({
      ...toCells(row, columns),
      ...(row.times > 1 && { [TIMES]: String(row.times) }),
      guessed: columns.join(' '),
    }));
  return {
    key,
    label: `Rows of ${name} at the start`,
    type: 'list',
    rowName: 'row',
    columns: [...columns, ...(value.some((row) => TIMES in row) ? [TIMES] : [])].map((column) => ({
      key: column,
      label: column,
      type: 'text',
    })),
    value,
    newRow: toCells(rows[0] ?? { value: {}, times: 1 }, columns),
  };
}

function listParameterFields(
  text: CleanText,
  { parameters }: CompiledSql,
  base: CompiledSql,
): readonly ValueField[] {
  const { chosen, amount } = parameters;
  const labels = new Set(chosen.flatMap((values) => [...values.keys()]));
  const describeDefault = (label: string): string => {
    if (base.parameters.searched.includes(label)) return 'equal and different values are tried';
    const lock = base.parameters.parentLocks.find(({ parent }) => parent.label === label);
    if (lock) return `the same as ${lock.child.label}`;
    const [one, other = one] = base.parameters.chosen.flatMap((values) => values.get(label) ?? []);
    return one === other ? 'equal in both' : 'different in each';
  };
  const fields = [...labels].map((label) =>
    createOpenField(
      text,
      FIELD_KEYS.parameter(label),
      `Parameter ${label}`,
      chosen.map((values) => formatValue(values.get(label) ?? null)).join(', '),
      `In the first and second transaction. If empty: ${describeDefault(label)}.`,
    ),
  );
  if (amount === null) return fields;
  return [
    ...fields,
    createOpenField(
      text,
      FIELD_KEYS.amount,
      'Amount',
      String(amount),
      'What the program adds or subtracts.',
    ),
  ];
}

function createBoundariesField(text: CleanText, { transactions }: CompiledSql): ValueField {
  const field = { key: FIELD_KEYS.boundaries, label: 'Transaction boundaries' };
  const description = [...new Set(transactions.map(describeBoundaries))].join('; ');
  if (!transactions.some(({ statements }) => statements[0]!.isAutocommit))
    return {
      ...field,
      type: 'fixed',
      value: description,
      note: 'To change them, move BEGIN and COMMIT in the text.',
    };
  return {
    ...field,
    type: 'choice',
    options: [BOTH_BOUNDARIES, 'one transaction', 'autocommit'],
    value: getCorrection(text, field.key) ?? BOTH_BOUNDARIES,
    isGuess: true,
    note: 'For the statements outside BEGIN and COMMIT.',
  };
}

/** Drops rows that were passed back unchanged, so that each variant still gets rows of its own. */
function* dropUnchangedRows(
  pasted: string,
  { system, level }: Database,
  corrections: SqlCorrections,
): SlicedTask<number, SqlCorrections> {
  const { rows, ...rest } = corrections;
  if (!rows?.size) return corrections;
  const { compiled } = getWorstRun(yield* runVariants(readSql([pasted], system.id, level, rest)));
  const isUnchanged = compiled.tables.every(({ name, columns }) => {
    const format = (list: readonly GivenRow[]) =>
      JSON.stringify(list.map((row) => [toCells(row, columns), row.times]));
    return !rows.has(name) || format(rows.get(name)!) === format(listRows(compiled, name));
  });
  return isUnchanged ? rest : corrections;
}

/** Analyses a text with the reader's corrections, and returns the model of the reported run. */
export function* analyzeWithModel(
  text: CleanText,
  pasted: string,
  database: Database,
): SlicedTask<number, { readonly analysis: SqlAnalysis; readonly model: Model }> {
  const { system, level } = database;
  const base = yield* compileSql([pasted], system.id, level);
  const { corrections, errors } = parseCorrections(text, base);
  const analysis = yield* analyzeSql(
    [pasted],
    system.id,
    level,
    yield* dropUnchangedRows(pasted, database, corrections),
  );
  const { compiled } = analysis;
  const fields = [
    ...database.fields,
    createBoundariesField(text, base),
    ...listParameterFields(text, compiled, base),
    ...compiled.tables.flatMap((table, at) => {
      const inferred = base.tables[at]!;
      const canRefer = table.references && compiled.tables.length > 1;
      return [
        createKeyField(text, table, inferred),
        ...(canRefer ? [createReferencesField(text, table, inferred)] : []),
        createRowsField(text, inferred, compiled),
      ];
    }),
  ];
  const withError = (field: ModelField): ModelField => {
    const error = errors.get(field.key);
    return error ? { ...field, error } : field;
  };
  return { analysis, model: { ...createModel(fields.map(withError)), needsConfirmation: true } };
}
