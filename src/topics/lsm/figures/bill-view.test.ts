import { sum } from 'd3-array';
import { expect, test } from 'vitest';
import { layOutReceipt } from './bill-view.ts';

test.each([0, 1, 15, 16, 60])('a receipt of %d writes adds up to them in 15 lines', (count) => {
  const lines = layOutReceipt(Array.from({ length: count }, () => ({ kind: 'rewrite', level: 2 })));
  expect(sum(lines.map(({ kilobytes }) => kilobytes))).toBe(count);
  expect(lines.length).toBe(Math.min(count, 15));
});
