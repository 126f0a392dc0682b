import { expect, test } from 'vitest';
import { createSketch } from '#drawing/sketch/canvas.ts';
import { button, dot } from '#drawing/sketch/shapes.ts';
import { drawWithPreview, PREVIEW_NOTE, type Preview, type ShownRun } from './preview.ts';

const frames = [0, 1, 2, 3].map((index) => ({ index }));
const start = {
  frame: frames[0]!,
  frames,
  scenario: { opening: { from: 0, prompt: 'Why?', buttonLabel: 'Play' } },
};
const preview = {
  steps: 2,
  includes: () => true,
  noteAt: { wide: [0, 0], narrow: [0, 0] },
} as const;

const drawDots = (run: ShownRun<{ index: number }>, selection: Preview = preview) =>
  createSketch(
    (canvas) =>
      drawWithPreview(canvas, run, selection, (frame) => [
        frames.slice(0, frame.index + 1).map(({ index }) => dot([index, 0], { id: `${index}` })),
        frame.index === 2 && button(canvas, {}),
      ]),
    'wide',
    100,
  ).shapes;

test('a sketch adds the shapes of the first steps, dashed and without their shared IDs', () => {
  expect(drawDots(start)).toMatchObject([
    { id: '0' },
    { at: [1, 0], isDashed: true, id: undefined },
    { at: [2, 0], isDashed: true, id: undefined },
    { text: PREVIEW_NOTE },
  ]);
});

test.each([
  ['a later frame', { ...start, frame: frames[1]! }],
  ['a run without steps', { ...start, frames: frames.slice(0, 1) }],
  ['a game', { ...start, scenario: {} }],
])('%s has no preview', (_, run) => {
  expect(drawDots(run)).toHaveLength(run.frame.index + 1);
});

test('a sketch adds only the selected shapes', () => {
  expect(drawDots(start, { ...preview, includes: ({ id }) => id !== '1' })).toMatchObject([
    { id: '0' },
    { at: [2, 0] },
    { text: PREVIEW_NOTE },
  ]);
});
