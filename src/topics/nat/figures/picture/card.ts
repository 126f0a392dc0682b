import { measureText } from '#drawing/text-width.ts';
import { type Box, boxAround, boxBetween, getDistance, getOverlap, mix } from './geometry.ts';
import {
  type Card,
  type Header,
  type Label,
  type Orientation,
  type Scene,
  type Token,
  WIDTHS,
} from './scene.ts';

/** Size of a header card, and the place beside its packet where it hides the least. */

/** Measures of a card's text, in `em`. */
export const CARD = { padding: 0.5, line: 1.28, name: 2.15 } as const;
/** CSS pixels of one `em` when a card is placed. It leaves some room for a slide's larger text. */
const EM_PX: Readonly<Record<Orientation, number>> = { wide: 13.2, narrow: 12.4 };

/** `letter-spacing` of an address in `HeaderCard.svelte`, in `em`. */
const ADDRESS_SPACING = -0.035;

/** Returns the width of an address on a card, in `em`. */
export const measureAddress = (address: string): number =>
  measureText(address, 1, { isMono: true }) + address.length * ADDRESS_SPACING;

function measure({ title, fields, payload }: Header, isWrapped: boolean) {
  const values = fields.flatMap(({ value, rewritten }) => [
    value,
    ...(rewritten ? [rewritten] : []),
  ]);
  const payloadWidths = payload
    ? [measureText(`${payload.text} `, 1), measureAddress(payload.address)]
    : [];
  const widths = [
    measureText(title, 1, { isBold: true }),
    ...values.map((value) => CARD.name + measureAddress(value)),
    ...(isWrapped ? payloadWidths : [payloadWidths.reduce((sum, each) => sum + each, 0)]),
  ];
  const lines = 1 + values.length + (payload ? 1.2 + Number(isWrapped) : 0);
  return {
    width: Math.max(...widths) + 2 * CARD.padding + 0.2,
    height: lines * CARD.line + CARD.padding,
  };
}

function getLabelBox({ x, y, dx = 0, text, suffix = '', anchor }: Label, em: number): Box {
  const width = (text.length + suffix.length) * em * 0.6;
  const shift = { start: 0, middle: 0.5, end: 1 }[anchor];
  return { x: x + dx - width * shift, y: y - em, width, height: em + 3 };
}

/** Lists what a card should not cover, each with the cost of covering one pixel of it. */
function listObstacles(scene: Scene, em: number): readonly (readonly [Box, number])[] {
  const weigh = (cost: number, boxes: readonly Box[]) => boxes.map((box) => [box, cost] as const);
  const pipeParts = scene.pipes.flatMap(({ from, to }) =>
    [0.2, 0.45, 0.7, 0.9].map((share) => boxAround(mix(from, to, share), 30, 30)),
  );
  return [
    ...weigh(
      30,
      scene.labels.map((label) => getLabelBox(label, em)),
    ),
    ...weigh(
      30,
      scene.holes.map((hole) => boxAround(hole, 66, 28)),
    ),
    ...weigh(
      30,
      [...scene.tokens, ...scene.crosses].map((each) => boxAround(each, 32, 28)),
    ),
    ...weigh(
      8,
      scene.nodes.map((node) => boxAround(node, 38, node.host ? 64 : 30)),
    ),
    ...weigh(2, pipeParts),
    ...weigh(
      1,
      scene.funnels.map(({ corners: [hole, start, end] }) =>
        boxBetween(mix(start!, hole!, 0.6), end!),
      ),
    ),
    ...weigh(
      0.5,
      scene.areas.filter(({ kind }) => kind === 'server'),
    ),
  ];
}

/** Gaps between a packet and the nearer edge of its card that are tried, in CSS pixels. */
const GAPS = [20, 34, 52, 76, 104];
/** Cost of one pixel between a packet and its card. */
const DISTANCE_COST = 9;

/** Places a header beside its packet. `reserved` are the boxes of buttons over the picture. */
export function placeCard(
  scene: Scene,
  orientation: Orientation,
  packet: Token,
  header: Header,
  reserved: readonly Box[],
): Card {
  const [em, pictureWidth] = [EM_PX[orientation], WIDTHS[orientation]];
  const isWrapped = orientation === 'narrow' || header.fields.length < 2;
  const size = measure(header, isWrapped);
  const [width, height] = [size.width * em, size.height * em];
  const obstacles = [...listObstacles(scene, em), ...reserved.map((box) => [box, 8] as const)];
  const room = pictureWidth - width;
  const lefts = [
    (packet.x / pictureWidth) * room,
    ...[-1, 1].flatMap((sign) =>
      [-width / 4, -16, 22, 48, 84].map((gap) => packet.x - width / 2 + sign * (width / 2 + gap)),
    ),
  ];
  const tops = [...GAPS.flatMap((gap) => [gap, -gap - height]), -height / 2, -12, 12 - height];
  let best = { cost: Number.POSITIVE_INFINITY, x: 0, y: 0 };
  for (const x of new Set(lefts.map((left) => Math.max(0, Math.min(room, left))))) {
    for (const top of tops) {
      const y = Math.max(0, Math.min(scene.height - height, packet.y + top));
      const box = { x, y, width, height };
      const centre = { x: x + width / 2, y: y + height / 2 };
      const cost = obstacles.reduce(
        (sum, [obstacle, weight]) => sum + weight * getOverlap(box, obstacle),
        DISTANCE_COST * getDistance(packet, centre),
      );
      if (cost < best.cost) best = { cost, x, y };
    }
  }
  const isAbove = best.y + height / 2 < packet.y;
  const x = Math.round((best.x / room) * pictureWidth);
  const y = Math.round(best.y + (isAbove ? height : 0));
  const stemEnd = {
    x: Math.max(best.x + width / 4, Math.min(best.x + (3 * width) / 4, packet.x)),
    y: Math.max(best.y + 12, Math.min(best.y + height - 12, packet.y)),
  };
  return { ...header, ...size, stemEnd, id: `card ${packet.id}`, x, y, packet, isAbove, isWrapped };
}
