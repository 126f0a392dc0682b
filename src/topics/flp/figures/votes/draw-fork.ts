import { range } from 'd3-array';
import {
  anchor,
  type Box,
  between,
  boxAt,
  cell,
  centre,
  columns,
  enclose,
  inset,
  rows,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  type Drawing,
  group,
  label,
  line,
  rectangle,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import type { ProofFacts } from '../../engine/lemmas/vote-proof.ts';
import type { FlpState } from '../../engine/run/types.ts';
import { getValue, listCounted, splitArrivals } from '../../engine/voting/round.ts';
import { forecastVotes, getCountedValency } from '../../engine/voting/tally.ts';
import { formatValency } from '../valency-style.ts';
import { drawMerge } from './draw-hidden-input.ts';
import { drawWash } from './draw-tallies.ts';
import { drawSymbol, getPaint, tile } from './symbols.ts';

/** Lemma 3 on the votes: the two orders in which the last two votes can reach one process. */

type Fork = Extract<ProofFacts, { part: 'fork' }>;

export function drawFork(canvas: Canvas, fork: Fork, step: number): Drawing {
  const { p, start, atOnce, overtaken, late, decision } = fork;
  const row = rows(canvas, { start: 123, steps: 52, results: 123, merge: '1fr' });
  const width = canvas.pick(290, 172);
  const top = boxAt(row.start, [width, row.start.height]);
  const [left, right] = columns(row.results, 2).map((half) =>
    boxAt(half, [width, half.height]),
  ) as [Box, Box];
  const [e, overtaker] = [atOnce, overtaken].map((state) => getValue(state.round!.arrived.at(-1)!));
  const isHidden = step === 4;
  const drawStep = (target: Box, side: -1 | 1, value: 0 | 1, text: readonly string[]): Drawing => {
    const [x, y] = anchor(top, 'bottom', 3);
    const [from, to] = [[x + side * 24, y], anchor(target, 'top', 5)] as const;
    const middle = between(from, to, 0.45);
    return group(
      [
        arrow(from, to, { thickness: 1.5 }),
        drawSymbol(middle, {
          kind: 'message',
          value,
          angle: 90 - side * canvas.pick(66, 46),
          isLate: false,
          isHinted: false,
        }),
        label([middle[0] + side * canvas.pick(62, 42), middle[1] - canvas.pick(6, 2)], text, {
          anchor: side < 0 ? 'end' : 'start',
          isBold: true,
          isLarge: !canvas.isNarrow,
        }),
      ],
      { part: side < 0 ? 'e' : 'e′' },
    );
  };
  const drawPlace = (box: Box): Drawing =>
    rectangle(box, { paint: 'clear', outline: 'sheet', isDashed: true });
  const lateSlot = layOutConfiguration(canvas, right).slots.at(-1)!;
  const lateRow = layOutConfiguration(canvas, right).row.counted;
  return [
    drawConfiguration(canvas, top, start, p, false, 'start'),
    drawStep(left, -1, e!, [`e: the ${e}`, 'arrives']),
    drawStep(right, 1, overtaker!, [
      `e′: the ${overtaker}`,
      step >= 3 ? 'first, then e' : 'arrives',
    ]),
    step >= 1 ? drawConfiguration(canvas, left, atOnce, p, isHidden, 'after e') : drawPlace(left),
    step >= 2
      ? drawConfiguration(canvas, right, step >= 3 ? late : overtaken, p, isHidden, 'after e′')
      : drawPlace(right),
    step === 2 &&
      drawSymbol(
        [centre(lateSlot)[0] + canvas.pick(16, 0), lateRow.y - 30],
        { kind: 'message', value: e!, angle: 100, isLate: true, isHinted: false },
        { id: 'late vote' },
      ),
    step === 3 &&
      tile(cell(lateSlot, lateRow), e!, canvas.pick(28, 24), {
        look: 'ignored',
        id: 'late vote',
      }),
    isHidden &&
      drawMerge(
        canvas,
        [anchor(left, 'bottom'), anchor(right, 'bottom')],
        boxAt(row.merge, [canvas.pick(320, 250), 0]),
        `p${p}`,
        bold(`The others decide ${decision}.`, getPaint(decision)),
        getPaint(decision),
      ),
  ];
}

function layOutConfiguration(canvas: Canvas, box: Box) {
  const row = rows(inset(box, 0, 3), {
    counted: 32,
    senders: 14,
    gap: 5,
    next: 32,
    names: 14,
    valency: '1fr',
  });
  const [names, ...slots] = columns(inset(box, canvas.pick(10, 5), 0), [
    canvas.pick(106, 46),
    ...range(4).map(() => '1fr' as const),
  ]);
  return { row, names: names!, slots };
}

/** Draws what p has counted, the next votes and the valency. `isHidden` covers all that p knows. */
function drawConfiguration(
  canvas: Canvas,
  box: Box,
  state: FlpState,
  p: number,
  isHidden: boolean,
  id: string,
): Drawing {
  const { row, names, slots } = layOutConfiguration(canvas, box);
  const size = canvas.pick(28, 24);
  const counted = listCounted(state, p);
  const valency = getCountedValency(state)!;
  const drawName = (place: Box, words: readonly string[]): Drawing =>
    label(cell(names.x, place), canvas.isNarrow ? words : words.join(' '), {
      anchor: 'start',
      lineHeight: 13,
      isLarge: !canvas.isNarrow,
    });
  const arrivals = splitArrivals(state, p);
  const senders = ['own', ...[...arrivals.counted, ...arrivals.late].map(({ from }) => `p${from}`)];
  const isNew = arrivals.counted.length === 2 && !isHidden;
  return group(
    [
      valency === 'zero' ? drawWash(box, 'a') : rectangle(box, { paint: 'sheet' }),
      drawName(row.counted, [`p${p}`, 'counts']),
      isHidden
        ? card(
            inset(cell(enclose(...slots), enclose(row.counted, row.senders)), 2, 6),
            bold(`only p${p} knows`),
            {
              paint: 'ink',
            },
          )
        : range(3).map((slot) =>
            tile(cell(slots[slot]!, row.counted), counted[slot] ?? null, size, {
              isNew: slot === 2 && isNew,
            }),
          ),
      !isHidden &&
        senders.map((name, slot) =>
          label(cell(slots[slot]!, row.senders), name, { paint: 'soft' }),
        ),
      line([box.x, row.gap.y + 2], [box.x + box.width, row.gap.y + 2], { paint: 'sheet' }),
      drawName(row.next, ['next', 'votes']),
      forecastVotes(state).map((vote, q) => [
        tile(cell(slots[q]!, row.next), vote, size, {
          look: q === p && isHidden ? 'hidden' : 'vote',
          isNew: q === p && isNew,
        }),
        label(cell(slots[q]!, row.names), `p${q}`, { paint: 'soft' }),
      ]),
      drawSymbol(cell(names.x + 10, row.valency), { kind: 'valency', valency, radius: 8 }),
      label(cell(names.x + 26, row.valency), bold(formatValency(valency)), {
        anchor: 'start',
        isLarge: !canvas.isNarrow,
      }),
    ],
    { id },
  );
}
