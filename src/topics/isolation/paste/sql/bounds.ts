import type { BinaryOperator, Expression } from '../../engine/expressions.ts';
import { rewriteExpression } from '../../engine/walk.ts';

type Signs = Readonly<Partial<Record<BinaryOperator, BinaryOperator>>>;
const MIRRORED_SIGNS: Signs = { '<': '>', '<=': '>=', '>': '<', '>=': '<=' };
const NEGATED_SIGNS: Signs = { '<': '>=', '<=': '>', '>': '<=', '>=': '<', and: 'or', or: 'and' };

/** Negates order comparisons and their ANDs and ORs; `null` if there is anything else. */
function negate(test: Expression): Expression | null {
  const sign = test.kind === 'pair' && NEGATED_SIGNS[test.sign];
  if (!sign) return null;
  if (sign !== 'and' && sign !== 'or') return { ...test, sign };
  const [left, right] = [negate(test.left), negate(test.right)];
  return left && right && { ...test, sign, left, right };
}

/**
 * Returns an equivalent predicate whose order comparisons have their column on the left and no
 * enclosing NOT, so that `<` always marks an upper bound and `>` a lower one.
 */
export const normalizeBounds = (where: Expression): Expression =>
  rewriteExpression(where, (part) => {
    if (part.kind === 'call' && part.name === 'not') {
      const negated = negate(part.of[0]!);
      return negated ? normalizeBounds(negated) : undefined;
    }
    if (part.kind !== 'pair' || part.right.kind !== 'name') return undefined;
    const sign = MIRRORED_SIGNS[part.sign];
    const isConstant = part.left.kind === 'value' || part.left.kind === 'given';
    return sign && isConstant ? { ...part, sign, left: part.right, right: part.left } : undefined;
  });
