import type { Expression } from '../../engine/expressions.ts';
import { isVersionColumn } from '../../engine/format-row.ts';
import type {
  Insert,
  Key,
  Query,
  Select,
  Statement,
  UpdateOrDelete,
} from '../../engine/statements.ts';
import type { Value } from '../../engine/values.ts';
import { listConjuncts, listEqualities, rewriteExpression } from '../../engine/walk.ts';
import { normalizeBounds } from './bounds.ts';
import { parseOutputRow } from './console-output.ts';
import { inferGuard } from './infer-guard.ts';
import { withLineContext } from './line-parse-error.ts';
import { isMoneyColumn } from './money.ts';
import { parseGuard } from './parse-guard.ts';
import type { InferredTable } from './tables.ts';
import type { ParsedStatement, SqlTransaction } from './transactions.ts';
import { PARAMETER_PREFIX } from './translate.ts';
import { VariableTracker } from './variables.ts';

/** Statements that a client sends in one step, with their source. */
export interface ProgramLine {
  readonly text: string;
  /** 1-based line number in the pasted text; `null` for a generated line. */
  readonly line: number | null;
  /** Number of the last source line. */
  readonly endLine?: number;
  /** Original text, with placeholders instead of values. */
  readonly parameterizedSql?: string;
  readonly statements: readonly Statement[];
}

/** Assumptions collected while both transactions are compiled. */
export interface Assumptions {
  /** Sentences that state the assumptions to the user. */
  readonly notes: Set<string>;
  /**
   * Required initial values, by `table.column`. Keys that start with `$` track parameters instead.
   */
  readonly initialValues: Map<string, Value>;
  /** Values found in console output, by `table.column`. */
  readonly observedValues: Map<string, Value>;
}

const value = (operand: Value): Expression => ({ kind: 'value', value: operand });
const clientValue = (by: Expression): Expression => ({ kind: 'given', by });
const variable = (name: string): Expression => ({ kind: 'name', name });

/** Columns for write times, whose new value does not depend on the old. */
const TIMESTAMP_COLUMN = /(_at|_on|_time|_date|timestamp|modified|updated|created|touched)$/i;
/** Columns that identify an owner, whose new value is not computed from the old. */
const OWNER_COLUMN =
  /(_id|_by|owner|user|person|holder|worker|guest|driver|assignee|player|member|customer|van)$/i;
/** Columns that are usually decremented. */
const DECREASING_COLUMN =
  /stock|qty|quantity|free|left|avail|on_?hand|balance|credit|remain|seats|amount|coins|cents|gold|gems|money|sum\b|notes|^n$/i;
/** Increment assumed if the text does not give one. */
const DEFAULT_AMOUNT = 10;
/** Libraries that check the affected row count themselves. */
const OPTIMISTIC_ORM = /hibernate|executed dbcommand|doctrine|jpa\b/i;

const isParameter = (operand: Expression): boolean =>
  operand.kind === 'given' &&
  operand.by.kind === 'name' &&
  operand.by.name.startsWith(PARAMETER_PREFIX);
const isNumber = (operand: Expression): boolean =>
  operand.kind === 'value' && typeof operand.value === 'number';

/**
 * Compiles one transaction, inferring the client's guards and computations between its statements.
 */
export class ProgramBuilder {
  readonly #tables: readonly InferredTable[];
  readonly #assumptions: Assumptions;
  readonly #txn: number;
  readonly #isOptimisticOrm: boolean;
  #variables = new VariableTracker();
  #condition: Expression | null = null;
  /** Parameters that the program computes with: each has one value in a transaction. */
  readonly #amounts = new Set<string>();

  constructor(
    tables: readonly InferredTable[],
    assumptions: Assumptions,
    txn: number,
    pasted: string,
  ) {
    this.#tables = tables;
    this.#assumptions = assumptions;
    this.#txn = txn;
    this.#isOptimisticOrm = OPTIMISTIC_ORM.test(pasted);
  }

  buildLines({ statements }: SqlTransaction): readonly ProgramLine[] {
    const lines = statements.flatMap((each) =>
      withLineContext(each.line, each.sql, () => this.#compileStatement(each)),
    );
    const last = lines.at(-1)?.statements.at(-1)?.kind;
    if (last === 'commit' || last === 'rollback') return lines;
    return [...lines, { text: 'COMMIT', line: null, statements: [{ kind: 'commit' }] }];
  }

  #compileStatement(statement: ParsedStatement): readonly ProgramLine[] {
    const { parsed, sql: text, line, endLine, parameterizedSql } = statement;
    if (parsed.kind === 'commit') return [{ text, line, statements: [{ kind: 'commit' }] }];
    if (parsed.kind === 'rollback') return this.#compileRollback(statement);
    if (parsed.kind === 'lock') return [{ text, line, statements: [parsed] }];
    for (const { select } of parsed.subqueries) this.#resolveSubquery(select);
    const query = this.#resolveQuery(parsed.query);
    const condition = this.#resolveGuard(statement, query);
    const inner = parsed.subqueries.map(
      ({ select }): Statement => ({ ...this.#withKeys(select, this.#resolveWhere(select)) }),
    );
    const unguarded: readonly Statement[] = [
      ...inner,
      inner.length > 0 ? { ...query, isJoined: true } : query,
    ];
    const statements = unguarded.map((does): Statement => {
      if (!condition) return does;
      const { isJoined, ...rest } = does;
      const guard = { kind: 'guard', holds: condition, does: rest as Statement } as const;
      return isJoined ? { ...guard, isJoined } : guard;
    });
    if (query.kind === 'select') {
      this.#recordOutput(statement, query);
      this.#variables.addRead(parsed.query as Select);
      this.#condition = null;
    } else this.#variables.isAfterWrite = true;
    const lines = [{ text, line, endLine, parameterizedSql, statements }];
    return this.#needsAffectedRowsCheck(query)
      ? [...lines, this.#createAffectedRowsCheck()]
      : lines;
  }

  #recordOutput(statement: ParsedStatement, { table, keeps }: Select): void {
    const row = parseOutputRow(statement);
    const columns = keeps.kind === 'columns' ? keeps.columns : null;
    for (const [at, { by }] of (columns ?? []).entries()) {
      if (by.kind === 'name' && row?.length === columns?.length)
        this.#assumptions.observedValues.set(`${table}.${by.name}`, row![at]!);
    }
  }

  /** An unconditional ROLLBACK is taken to follow an error, and is compiled as a commit. */
  #compileRollback({ condition, sql: text, line }: ParsedStatement): readonly ProgramLine[] {
    const holds = condition === null ? null : this.#parseGuard(condition, null);
    if (!holds) {
      this.#assumptions.notes.add(
        'Why it ends in a ROLLBACK. Here it is a COMMIT, as if an error had come before it.',
      );
    }
    const last: Statement = holds
      ? { kind: 'guard', holds, does: { kind: 'rollback' } }
      : { kind: 'commit' };
    return [{ text: holds ? `${text} -- if ${condition}` : text, line, statements: [last] }];
  }

  #createAffectedRowsCheck(): ProgramLine {
    this.#assumptions.notes.add(
      'Whether your library looks at how many rows were changed. Here it does, and takes everything back where it is none.',
    );
    const holds: Expression = {
      kind: 'pair',
      sign: '=',
      left: variable('changed'),
      right: value(0),
    };
    return {
      text: 'ROLLBACK -- if no row was changed',
      line: null,
      statements: [{ kind: 'guard', holds, does: { kind: 'rollback' } }],
    };
  }

  #needsAffectedRowsCheck(query: Query): boolean {
    if (!this.#isOptimisticOrm || query.kind !== 'change') return false;
    return listConjuncts(query.where).some(
      (each) =>
        each.kind === 'pair' && each.left.kind === 'name' && isVersionColumn(each.left.name),
    );
  }

  #parseGuard(source: string, query: Query | null): Expression | null {
    return parseGuard({ source, variables: this.#variables, tables: this.#tables, query });
  }

  #resolveGuard({ condition, line }: ParsedStatement, query: Query): Expression | null {
    if (condition !== null) {
      this.#condition = this.#parseGuard(condition, query);
      return this.#condition;
    }
    if (query.kind === 'select') return null;
    if (this.#condition) return this.#condition;
    const inferred = inferGuard(query, this.#variables);
    if (!inferred) return null;
    this.#assumptions.notes.add(
      `Whether line ${line} is always sent. Here it is only if ${inferred.description}; if that is wrong, write “-- always” above it.`,
    );
    this.#condition = inferred.condition;
    return inferred.condition;
  }

  #resolveQuery(query: Query): Query {
    if (query.kind === 'select') return this.#withKeys(query, this.#resolveWhere(query));
    if (query.kind === 'insert') return this.#resolveInsert(query);
    if (query.kind === 'lock') return query;
    const sets = Object.fromEntries(
      Object.entries(query.sets).map(([column, to]) => [
        column,
        this.#resolveAssignment(query, column, to),
      ]),
    );
    return this.#withKeys({ ...query, sets }, this.#resolveWhere(query));
  }

  /** Adds the primary keys that the predicate names, so that no other row is scanned. */
  #withKeys<Rows extends Select | UpdateOrDelete>(query: Rows, where: Expression | null): Rows {
    const table = this.#tables.find(({ name }) => name === query.table)!;
    const equal = listEqualities(where);
    const columns = table.key.map((column) => equal.find((each) => each.column === column)?.values);
    if (columns.length === 0 || columns.includes(undefined)) return { ...query, where };
    const keys = columns.reduce<readonly Key[]>(
      (all, values) => all.flatMap((key) => values!.map((each) => [...key, each])),
      [[]],
    );
    return { ...query, keys, where };
  }

  /** Picks a value for an unbound parameter: equal in both transactions unless its names differ. */
  #chooseParameterValue(column: string, name: string, sign = '='): Expression {
    // The inserted value 2 lies within the searched range from 1 to 3.
    const range = `${PARAMETER_PREFIX} range ${column}`;
    if (/[<>]/.test(sign) && sign !== '<>') {
      this.#assumptions.initialValues.set(range, true);
      return value(sign.startsWith('<') ? 3 : 1);
    }
    if (this.#assumptions.initialValues.has(range)) return value(2);
    const label = /^[a-z]/i.test(name.slice(PARAMETER_PREFIX.length)) ? name : column;
    const store = this.#assumptions.initialValues;
    const key = `${PARAMETER_PREFIX} ${column}`;
    const names = String(store.get(key) ?? '')
      .split(' ')
      .filter(Boolean);
    if (!names.includes(label)) names.push(label);
    store.set(key, names.join(' '));
    return value(names.indexOf(label) + 1);
  }

  /** Resolves a predicate's operands to constants or to variables read earlier. */
  #resolveWhere({ table, where }: Select | UpdateOrDelete): Expression | null {
    if (!where) return null;
    const key = this.#tables.find(({ name }) => name === table)!.key;
    return rewriteExpression(normalizeBounds(where), (part) => {
      if (part.kind !== 'pair' || part.left.kind !== 'name') return undefined;
      const { left, right } = part;
      if (!isParameter(right) && !isNumber(right)) return undefined;
      const binding = this.#variables.findBinding(table, left.name);
      const isFixed = binding?.read.fixedColumns.includes(left.name) ?? true;
      const isRead = binding && !binding.read.isAggregate && part.sign === '=' && !isFixed;
      if (isRead) {
        if (right.kind === 'value') {
          const { initialValues, observedValues } = this.#assumptions;
          const store = key.includes(left.name) ? observedValues : initialValues;
          store.set(`${table}.${left.name}`, right.value);
        }
        return { ...part, right: clientValue(variable(binding.name)) };
      }
      if (!isParameter(right)) return undefined;
      if (this.#amounts.has(getParameterName(right)))
        return { ...part, right: value(DEFAULT_AMOUNT) };
      return {
        ...part,
        right: this.#chooseParameterValue(left.name, getParameterName(right), part.sign),
      };
    });
  }

  #resolveSubquery(select: Select): Select {
    return { ...select, where: this.#resolveWhere(select) };
  }

  #resolveAssignment({ table }: UpdateOrDelete, column: string, to: Expression): Expression {
    const binding = this.#variables.findBinding(table, column);
    if (isNumber(to) || isParameter(to)) {
      const isDerived =
        binding &&
        !binding.read.isAggregate &&
        !TIMESTAMP_COLUMN.test(column) &&
        !OWNER_COLUMN.test(column);
      if (isDerived) return this.#inferComputation(table, column, binding.name, to);
      return isParameter(to) ? value(`${column} of ${this.#txn + 1}`) : to;
    }
    // In `:balance - 100` the program computes with what it has read.
    return rewriteExpression(to, (part) => {
      if (!isParameter(part)) return undefined;
      const name = getParameterName(part).slice(PARAMETER_PREFIX.length);
      this.#amounts.add(getParameterName(part));
      const read =
        this.#variables.findBinding(table, name) ?? (/^[a-z]/i.test(name) ? binding : null);
      return read ? clientValue(variable(read.name)) : value(DEFAULT_AMOUNT);
    });
  }

  /** Expresses a written literal or parameter as the value read plus or minus an amount. */
  #inferComputation(table: string, column: string, name: string, to: Expression): Expression {
    const { initialValues, notes } = this.#assumptions;
    const qualifiedColumn = `${table}.${column}`;
    const isCounter = isVersionColumn(column);
    const decreases = DECREASING_COLUMN.test(column) && !isCounter;
    let by = decreases ? -1 : 1;
    if (to.kind === 'value') {
      const observed = this.#assumptions.observedValues.get(qualifiedColumn);
      const inferred = typeof observed === 'number' && observed !== to.value ? observed : null;
      const fallback =
        decreases && isMoneyColumn(column) && to.value
          ? 2 * Number(to.value)
          : Number(to.value) - by;
      const before = initialValues.get(qualifiedColumn) ?? inferred ?? fallback;
      initialValues.set(qualifiedColumn, before);
      by = Number(to.value) - Number(before);
      notes.add(
        `How the program gets the new ${column}, ${to.value}. Here it computes it from what it read.`,
      );
    } else if (!isCounter) {
      by *= DEFAULT_AMOUNT;
      notes.add(
        `What the program writes into ${column}. Here it is what it read, ${by < 0 ? 'less' : 'plus'} ${DEFAULT_AMOUNT}.`,
      );
    }
    return clientValue({
      kind: 'pair',
      sign: by < 0 ? '-' : '+',
      left: variable(name),
      right: value(Math.abs(by)),
    });
  }

  #resolveInsert(query: Insert): Insert {
    const { table } = query;
    const cells = Object.entries(query.cells).map(([column, to]) => {
      const binding = this.#variables.findBinding(table, column);
      const isDerived = binding && (binding.read.isAggregate || binding.read.select.limit === 1);
      if (
        isDerived &&
        !binding.read.fixedColumns.includes(column) &&
        (isNumber(to) || isParameter(to))
      ) {
        return [column, this.#inferSuccessor(query, column, binding.name, to)] as const;
      }
      return [
        column,
        isParameter(to) ? this.#chooseParameterValue(column, getParameterName(to)) : to,
      ] as const;
    });
    return { ...query, cells: Object.fromEntries(cells) };
  }

  /**
   * Expresses an inserted number as the latest one read plus the amount in the same insert, or plus
   * 1.
   */
  #inferSuccessor(
    { table, cells }: Insert,
    column: string,
    name: string,
    to: Expression,
  ): Expression {
    const amount = Object.entries(cells).find(
      ([other, by]) => /amount|delta|change|value|points/i.test(other) && isNumber(by),
    )?.[1];
    const by = amount?.kind === 'value' ? Number(amount.value) : 1;
    if (to.kind === 'value') {
      this.#assumptions.initialValues.set(`${table}.${column}`, Number(to.value) - by);
      this.#assumptions.notes.add(
        `How the program gets the ${column} ${to.value}. Here it computes it from what it read.`,
      );
    }
    return clientValue({ kind: 'pair', sign: '+', left: variable(name), right: value(by) });
  }
}

const getParameterName = (parameter: Expression): string =>
  parameter.kind === 'given' && parameter.by.kind === 'name' ? parameter.by.name : '';
