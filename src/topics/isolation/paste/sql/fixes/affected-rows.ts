import type { Expression } from '../../../engine/expressions.ts';
import { getQuery } from '../../../engine/format-sql.ts';
import { listConjuncts, walkExpression } from '../../../engine/walk.ts';
import type { ProgramLine } from '../program.ts';
import type { Rewrite, RewriteInput } from './rewrite.ts';

/**
 * Adds a rollback after each optimistic update for the case that it affects no row; `null` if none
 * lacks one.
 */
export function addAffectedRowsCheck({ lines }: RewriteInput): Rewrite | null {
  let hasChanged = false;
  const rewritten = lines.map((txnLines) =>
    txnLines.flatMap((line): readonly ProgramLine[] => {
      const query = line.statements.length === 1 ? getQuery(line.statements[0]!) : null;
      const isOptimistic =
        query?.kind === 'change' &&
        listConjuncts(query.where).some((test) =>
          [...walkExpression(test)].some(({ kind }) => kind === 'given'),
        );
      const next = txnLines[txnLines.indexOf(line) + 1]?.statements[0];
      if (!isOptimistic || (next?.kind === 'guard' && next.does.kind === 'rollback')) return [line];
      hasChanged = true;
      const holds: Expression = {
        kind: 'pair',
        sign: '=',
        left: { kind: 'name', name: 'changed' },
        right: { kind: 'value', value: 0 },
      };
      return [
        line,
        {
          text: '-- if no row was changed: ROLLBACK, and try again',
          line: null,
          statements: [{ kind: 'guard', holds, does: { kind: 'rollback' } }],
        },
      ];
    }),
  );
  return hasChanged ? { lines: rewritten } : null;
}
