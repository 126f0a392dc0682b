import { type Box, columns, inset } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { button, card, type Drawing, label, rectangle } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import type { ReplayState } from './engine.ts';
import { hasFailed, runTest } from './model.ts';

/** Draws a tile for the current seed and each of its neighbours. */
export function drawSeeds(canvas: Canvas, row: Box, { config }: ReplayState): Drawing {
  const count = canvas.pick(20, 8);
  const first = config.seed - ((config.seed - 1) % count);
  const { title, tiles } = columns(inset(row, 2, 0), { title: 42, tiles: '1fr' });
  return [
    label(title, bold('Seeds'), { anchor: 'start' }),
    columns(tiles, count).map((tile, i) => {
      const seed = first + i;
      return [
        seed === config.seed && rectangle(inset(tile, -1, 0), { paint: 'accent', isBold: true }),
        card(inset(tile, 1.5, 4), `${seed}`, {
          paint: hasFailed(runTest({ ...config, seed })) ? 'failed' : 'sheet',
        }),
        button(tile, { seed }, { name: `Try seed ${seed}` }),
      ];
    }),
  ];
}
