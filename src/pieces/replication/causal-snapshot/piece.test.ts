import { expect, test } from 'vitest';
import { createSketch } from '#drawing/sketch/canvas.ts';
import { getStateAt } from '../../kit/testing/frames.ts';
import { drawCuts } from './draw.ts';
import { type CutState, evaluateRead } from './engine.ts';
import piece from './piece.ts';

const end = getStateAt<CutState>(piece, 'causal-snapshot-cut', 'end');

test('the latest values have both faults, and the snapshots have neither', () => {
  const results = end.reads.map((read) => evaluateRead(end, read));
  expect(results.map(({ isNew }) => isNew.map(Number).join(''))).toEqual(['101', '000', '111']);
  expect(results.map(({ faults }) => faults.length)).toEqual([2, 0, 0]);
});

test.each(['012', '021', '102', '120', '201', '210'])(
  'with the deliveries %s, each snapshot is a state of the primary',
  (order) => {
    const state: CutState = { ...end, events: ['commit', 'commit', ...[...order].map(Number)] };
    for (let time = 0; time <= state.events.length; time++) {
      const { isNew } = evaluateRead(state, { mode: 'snapshot', time });
      expect(['000', '110', '111']).toContain(isNew.map(Number).join(''));
    }
  },
);

test.each(['wide', 'narrow'] as const)('the %s picture marks only the last read', (layout) => {
  const dots = createSketch((canvas) => drawCuts(canvas, end), layout, 430).shapes.flatMap(
    (shape) => (shape.kind === 'card' && shape.isRound ? [shape.text] : []),
  );
  expect(dots).toEqual(['3', '3', '3']);
});
