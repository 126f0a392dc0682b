import { expect, test } from 'vitest';
import { createSketch } from '#drawing/sketch/canvas.ts';
import { ungroup } from '#drawing/sketch/shapes.ts';
import { listTextFaults } from '#drawing/sketch/testing/faults.ts';
import type { PollState } from '../../engine/majority-vote/poll.ts';
import { NONE } from '../../engine/spec/types.ts';
import { drawClaims } from './draw.ts';
import { HEIGHTS } from './layout.ts';

const [GREEN, BLUE] = [0, 1];
const LAYOUTS = ['wide', 'narrow'] as const;

function draw(layout: (typeof LAYOUTS)[number], votes: readonly number[]) {
  const state: PollState = { members: 5, values: 2, hasClaims: true, votes };
  return createSketch((canvas) => drawClaims(canvas, state), layout, HEIGHTS[layout]);
}

test.for(LAYOUTS)('in a tie, only the last node’s two claims can be pressed (%s)', (layout) => {
  const shapes = ungroup(draw(layout, [GREEN, GREEN, NONE, BLUE, BLUE]).shapes);
  expect(shapes.flatMap((shape) => (shape.kind === 'button' ? [shape.action] : []))).toEqual([
    { type: 'cast', member: 2, value: GREEN },
    { type: 'cast', member: 2, value: BLUE },
  ]);
  expect(shapes.filter(({ paint }) => paint === 'current')).toHaveLength(1);
});

test.for(LAYOUTS)('every state that a reader can reach has legible text (%s)', (layout) => {
  const faults = Array.from({ length: 3 ** 5 }, (_, code) => {
    const votes = [...code.toString(3).padStart(5, '0')].map(
      (digit) => [NONE, GREEN, BLUE][+digit]!,
    );
    return listTextFaults(draw(layout, votes));
  });
  expect([...new Set(faults.flat())]).toEqual([]);
});

test.for(LAYOUTS)('a claim is counted only when it has arrived (%s)', (layout) => {
  const tie: PollState = {
    members: 5,
    values: 2,
    hasClaims: true,
    votes: [GREEN, GREEN, NONE, BLUE, BLUE],
  };
  const decided = { ...tie, votes: tie.votes.with(2, BLUE) };
  const namesLoser = (counted: PollState): boolean =>
    JSON.stringify(
      createSketch((canvas) => drawClaims(canvas, decided, counted), layout, HEIGHTS[layout]),
    ).includes('loses');
  expect([tie, decided].map(namesLoser)).toEqual([false, true]);
});

test.for(LAYOUTS)('after the deciding node’s crash, nothing reveals its vote (%s)', (layout) => {
  const [green, blue] = [GREEN, BLUE].map((vote) => {
    const votes = [GREEN, GREEN, vote, BLUE, BLUE];
    const state: PollState = { members: 5, values: 2, hasClaims: true, votes, crashedMember: 2 };
    return createSketch((canvas) => drawClaims(canvas, state), layout, HEIGHTS[layout]);
  });
  expect(JSON.stringify(green!.shapes)).toBe(JSON.stringify(blue!.shapes));
  expect(
    ungroup(green!.shapes).filter((shape) => 'isSilent' in shape && shape.isSilent),
  ).toMatchObject([{ name: 'R2' }]);
  expect(listTextFaults(green!)).toEqual([]);
});
