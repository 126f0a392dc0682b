import { expect, test } from 'vitest';
import { toMessage, toState } from './ladder.ts';
import { layOutLadder } from './ladder-layout.ts';
import type { Lifelines } from './lifelines.ts';
import { layOutLifelines } from './lifelines-layout.ts';
import { listParts, type Scene } from './scene.ts';

const listArrows = (scene: Scene) => listParts(scene).filter((part) => part.type === 'arrow');

const DIAGRAM: Lifelines = {
  lanes: [{ name: 'A' }, { name: 'B' }],
  messages: [{ from: 0, to: 1, sentAt: 2, receivedAt: 4 }],
  duration: 10,
  now: 3,
};

test('a message on its way is solid as far as it has come, and dashed to its receiver', () => {
  const [whole, way] = listArrows(layOutLifelines(DIAGRAM, 200, 'wide'));
  expect([whole!.kind, way!.kind, way!.hasHead]).toEqual(['planned', 'request', false]);
  expect(way!.to.y).toBe((whole!.from.y + whole!.to.y) / 2);
  const received = listArrows(layOutLifelines({ ...DIAGRAM, now: 4 }, 200, 'wide'));
  expect(received).toMatchObject([{ kind: 'request', hasHead: true, to: whole!.to }]);
});

test('lifelines are horizontal in the wide layout, and vertical in the narrow one', () => {
  const findLifeline = (layout: 'wide' | 'narrow') =>
    layOutLifelines(DIAGRAM, 200, layout)
      .filter((part) => part.type === 'line')
      .find(({ kind }) => kind === 'up')!;
  expect(findLifeline('wide').from.y).toBe(findLifeline('wide').to.y);
  expect(findLifeline('narrow').from.x).toBe(findLifeline('narrow').to.x);
});

test('a ladder joins the facing edges of two lanes, and previews steps up to a limit', () => {
  const scene = layOutLadder({
    lanes: [
      { name: 'A', left: 0, right: 0.3 },
      { name: 'B', left: 0.7, right: 1 },
    ],
    steps: [
      { entries: [toState(0, 'waiting'), toMessage(0, 1, 'request')] },
      { entries: [toMessage(1, 0, 'reply')] },
      { entries: [toMessage(0, 1, 'surprise')] },
    ],
    index: 0,
    rows: 4,
    rowHeight: 30,
    lastPreview: 1,
  });
  expect(listArrows(scene).map(({ kind, from, to }) => [kind, from.x, to.x])).toEqual([
    ['request', '30%', '70%'],
    ['planned', '70%', '30%'],
  ]);
});
