import { createDraw } from '#core/random.ts';

export const OPERATION_COUNT = 6519;
const SHOPS = 'abc';

/**
 * Draws rows of up to ten operations on a new counter: `+a3` is an increment at a, `-a1` a
 * decrement, and `a>b2` a transfer. A row begins with an increment.
 */
export function listRows(): readonly string[] {
  const draw = createDraw(1);
  const drawOperation = (_: unknown, index: number): string => {
    const [kind, shop] = [index === 0 ? 0 : draw(7), draw(3)];
    if (kind === 0) return `+${SHOPS[shop]}${1 + draw(5)}`;
    if (kind <= 3) return `-${SHOPS[shop]}${1 + draw(3)}`;
    return `${SHOPS[shop]}>${SHOPS[(shop + 1 + draw(2)) % 3]}${1 + draw(3)}`;
  };
  const rows: string[] = [];
  for (let left = OPERATION_COUNT; left > 0;) {
    const length = Math.min(left, 4 + draw(7));
    rows.push(Array.from({ length }, drawOperation).join(' '));
    left -= length;
  }
  return rows;
}
