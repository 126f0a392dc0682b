import { expect, test } from 'vitest';
import { card } from '#drawing/sketch/sketch.ts';
import { PREVIEW_NOTE } from './preview.ts';
import { SceneBuilder } from './scene-builder.ts';
import { addPreview } from './scene-preview.ts';
import { layOutWithPreview } from './sketch-preview.ts';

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

const layOutCards = (frame: { index: number }) =>
  frames
    .slice(0, frame.index + 1)
    .map(({ index }) => card([index, 0], [1, 1], [], { id: `${index}` }));

test('a sketch adds the shapes of the first steps, dashed and without their shared IDs', () => {
  expect(layOutWithPreview(start, preview, 'wide', layOutCards)).toMatchObject([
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
  expect(layOutWithPreview(run, preview, 'wide', layOutCards)).toEqual(layOutCards(run.frame));
});

test('a scene adds only the selected parts', () => {
  const scene = new SceneBuilder(false);
  addPreview(start, { ...preview, includes: ({ y }) => y !== 1 }, (each, { index }) => {
    for (let y = 0; y <= index; y++) each.arrow([0, y], [9, y], 'a');
  })(scene);
  expect(scene.parts).toMatchObject([
    { kind: 'request' },
    { kind: 'planned', from: { y: 2 } },
    { text: PREVIEW_NOTE },
  ]);
});
