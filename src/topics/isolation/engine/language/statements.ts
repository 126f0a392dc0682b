import type { Comparison } from '../expressions.ts';
import type { LockMode } from '../statements.ts';

/**
 * Mini-language expression, always evaluated by the client. A `pair` is a binary operation with the
 * operator `sign`.
 */
export type Expression =
  | { readonly kind: 'number'; readonly value: number | null }
  | { readonly kind: 'name'; readonly name: string }
  | {
      readonly kind: 'pair';
      readonly sign: BinaryOperator;
      readonly left: Expression;
      readonly right: Expression;
    };

export type BinaryOperator = '+' | '-' | '*' | Comparison;

/** Row predicate `v <sign> <operand>`. */
export interface Condition {
  readonly sign: Comparison;
  readonly operand: Expression;
}

/** Selection of rows by key, by predicate, or by both. */
interface RowFilter {
  readonly keys: readonly string[] | null;
  readonly where: Condition | null;
}

export interface Select extends RowFilter {
  readonly kind: 'select';
  readonly lock: LockMode | null;
}

export interface UpdateOrDelete extends RowFilter {
  readonly kind: 'change';
  readonly how: 'set' | 'add' | 'delete';
  /** New value for `set`, increment for `add`; unused for `delete`. */
  readonly by: Expression;
}

export interface Insert {
  readonly kind: 'insert';
  readonly key: string;
  readonly value: Expression;
}

/** Advisory lock on `name`, or a table lock if `name` is `null`. */
export interface LockStatement {
  readonly kind: 'lock';
  readonly name: string | null;
}

/** Statement that the database executes, other than commit and rollback. */
export type Query = Select | UpdateOrDelete | Insert | LockStatement;

/** Mini-language statement. A `guard` is a client-side `if`: it sends `does` if `holds` is true. */
export type Statement =
  | Query
  | { readonly kind: 'guard'; readonly holds: Expression; readonly does: Statement }
  | { readonly kind: 'commit' }
  | { readonly kind: 'rollback' };
