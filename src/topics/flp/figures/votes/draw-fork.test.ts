import { least } from 'd3-array';
import { expect, test } from 'vitest';
import { centre } from '#drawing/sketch/boxes.ts';
import { createSketch } from '#drawing/sketch/canvas.ts';
import { ungroup } from '#drawing/sketch/shapes.ts';
import { listTextFaults } from '#drawing/sketch/testing/faults.ts';
import { PROOF_PARTS, voteProofEngine } from '../../engine/lemmas/vote-proof.ts';
import { drawFork } from './draw-fork.ts';
import type { VoteSymbol } from './symbols.ts';

const LAYOUTS = ['wide', 'narrow'] as const;
const HEIGHT = 388;

function draw(layout: (typeof LAYOUTS)[number], step: number) {
  const { facts } = voteProofEngine.init('fork', 1);
  if (facts.part !== 'fork') throw new Error('The engine has explained another part.');
  return createSketch((canvas) => drawFork(canvas, facts, step), layout, HEIGHT);
}

test.for(LAYOUTS)('every frame has legible text (%s)', (layout) => {
  expect(PROOF_PARTS.fork.flatMap((_, step) => listTextFaults(draw(layout, step)))).toEqual([]);
});

test.for(LAYOUTS)('the name below each vote is that of its sender (%s)', (layout) => {
  const shapes = ungroup(draw(layout, PROOF_PARTS.fork.indexOf('late')).shapes);
  const labels = shapes.flatMap((shape) => (shape.kind === 'label' ? [shape] : []));
  const tiles = shapes.flatMap((shape) => {
    if (shape.kind !== 'symbol') return [];
    const data = shape.data as VoteSymbol;
    if (data.kind !== 'tile' || data.value === null) return [];
    const [x, y] = shape.at;
    const below = labels.filter(({ box }) => centre(box)[0] === x && box.y > y);
    return `${least(below, ({ box }) => box.y)?.text}: ${data.value}`;
  });
  const others = ['p0: 0', 'p1: 0', 'p2: 1'];
  expect(tiles).toEqual([
    ...['own: 1', 'p1: 0', ...others],
    ...['own: 1', 'p1: 0', 'p0: 0', ...others, 'p3: 0'],
    ...['own: 1', 'p1: 0', 'p2: 1', ...others, 'p3: 1'],
    // The late vote.
    'p0: 0',
  ]);
});
