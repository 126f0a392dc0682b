import type { Expression } from '../../../engine/expressions.ts';
import { walkExpression } from '../../../engine/walk.ts';

/** Whether a guard has an ordering comparison on something other than the row count `found`. */
export const comparesAmount = (guard: Expression): boolean =>
  [...walkExpression(guard)].some(
    (part) =>
      part.kind === 'pair' &&
      /[<>]/.test(part.sign) &&
      part.sign !== '<>' &&
      !(part.left.kind === 'name' && part.left.name === 'found'),
  );
