import { toCanonicalText } from '../../engine/canonical-text.ts';
import type { Query } from '../../engine/statements.ts';
import type { Value } from '../../engine/values.ts';
import type { ColumnLiterals, ParentLock } from './column-values.ts';
import type { SqlCorrections } from './corrections.ts';
import type { SqlTransaction } from './transactions.ts';
import type { Variant } from './variants.ts';

/** Summary of the values that the text leaves open. */
export interface ParameterSummary {
  /** Names of the values that select rows, which are tried both equal and different. */
  readonly searched: readonly string[];
  /** Whether a column is compared with several parameters. */
  readonly canSwap: boolean;
  /** Values to try for each parameter whose column also has literals, the default first. */
  readonly alternatives: ReadonlyMap<string, readonly Value[]>;
  /** Value of the parameters that are added or subtracted; `null` if there are none. */
  readonly amount: number | null;
  /** Parameters with different labels that are taken to have one value. */
  readonly parentLocks: readonly ParentLock[];
  /** Values of the other parameters in each transaction. */
  readonly chosen: readonly ReadonlyMap<string, Value>[];
}

/** Place of a value in a statement. */
export interface ValueSite {
  readonly txn: number;
  readonly table: string;
  readonly column: string;
}

/** Increment assumed if the text does not give one. */
const DEFAULT_AMOUNT = 10;

const getOther = (value: Value, distance: number): Value =>
  typeof value === 'number' ? value + distance : `other than ${value}`;

/** Returns the positive integer at a position among those that are not literals. */
const getUnusedValue = (literals: readonly Value[], position: number): number =>
  Array.from({ length: literals.length + position }, (_, i) => i + 1).filter(
    (number) => !literals.some((literal) => Number(literal) === number),
  )[position - 1]!;

/** Start of the label of an inserted key. */
export const NEW_KEY = 'new ';
/** Distance between the keys of two requests, so that each can insert consecutive ones. */
const KEY_DISTANCE = 1000;

/** Returns another key of the same type. A UUID stays a UUID. */
function getOtherKey(key: Value): Value {
  if (typeof key === 'number') return key + KEY_DISTANCE;
  if (typeof key !== 'string') return key === null ? null : !key;
  return /\d/.test(key) ? key.replace(/\d/, (digit) => (digit === '1' ? '2' : '1')) : `${key}2`;
}

/** Chooses the values of both transactions' unbound parameters, as a variant prescribes. */
export class ValueChooser {
  readonly #variant: Variant;
  readonly #ignoresCase: boolean;
  /** Parameter labels by `table.column`; a label's position determines its value. */
  readonly #labels = new Map<string, string[]>();
  readonly #rangeColumns = new Set<string>();
  readonly #spellings = new Map<string, Value>();
  readonly #chosen = [new Map<string, Value>(), new Map<string, Value>()];

  readonly #searched = new Set<string>();
  readonly #corrections: SqlCorrections;
  readonly #literals: ColumnLiterals;
  readonly #alternatives = new Map<string, readonly Value[]>();
  /** By transaction. */
  readonly #parentLocks: readonly (readonly ParentLock[])[];
  readonly #usedLocks = new Set<ParentLock>();
  #amount: number | null = null;

  constructor(
    variant: Variant,
    ignoresCase: boolean,
    corrections: SqlCorrections,
    literals: ColumnLiterals,
    parentLocks: readonly (readonly ParentLock[])[],
  ) {
    // The reader can give the two parameters values of their own.
    const isGiven = (label: string) => corrections.parameters?.has(label);
    this.#parentLocks = parentLocks.map((locks) =>
      locks.filter(({ parent, child }) => !isGiven(parent.label) || !isGiven(child.label)),
    );
    this.#literals = literals;
    this.#corrections = corrections;
    this.#variant = variant;
    this.#ignoresCase = ignoresCase;
  }

  get summary(): ParameterSummary {
    return {
      searched: [...this.#searched].filter((label) => this.#getGiven(label, 1) === undefined),
      alternatives: this.#alternatives,
      amount: this.#amount,
      parentLocks: [...this.#usedLocks],
      canSwap: [...this.#labels.values()].some(
        (labels) =>
          labels.length > 1 && labels.some((label) => this.#getGiven(label, 1) === undefined),
      ),
      chosen: this.#chosen,
    };
  }

  #getGiven(label: string, txn: number): Value | undefined {
    const { parameters } = this.#corrections;
    const lock = this.#parentLocks.flat().find(({ child }) => child.label === label);
    return (parameters?.get(label) ?? (lock && parameters?.get(lock.parent.label)))?.[txn];
  }

  chooseAmount(): number {
    this.#amount = this.#corrections.amount ?? DEFAULT_AMOUNT;
    return this.#amount;
  }

  /** Returns a bound of the searched range from 1 to 3, which contains the inserted value 2. */
  chooseBound(column: string, sign: string): number {
    this.#rangeColumns.add(column);
    return sign.startsWith('<') ? 3 : 1;
  }

  /** Picks one of the column's literals or a value that is none of them, as the variant says. */
  #pickValue(column: string, position: number, txn: number, hasSameText: boolean): Value {
    const literals = this.#literals.get(column) ?? [];
    const unused = getUnusedValue(literals, position);
    if (literals.length === 0) return unused;
    // Within one text, a parameter most likely names the row that the literal names.
    const preferred = hasSameText ? (literals[position - 1] ?? unused) : position;
    const id = `${hasSameText ? 'both' : txn} ${column} ${position}`;
    this.#alternatives.set(id, [...new Set([preferred, ...literals, unused])]);
    return this.#variant.picked[id] ?? preferred;
  }

  choose(
    { txn, table, column }: ValueSite,
    label: string,
    isSearched: boolean,
    hasSameText: boolean,
  ): Value {
    if (this.#rangeColumns.has(column)) return 2;
    const lock = this.#parentLocks[txn]!.find(
      ({ parent }) => parent.table === table && parent.column === column,
    );
    if (lock) {
      const value = this.choose({ txn, ...lock.child }, lock.child.label, true, hasSameText);
      if (label !== lock.child.label) this.#usedLocks.add(lock);
      this.#chosen[txn]!.set(label, value);
      return this.unify({ txn, table, column }, value);
    }
    const labels = this.#labels.get(`${table}.${column}`) ?? [];
    if (!labels.includes(label)) labels.push(label);
    this.#labels.set(`${table}.${column}`, labels);
    const { differing, isSwapped } = this.#variant;
    const at = labels.indexOf(label);
    const position = txn === 1 && isSwapped ? labels.length - at : at + 1;
    const first =
      this.#getGiven(labels[position - 1]!, 0) ??
      this.#pickValue(`${table}.${column}`, position, txn, hasSameText);
    const tried = txn === 1 && differing.includes(label) ? getOther(first, labels.length) : first;
    const value = this.unify({ txn, table, column }, this.#getGiven(label, txn) ?? tried);
    if (isSearched) this.#searched.add(label);
    // A label such as `id` can occur in several tables, and shows the value that meets a literal.
    if (!this.#chosen[txn]!.has(label) || this.#literals.get(`${table}.${column}`)?.length)
      this.#chosen[txn]!.set(label, value);
    return value;
  }

  /** Treats a literal as an example of a parameter, which may differ in the second transaction. */
  vary({ txn, column }: ValueSite, literal: Value): Value {
    const first = this.#getGiven(column, 0) ?? literal;
    const differs = txn === 1 && this.#variant.differing.includes(column);
    const value = this.#getGiven(column, txn) ?? (differs ? getOther(first, 1) : first);
    this.#searched.add(column);
    this.#chosen[txn]!.set(column, value);
    return value;
  }

  /**
   * Chooses an inserted key that no query looks up; `literal` is absent for a parameter. Unless it
   * is always new, the second transaction is tried with the same key and with another.
   */
  chooseKey({ txn, table, column }: ValueSite, isAlwaysNew: boolean, literal?: Value): Value {
    const chosen = this.#chosen[txn]!;
    const name = `${NEW_KEY}${table}.${column}`;
    const count = [...chosen.keys()].filter((each) => each.split(' #')[0] === name).length;
    const label = count === 0 ? name : `${name} #${count + 1}`;
    const first = this.#getGiven(label, 0) ?? literal ?? KEY_DISTANCE + count + 1;
    const differs = txn === 1 && (isAlwaysNew || this.#variant.differing.includes(label));
    const value = this.#getGiven(label, txn) ?? (differs ? getOtherKey(first) : first);
    if (!isAlwaysNew) this.#searched.add(label);
    chosen.set(label, value);
    return value;
  }

  /** Returns a value's first spelling in its column, since row keys are compared as text. */
  unify({ table, column }: ValueSite, literal: Value): Value {
    if (literal === null) return null;
    const text = String(literal);
    const canonical = toCanonicalText(text) ?? (this.#ignoresCase ? text.toLowerCase() : text);
    const key = `${table}.${column} ${canonical}`;
    if (!this.#spellings.has(key)) this.#spellings.set(key, literal);
    return this.#spellings.get(key)!;
  }
}

/** Whether `$1`, `$2` … are numbered through the transaction: some statement skips a number. */
export const hasSharedNumbering = ({ statements }: SqlTransaction): boolean =>
  statements.some(({ sql }) => {
    const numbers = new Set([...sql.matchAll(/\$(\d+)/g)].map(([, number]) => Number(number)));
    return Math.max(0, ...numbers) > numbers.size;
  });

/** Whether a parameter has a name of its own. Entity Framework’s `p0` is only a position. */
export const isNamed = (name: string): boolean => /^(?!p\d+$)[a-z]/i.test(name);

/** Returns what two statements have in common if they do the same to different rows. */
function getShape(query: Query): string {
  if (query.kind === 'select') return JSON.stringify([query.table, query.keeps, query.lock]);
  return JSON.stringify([
    query.table,
    query.kind === 'change' ? Object.keys(query.sets) : 'insert',
  ]);
}

/**
 * Labels the parameters of a transaction, equally for equal values. A positional one is labelled by
 * its column, and a repeated statement is taken to address another row, as in a transfer.
 */
export class ParameterLabels {
  readonly #isShared: boolean;
  readonly #seen = new Map<string, string[]>();

  constructor(isShared: boolean) {
    this.#isShared = isShared;
  }

  /** Whether a parameter has the same value in all statements. */
  isShared(name: string): boolean {
    return isNamed(name) || (this.#isShared && /^\d/.test(name));
  }

  get(name: string, column: string, query: Query, statementIndex: number): string {
    if (isNamed(name)) return name;
    const isShared = this.isShared(name);
    const scope = `${isShared ? query.table : getShape(query)} ${column}`;
    const id = isShared ? name : `${statementIndex} ${name}`;
    const ids = this.#seen.get(scope) ?? [];
    if (!ids.includes(id)) ids.push(id);
    this.#seen.set(scope, ids);
    return ids[0] === id ? column : `${column} #${ids.indexOf(id) + 1}`;
  }
}
