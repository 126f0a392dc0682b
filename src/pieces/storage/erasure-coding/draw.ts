import { columns } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import type { Drawing } from '#drawing/sketch/shapes.ts';
import { drawSums } from './draw-sums.ts';
import { drawXor } from './draw-xor.ts';
import type { ParityState } from './engine.ts';

export function drawParity(canvas: Canvas, { stripe, earlier }: ParityState): Drawing {
  if (stripe.parityCount < 2) return drawXor(canvas, stripe, { hasButtons: true });
  if (!earlier || canvas.isNarrow) return drawSums(canvas, stripe);
  const { xor, sums } = columns(canvas, { xor: 216, sums: '1fr' }, 8);
  return [drawXor(xor, earlier, { hasButtons: false }), drawSums(sums, stripe)];
}
