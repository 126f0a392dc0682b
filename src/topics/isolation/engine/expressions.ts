import {
  applyOperator,
  type Cells,
  compareValues,
  type Operator,
  toBoolean,
  type Value,
} from './values.ts';

export type Comparison = '=' | '<>' | '<' | '<=' | '>' | '>=';
export type BinaryOperator = Operator | Comparison | 'and' | 'or' | 'like';

/**
 * Expression that the database evaluates on a row, or the client on its variables. A `pair` is a
 * binary operation with the operator `sign`; `of` holds arguments; a branch's `by` is its result.
 * The keys are stored in links.
 */
export type Expression =
  | { readonly kind: 'value'; readonly value: Value }
  /** A column of the row, or a variable. */
  | { readonly kind: 'name'; readonly name: string }
  | {
      readonly kind: 'pair';
      readonly sign: BinaryOperator;
      readonly left: Expression;
      readonly right: Expression;
    }
  | { readonly kind: 'call'; readonly name: FunctionName; readonly of: readonly Expression[] }
  | {
      readonly kind: 'case';
      readonly branches: readonly { readonly when: Expression; readonly by: Expression }[];
      readonly otherwise: Expression;
    }
  /** Aggregate over all matching rows; `of` is `null` for `count(*)`. */
  | { readonly kind: 'total'; readonly name: AggregateName; readonly of: Expression | null }
  /** Bound parameter: the client evaluates `by` before it sends the statement. */
  | { readonly kind: 'given'; readonly by: Expression };

export type AggregateName = 'count' | 'sum' | 'min' | 'max' | 'avg';

/** Row that stands for `times` identical rows in aggregates. */
export interface WeightedRow {
  readonly value: Cells;
  readonly times: number;
}

export interface Scope {
  /** Values that names resolve to: the row's columns, or the client's variables. */
  readonly bindings: Cells;
  /** Client variables, for bound parameters. */
  readonly variables: Cells;
  /**
   * Whether client semantics apply: null equals null, and is 0 in arithmetic. SQL yields null for
   * both.
   */
  readonly isClient: boolean;
  /** Whether strings are compared case-insensitively. */
  readonly ignoresCase: boolean;
  /** As in `SystemInfo`. */
  readonly propagatesNull?: boolean | undefined;
  /** Input of aggregates. */
  readonly rows?: readonly WeightedRow[];
}

export const createClientScope = (variables: Cells): Scope => ({
  bindings: variables,
  variables,
  isClient: true,
  ignoresCase: false,
});

type SqlFunction = (values: readonly Value[], scope: Scope) => Value;

const createExtremum =
  (isBetter: (order: number) => boolean): SqlFunction =>
  (values, { ignoresCase, propagatesNull }) =>
    values.reduce((found, each) => {
      if (found === null || each === null) return propagatesNull ? null : (found ?? each);
      return isBetter(compareValues(each, found, ignoresCase) ?? 0) ? each : found;
    }, values[0] ?? null);

const liftNumeric =
  (round: (value: number) => number): SqlFunction =>
  ([value]) =>
    value === null || value === undefined ? null : round(Number(value));

const FUNCTIONS = {
  not([value]) {
    const truth = toBoolean(value!);
    return truth === null ? null : !truth;
  },
  'is null': ([value]) => value === null,
  in([value, ...list], scope) {
    const found = list.map((each) => isEqual(value!, each, scope));
    return found.includes(true) || (found.includes(null) ? null : false);
  },
  coalesce: (values) => values.find((value) => value !== null) ?? null,
  greatest: createExtremum((order) => order > 0),
  least: createExtremum((order) => order < 0),
  abs: liftNumeric(Math.abs),
  floor: liftNumeric(Math.floor),
  ceil: liftNumeric(Math.ceil),
  round([value, places]) {
    // Databases round halves away from zero.
    const unit = (Number(value) < 0 ? -1 : 1) * 10 ** Number(places ?? 0);
    return value === null ? null : Math.round(Number(value) * unit) / unit + 0;
  },
  lower: ([value]) => (value === null ? null : String(value).toLowerCase()),
  upper: ([value]) => (value === null ? null : String(value).toUpperCase()),
  /** Casts to a number; null becomes 0. */
  number: ([value]) => Number(value),
} satisfies Readonly<Record<string, SqlFunction>>;
export type FunctionName = keyof typeof FUNCTIONS;
export const isFunctionName = (name: string): name is FunctionName =>
  Object.hasOwn(FUNCTIONS, name);

function isEqual(left: Value, right: Value, { isClient, ignoresCase }: Scope): boolean | null {
  if (isClient && (left === null || right === null)) return left === right;
  const order = compareValues(left, right, ignoresCase);
  return order === null ? null : order === 0;
}

const ORDER_TESTS: Readonly<Record<Exclude<Comparison, '=' | '<>'>, (order: number) => boolean>> = {
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
};

function isLike(value: Value, pattern: Value, ignoresCase: boolean): boolean | null {
  if (value === null || pattern === null) return null;
  const literal = String(pattern).replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  const source = literal.replaceAll('%', '.*').replaceAll('_', '.');
  return new RegExp(`^${source}$`, ignoresCase ? 'is' : 's').test(String(value));
}

function evaluateBinary(sign: BinaryOperator, left: Value, right: Value, scope: Scope): Value {
  if (sign === 'and' || sign === 'or') {
    const dominantValue = sign === 'or';
    const truths = [toBoolean(left), toBoolean(right)];
    return truths.includes(dominantValue)
      ? dominantValue
      : truths.includes(null)
        ? null
        : !dominantValue;
  }
  if (sign === '=') return isEqual(left, right, scope);
  if (sign === '<>') {
    const same = isEqual(left, right, scope);
    return same === null ? null : !same;
  }
  if (sign === 'like') return isLike(left, right, scope.ignoresCase);
  if (sign in ORDER_TESTS) {
    const order = compareValues(left, right, scope.ignoresCase);
    const holds = ORDER_TESTS[sign as keyof typeof ORDER_TESTS];
    return order === null ? (scope.isClient ? false : null) : holds(order);
  }
  const nullSubstitute = scope.isClient ? 0 : null;
  return applyOperator(sign as Operator, left ?? nullSubstitute, right ?? nullSubstitute);
}

function evaluateAggregate(name: AggregateName, argument: Expression | null, scope: Scope): Value {
  const found = (scope.rows ?? []).flatMap(({ value, times }) => {
    const each = argument ? evaluate(argument, { ...scope, bindings: value }) : 1;
    return each === null ? [] : [{ each, times }];
  });
  const count = found.reduce((sum, { times }) => sum + times, 0);
  if (name === 'count') return count;
  if (count === 0) return null;
  if (name === 'min' || name === 'max') {
    return FUNCTIONS[name === 'min' ? 'least' : 'greatest'](
      found.map(({ each }) => each),
      scope,
    );
  }
  const sum = found.reduce<Value>(
    (sum, { each, times }) => applyOperator('+', sum, applyOperator('*', each, times)),
    0,
  );
  return name === 'sum' ? sum : applyOperator('/', sum, count);
}

export function evaluate(expression: Expression, scope: Scope): Value {
  switch (expression.kind) {
    case 'value':
      return expression.value;
    case 'name':
      return Object.hasOwn(scope.bindings, expression.name)
        ? scope.bindings[expression.name]!
        : null;
    case 'given':
      return evaluate(expression.by, createClientScope(scope.variables));
    case 'total':
      return evaluateAggregate(expression.name, expression.of, scope);
    case 'case': {
      const { branches, otherwise } = expression;
      return evaluate(
        branches.find(({ when }) => isSatisfied(when, scope))?.by ?? otherwise,
        scope,
      );
    }
    case 'call':
      return FUNCTIONS[expression.name](
        expression.of.map((each) => evaluate(each, scope)),
        scope,
      );
    case 'pair': {
      const { sign, left, right } = expression;
      return evaluateBinary(sign, evaluate(left, scope), evaluate(right, scope), scope);
    }
  }
}

export const isSatisfied = (expression: Expression, scope: Scope): boolean =>
  toBoolean(evaluate(expression, scope)) === true;
