import { sum } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  beside,
  between,
  boxAt,
  cell,
  centre,
  columns,
  enclose,
  inset,
  inside,
  rows,
  type Size,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { traceBracket } from '#drawing/sketch/paths.ts';
import {
  arrow,
  card,
  curve,
  type Drawing,
  label,
  rectangle,
  type Style,
  shade,
} from '#drawing/sketch/shapes.ts';
import { bold, firstThatFits } from '#drawing/sketch/text.ts';
import { getStep, type MergeState } from './engine.ts';
import { layOutSort, type SortBoxes } from './layout.ts';
import { getLength, type MergeView, type SortStep } from './trace.ts';

const MIN_ITEM_HEIGHT = 17;
/** A narrower slot has no room for a number. */
const LABELLED_SLOT_WIDTH = 20;
const PROBE_SIZE = 18;
const PROBE_HOP = 23;
const BLOCK_NOTE: Size = [180, 22];
/** Length of a card on the stack, for an empty run and for one with all items. */
const RUN_LENGTHS = [20, 170];
const OPEN_RIGHT = ['top-right', 'top-left', 'bottom-left', 'bottom-right'] as const;
const HEADING = { anchor: 'start', isBold: true } as const;

function getPaint(merge: MergeView | null, at: number): Paint {
  if (!merge || at < merge.start || at >= merge.end) return 'data';
  return at < merge.middle ? 'a' : 'b';
}

/** Draws a bracket below a run. Where the run wraps, its bracket is open, and has an arrow. */
function drawBracket(
  { input, perRow }: SortBoxes,
  { start, end, name }: SortStep['found'][number],
): Drawing {
  const parts = [
    { start, end: Math.min(end, perRow) },
    { start: Math.max(start, perRow), end },
  ];
  return parts
    .filter((part) => getLength(part) > 0)
    .map((part) => {
      const items = inset(enclose(...input.slice(part.start, part.end)), 2, 0);
      const note = beside(items, 'bottom', [items.width, 20], 6);
      const [isContinuation, isContinued] = [part.start > start, part.end < end];
      const opening = isContinuation ? '' : 'v-4v4';
      const ending = isContinued ? 'm-6-3 6 3-6 3' : 'v-4';
      const names = [name, 'run'].map((text) => (isContinued ? `${text} …` : text));
      return [
        curve(`M${anchor(note, 'top-left')}${opening}h${note.width}${ending}`),
        isContinuation
          ? label(note, firstThatFits('… the same run continues', '… same run', '…'), {
              anchor: 'start',
            })
          : label(inset(note, -2, 0), firstThatFits(...names), { id: `run name ${start}` }),
      ];
    });
}

/** Draws the stack growing upwards, or on a phone to the right. */
function drawStack(canvas: Canvas, area: Box, { stack, merge, order, found }: SortStep): Drawing {
  const runs = stack.at(-1)?.end === found.at(-1)!.end ? stack : [...stack, found.at(-1)!];
  const toLength = scaleLinear([0, order.length], RUN_LENGTHS);
  const lengths = runs.map((run) => toLength(getLength(run)));
  const { name, bin } = canvas.pick(
    rows(inset(area, 5, 0), { margin: 84, bin: 219, name: 30 }),
    columns(inset(area, 0, 1), { name: 72, bin: '1fr' }),
  );
  const inner = inset(bin, 2);
  const places = canvas.pick(
    rows(inside(inner, 'bottom', [inner.width, sum(lengths)]), lengths.toReversed()).toReversed(),
    columns(inner, lengths),
  );
  return [
    label(centre(name), bold('Run stack')),
    curve(
      canvas.pick(
        traceBracket(bin),
        OPEN_RIGHT.map((corner) => anchor(bin, corner)),
      ),
    ),
    runs.map((run, i) =>
      card(inset(places[i]!, 1), `${getLength(run)}`, {
        paint: getPaint(merge, run.start),
        id: `run ${run.start}`,
        from: `input ${run.start}`,
      }),
    ),
  ];
}

function drawProbes({ runs, runsTitle }: SortBoxes, { gallop }: MergeView): Drawing {
  if (!gallop) return null;
  const places = gallop.probes.map(({ at }) =>
    beside(runs[at]!, 'top', [Math.min(PROBE_SIZE, runs[at]!.width), PROBE_SIZE], 1),
  );
  return [
    label(runsTitle, bold(`Before (<) or after (>) ${gallop.key}?`), { anchor: 'end' }),
    gallop.probes.map(({ isBefore, isBisecting }, i) => {
      const [last, box] = [places[i - 1], places[i]!];
      return [
        last?.y === box.y &&
          curve(
            `M${anchor(last, 'top')}Q${anchor(enclose(last, box), 'top', PROBE_HOP)} ${anchor(box, 'top')}`,
            { paint: 'active', isBold: true, isDashed: isBisecting },
          ),
        card(box, isBefore ? '<' : '>', {
          paint: 'active',
          isRound: true,
          id: `probe ${i}`,
          from: last && `probe ${i - 1}`,
        }),
      ];
    }),
  ];
}

/** Draws a band for each group of neighbours that this step has moved together. */
function drawBands(
  canvas: Canvas,
  boxes: SortBoxes,
  { moved, placed, gallop }: MergeView,
): Drawing {
  const getShift = (at: number): number => placed[at]! - at;
  return [...new Set(moved.map(getShift))].map((shift) => {
    const items = moved.filter((at) => getShift(at) === shift);
    const from = enclose(...items.map((at) => boxes.runs[at]!));
    const to = enclose(...items.map((at) => boxes.output[at + shift]!));
    const [dx, dy] = [to.x - from.x, boxes.bands.height];
    const down = `c0 ${dy / 2} ${dx} ${dy / 2} ${dx} ${dy}v${to.height}`;
    const up = `v${-to.height}c0 ${-dy / 2} ${-dx} ${-dy / 2} ${-dx} ${-dy}`;
    const [minX, maxX] = xRange(inset(boxes.bands, BLOCK_NOTE[0] / 2));
    const noteX = Math.max(minX, Math.min(maxX, between(from, to)[0]));
    const note = canvas.pick(
      boxAt(cell(noteX, boxes.bands), BLOCK_NOTE),
      inside(boxes.outputTitle, 'right', BLOCK_NOTE),
    );
    return [
      !canvas.isNarrow &&
        shade(`M${anchor(from, 'bottom-left')}${down}h${to.width}${up}z`, { paint: 'active' }),
      gallop &&
        items.length > 1 &&
        card(note, `${items.length} items, ${gallop.probes.length} comparisons`, {
          paint: 'active',
        }),
    ];
  });
}

const drawCursor = (slot: Box, paint: Paint): Drawing =>
  arrow(anchor(slot, 'bottom', 16), anchor(slot, 'bottom', 5), {
    paint,
    isBold: true,
    id: `cursor ${paint}`,
  });

export function drawSort(canvas: Canvas, state: MergeState): Drawing {
  const step = getStep(state);
  const { kind, merge, order, found } = step;
  const { values } = state.config;
  const boxes = layOutSort(canvas, values.length);
  const toHeight = scaleLinear()
    .domain([0, Math.max(1, ...values)])
    .rangeRound([MIN_ITEM_HEIGHT, boxes.input[0]!.height]);
  const placeBar = (slot: Box, value: number): Box =>
    inset(inside(slot, 'bottom', [slot.width, toHeight(value)]), 1, 0);
  const drawItem = (slot: Box, item: number, style: Style): Drawing =>
    card(
      placeBar(slot, values[item]!),
      slot.width > LABELLED_SLOT_WIDTH ? `${values[item]}` : '',
      style,
    );

  function drawRunItem(item: number, at: number): Drawing {
    const slot = boxes.runs[at]!;
    if (at >= (found.at(-1)?.end ?? 0)) return rectangle(placeBar(slot, 0), { paint: 'well' });
    const style = { paint: getPaint(merge, at), id: `item ${item}`, from: `input ${item}` };
    const place = merge?.placed[at];
    if (place === undefined) return drawItem(slot, item, style);
    return [
      drawItem(slot, item, { paint: 'soft', isDashed: true }),
      drawItem(boxes.output[place]!, item, { ...style, isBold: merge!.moved.includes(at) }),
    ];
  }

  return [
    label(boxes.inputTitle, '1. Find the runs in the input', HEADING),
    order.map((_, at) => drawItem(boxes.input[at]!, at, { paint: 'data', id: `input ${at}` })),
    found.map((run) => drawBracket(boxes, run)),
    label(boxes.runsTitle, kind === 'end' ? '2. One sorted run' : '2. Merge the runs', HEADING),
    (kind === 'take' || kind === 'block') && drawBands(canvas, boxes, merge!),
    kind !== 'start' && drawStack(canvas, boxes.stack, step),
    order.map(drawRunItem),
    merge && [
      merge.cursors.map((at) => drawCursor(boxes.runs[at]!, getPaint(merge, at))),
      drawProbes(boxes, merge),
      label(boxes.outputTitle, 'Merged so far', HEADING),
    ],
  ];
}
