import { pairs } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { formatList } from '#core/format.ts';
import { anchor, type Box, boxAt, columns, rows, type Size } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { card, type Drawing, label, line, rectangle } from '#drawing/sketch/shapes.ts';
import type { ChainView } from './chain-view.ts';
import { drawRun } from './draw-run.ts';
import {
  CARD,
  drawHeading,
  drawNode,
  drawPill,
  getBody,
  HEADING_HEIGHT,
  locate,
  TITLE,
} from './parts.ts';

/** CSS pixels. */
const CARD_HEIGHT = 40;
const DIGIT_HEIGHT = 25;
const ROW_GAP = 14;
const EQUALS_DROP = 85;
export const CHAIN_Y = HEADING_HEIGHT + CARD_HEIGHT / 2;

/** Fractions of the picture's width. */
const CARD_WIDTH = 0.2;
const RUN_GAP = 0.03;

/** Returns the centre of a configuration of the chain, or with a half index that of a link. */
export const getChainX = (index: number, count: number): number =>
  scaleLinear([0, count - 1], [CARD_WIDTH / 2, 1 - CARD_WIDTH / 2])(index);

/** Draws the inputs and the valency of an initial configuration. */
function drawEntry({ pick, isNarrow }: Canvas, box: Box, view: ChainView, i: number): Drawing {
  const { inputs, knowledge } = view.chain[i]!;
  const hasRun = i === view.link || i === view.link + 1;
  const content = boxAt(box, [pick(104, 62), DIGIT_HEIGHT]);
  const { digits, verb, valency } = columns(content, {
    digits: '1fr',
    verb: pick(26, 0),
    valency: 22,
  });
  return [
    rectangle(
      box,
      hasRun ? { outline: view.protocol ? 'plain' : 'bad', thickness: 1.5 } : { paint: 'well' },
    ),
    columns(digits, inputs.length).map((digit, p) =>
      hasRun && p === view.differingInput
        ? card(digit, inputs[p]!, { ...CARD, id: `digit ${i} ${p}`, paint: 'active' })
        : label(digit, inputs[p]!, { ...TITLE, id: `plain digit ${i} ${p}` }),
    ),
    !isNarrow && label(verb, 'is', { paint: 'soft' }),
    drawNode(valency, { id: `valency ${i} ${knowledge}`, look: knowledge, r: pick(11, 10) }),
  ];
}

function getTitle({ protocol, hasCrashed, runs }: ChainView, { pick }: Canvas): string {
  if (!protocol)
    return pick('0-valent next to 1-valent: both would decide v', '✕ Both would decide v');
  const names = runs[0]!.lanes.map(({ name }) => name);
  if (!hasCrashed) return `Only the input of ${names[2]} differs`;
  const live = formatList(names.slice(0, 2));
  return pick(`Two runs that ${live} cannot tell apart`, `${live} see the same`);
}

/** Draws the chain of initial configurations, and below it the runs from two neighbours. */
export function drawChain(canvas: Canvas, view: ChainView): Drawing {
  const { chain, link, protocol, hasCrashed } = view;
  const row = rows(getBody(canvas), { chain: CARD_HEIGHT, runs: '1fr' }, ROW_GAP);
  const size: Size = [CARD_WIDTH * canvas.width, CARD_HEIGHT];
  const entries = chain.map((_, i) =>
    boxAt(locate(row.chain, getChainX(i, chain.length), 0.5), size),
  );
  const equals = anchor(row.runs, 'top', -EQUALS_DROP);
  return [
    drawHeading(canvas, getTitle(view, canvas), protocol),
    entries.map((box, i) => drawEntry(canvas, box, view, i)),
    pairs(entries).map(([from, to], i) =>
      line(from, to, i === link ? { thickness: 3 } : { paint: 'soft', isDashed: !protocol }),
    ),
    columns(row.runs, 2, RUN_GAP * canvas.width).map((box, side) => [
      line(anchor(entries[link + side]!, 'bottom'), anchor(box, 'top'), { thickness: 1.5 }),
      drawRun(canvas, box, view, side),
    ]),
    hasCrashed && !canvas.isNarrow && drawPill(canvas, equals, '=', { paint: 'good' }),
  ];
}
