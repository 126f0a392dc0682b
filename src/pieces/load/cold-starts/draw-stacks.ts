import { scaleLinear } from 'd3-scale';
import { type Box, cell, columns, inset, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  button,
  card,
  type Drawing,
  label,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { countAlive, listLatest, type PlatformState } from './engine.ts';
import { countCold, getStartMs, SANDBOX_IDS, SANDBOXES, type SandboxId } from './model.ts';

const MAX_LAYERS = 4;
const OTHER_INSTANCE_WIDTH = 18;
/** Number of requests, one cold and one warm, that are shown before the other kinds of sandbox. */
const OPENING_REQUESTS = 2;

function drawStack(box: Box, state: PlatformState, id: SandboxId): Drawing {
  const { name, shared, started } = SANDBOXES[id];
  const isChosen = id === state.config.sandbox;
  const isBuilt = isChosen && countAlive(state) > 0;
  const isWarm = isBuilt && countCold(listLatest(state)) === 0;
  const row = rows(inset(box, 9, 3), { title: 22, time: 7, owners: 22, layers: '1fr' });
  const levels = rows(row.layers, MAX_LAYERS, 2).toReversed();
  const [first, second, own] = columns(
    row.layers,
    [OTHER_INSTANCE_WIDTH, OTHER_INSTANCE_WIDTH, '1fr'],
    4,
  );
  const toWidth = scaleLinear([0, getStartMs('microvm')], [0, row.time.width]);
  return [
    rectangle(box, { paint: isChosen ? 'plain' : 'well', isBold: isChosen }),
    label(row.title, bold(name), { anchor: 'start' }),
    label(row.title, isWarm ? 'already warm' : `starts in ${getStartMs(id)} ms`, { anchor: 'end' }),
    rectangle({ ...row.time, width: toWidth(getStartMs(id)) }, { paint: isWarm ? 'soft' : 'e' }),
    label(row.owners, 'others', { anchor: 'start', paint: 'soft' }),
    label(cell(own, row.owners), 'your instance', { paint: 'soft' }),
    shared.map((layer, i) =>
      card(levels[i]!, `${layer}, shared`, { paint: 'data', id: `${id} ${i}` }),
    ),
    started.map(([layer, ms], i) => {
      const level = levels[shared.length + i]!;
      const style: Style = isBuilt
        ? { paint: isWarm ? 'data' : 'e', id: `${id} ${layer}`, from: `${id} ${shared.length - 1}` }
        : { paint: 'soft', isDashed: true };
      return [
        [first, second].map((other) => rectangle(cell(other, level), { paint: 'data' })),
        card(cell(own, level), isWarm ? `${layer}: running` : `${layer}: ${ms} ms`, style),
      ];
    }),
  ];
}

/** Draws the layers that each kind of sandbox shares and starts. A phone shows the chosen kind. */
export function drawStacks(canvas: Canvas, area: Box, state: PlatformState): Drawing {
  if (canvas.isNarrow) return drawStack(area, state, state.config.sandbox);
  const isComparing = state.arrivals.length > OPENING_REQUESTS;
  const boxes = columns(area, SANDBOX_IDS.length, 7);
  return SANDBOX_IDS.map((sandbox, i) => [
    (isComparing || sandbox === state.config.sandbox) && drawStack(boxes[i]!, state, sandbox),
    isComparing && button(boxes[i]!, { sandbox }, { name: `Use a ${SANDBOXES[sandbox].name}` }),
  ]);
}
