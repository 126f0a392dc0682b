import type { Paint } from '#drawing/paints.ts';
import { type Box, columns, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { card, type Drawing, label, rectangle } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import type { State } from './engine.ts';
import {
  ANN,
  type Chat,
  isEarly,
  isFinished,
  judge,
  NAMES,
  ORDER_NAMES,
  ORDERS,
  SENDERS,
  summarize,
  TEXTS,
} from './model.ts';

/** Width of each message. */
const WIDTHS = [54, 36, 60] as const;
const GAP = 4;

export const getSenderPaint = (message: number): Paint => (SENDERS[message] === ANN ? 'a' : 'b');

function drawScreen(box: Box, chat: Chat, node: number): Drawing {
  const screen = chat.screens[node]!;
  const [name, ...places] = columns(box, [16, ...screen.map((message) => WIDTHS[message]!)], 1);
  return [
    label(name, NAMES[node]![0]!, { paint: 'soft' }),
    screen.map((message, i) => {
      const isWrong = isEarly(chat, { message, node });
      return card(places[i]!, TEXTS[message]!, {
        paint: isWrong ? 'failed' : getSenderPaint(message),
        outline: 'clear',
        isBold: isWrong,
      });
    }),
  ];
}

/** Draws a card for each order, with the three screens once that order has run. */
export function drawCards(
  { pick, isNarrow }: Canvas,
  area: Box,
  { config, chat, results }: State,
): Drawing {
  const orders = ORDERS.filter(
    (order) => config.order === 'each' || order === chat.order || results[order],
  );
  const boxes = rows(area, pick(1, 2), GAP).flatMap((row) => columns(row, pick(4, 2), GAP));
  return orders.map((order, i) => {
    const box = boxes[i]!;
    const row = rows(box, { title: pick(28, 21), screens: '1fr', summary: pick(26, 3) });
    const shown = order === chat.order ? chat : results[order];
    if (!shown)
      return [
        rectangle(box, { paint: 'clear', outline: 'sheet', isDashed: true }),
        label(row.title, ORDER_NAMES[order]),
      ];
    return [
      rectangle(box, { outline: shown === chat ? 'plain' : 'clear' }),
      label(row.title, bold(ORDER_NAMES[order])),
      rows(row.screens, NAMES.length, 2).map((screen, node) => drawScreen(screen, shown, node)),
      isFinished(shown) &&
        !isNarrow &&
        label(row.summary, summarize(shown), { paint: judge(shown).causal ? 'plain' : 'bad' }),
    ];
  });
}
