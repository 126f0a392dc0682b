import { createClientScope, evaluate } from './expressions.ts';
import { parseRule } from './language/rule.ts';
import type { Config } from './scheduler.ts';
import { listCommittedMiniValues, listCommittedRows, type State } from './state.ts';
import type { Rule } from './statements.ts';
import { toBoolean } from './values.ts';
import { walkExpression } from './walk.ts';

/**
 * Returns a test of the user's invariant on the committed rows; `null` if there is no invariant.
 */
export function createRuleCheck({
  rule,
  script,
}: Pick<Config, 'rule' | 'script'>): ((state: State) => boolean) | null {
  if (script) return script.rule ? (state) => satisfiesRule(script.rule!, state) : null;
  if (!rule) return null;
  const holds = parseRule(rule);
  return (state) => holds(listCommittedMiniValues(state));
}

function satisfiesRule({ table, holds }: Rule, state: State): boolean {
  const rows = listCommittedRows(state)
    .filter((row) => row.table === table)
    .map(({ key, value }) => ({
      value,
      times: state.rows.find((row) => row.key === key)!.times,
    }));
  const scope = { ...createClientScope({}), isClient: false };
  const isAggregate = [...walkExpression(holds)].some(({ kind }) => kind === 'total');
  // NULL passes, as in a CHECK constraint.
  const passes = (bindings: (typeof rows)[number]['value']) =>
    toBoolean(evaluate(holds, { ...scope, bindings, rows })) !== false;
  return isAggregate ? passes({}) : rows.every(({ value }) => passes(value));
}
