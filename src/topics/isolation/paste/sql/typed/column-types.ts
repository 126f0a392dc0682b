import type { Expression } from '../../../engine/expressions.ts';
import type { Query, Script } from '../../../engine/statements.ts';
import { ALL, type Difference, POSTGRESQL } from './dialect-rules.ts';
import { findPresetColumns } from './tables.ts';

/*
 * The engine converts between types freely, whereas each database has its own rules. A preset's column
 * has the type of its initial values, and a variable that of its column. Sample rows have no types.
 */

/** Result of `typeof` for a value; `null` for NULL and for an unknown type. */
type Type = string | null;

const TEXT_MIX: Difference = { name: 'mixing text with other types', unsimulatedOn: ALL };
const BOOLEAN_MIX: Difference = { name: 'mixing booleans and numbers', rejectedBy: [POSTGRESQL] };

const getType = (value: unknown): Type =>
  value === null || value === undefined ? null : typeof value;

/** Checks the queries of one transaction in order. */
export class TypeChecker {
  readonly #rows: Script['rows'];
  readonly #variables = new Map<string, Type>();
  #table = '';
  #found: Difference[] = [];

  constructor(script: Script) {
    this.#rows = script.rows.filter(({ table }) => findPresetColumns(table, script));
  }

  listDifferences(query: Query): readonly Difference[] {
    if (query.kind === 'lock') return [];
    [this.#table, this.#found] = [query.table, []];
    if (query.where) this.#unify([query.where], 'boolean');
    if (query.kind === 'select') {
      const columns = query.keeps.kind === 'columns' ? query.keeps.columns : null;
      for (const { name, by } of columns ?? []) this.#variables.set(name, this.#infer(by));
      return this.#found;
    }
    const writes = query.kind === 'change' ? [query.sets] : [query.cells, query.ifThere];
    for (const cells of writes.filter((each) => typeof each === 'object'))
      for (const [name, to] of Object.entries(cells)) this.#unify([{ kind: 'name', name }, to]);
    return this.#found;
  }

  /** Returns the common type of expressions, and records a difference if they have none. */
  #unify(expressions: readonly Expression[], expected: Type = null): Type {
    const types = new Set([expected, ...expressions.map((each) => this.#infer(each))]);
    types.delete(null);
    // In a comparison, the engine would take every number but 0 for equal to true.
    const booleanMix = expected ? BOOLEAN_MIX : { ...BOOLEAN_MIX, unsimulatedOn: ALL };
    if (types.size > 1) this.#found.push(types.has('string') ? TEXT_MIX : booleanMix);
    return [...types][0] ?? null;
  }

  #infer(expression: Expression): Type {
    switch (expression.kind) {
      case 'value':
        return getType(expression.value);
      case 'name': {
        const rows = this.#rows.filter(({ table }) => table === this.#table);
        return rows.map(({ value }) => getType(value[expression.name])).find(Boolean) ?? null;
      }
      case 'given':
        return (expression.by.kind === 'name' && this.#variables.get(expression.by.name)) || null;
      case 'case': {
        const { branches, otherwise } = expression;
        for (const { when } of branches) this.#unify([when], 'boolean');
        return this.#unify([...branches.map(({ by }) => by), otherwise]);
      }
      case 'total': {
        const { name, of } = expression;
        const type = this.#unify(
          of ? [of] : [],
          name === 'sum' || name === 'avg' ? 'number' : null,
        );
        if (name === 'count') return 'number';
        if (type === 'boolean')
          this.#found.push({ name: `${name} of booleans`, rejectedBy: [POSTGRESQL] });
        return type;
      }
      case 'pair':
        return this.#apply(expression.sign, [expression.left, expression.right]);
      case 'call':
        return this.#apply(expression.name, expression.of);
    }
  }

  /** Returns the result type of an operator or function. */
  #apply(name: string, operands: readonly Expression[]): Type {
    if (/^(?:and|or|not)$/.test(name)) return this.#unify(operands, 'boolean');
    if (/^(?:lower|upper)$/.test(name)) return this.#unify(operands, 'string');
    if (/^(?:coalesce|greatest|least)$/.test(name)) return this.#unify(operands);
    if (!/^(?:[<=>]+|in|is null|like)$/.test(name)) return this.#unify(operands, 'number');
    this.#unify(operands, name === 'like' ? 'string' : null);
    return 'boolean';
  }
}
