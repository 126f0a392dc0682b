import type { Paint } from '#drawing/paints.ts';
import type { Point } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import type { Layout } from '#drawing/sketch/layouts.ts';
import { type Drawing, label } from '#drawing/sketch/shapes.ts';
import {
  getLargestShare,
  KEY_LABELS,
  KEYS,
  listArcs,
  measureClockwise,
  type Ring,
  SERVER_NAMES,
} from './ring.ts';
import {
  countKeys,
  getMoves,
  getRing,
  listServers,
  lookUp,
  nameServers,
  type RingState,
} from './state.ts';

export const SERVER_PAINTS: readonly Paint[] = ['a', 'b', 'c', 'e', 'd'];
export const BAND_PX = 40;

/** Centre of the ring, and the radius of the middle of its band. */
export function placeRing(
  { handles }: RingState,
  layout: Layout,
): { x: string; y: number; radius: number } {
  if (handles.length > 0) return { x: '50%', y: 188, radius: layout === 'wide' ? 126 : 114 };
  return layout === 'wide' ? { x: '30.5%', y: 192, radius: 126 } : { x: '50%', y: 154, radius: 96 };
}

/** Converts a position on the ring to pixels from its centre. */
export function toOffset(position: number, radius: number): Point {
  const angle = (position / 50) * Math.PI;
  const round = (length: number): number => Math.round(length * 100) / 100;
  return [round(radius * Math.sin(angle)), round(-radius * Math.cos(angle))];
}

/** Converts pixels from the centre to the nearest whole position. */
export const fromOffset = ([x, y]: Point): number =>
  Math.round((Math.atan2(x, -y) * 50) / Math.PI + 100) % 100;

/** Returns the offset of a key. Close neighbours alternate between the edges of the band. */
export function placeKey(key: number, radius: number, spread = 9): Point {
  const isCrowded = KEYS.some((other, i) => i !== key && Math.abs(other - KEYS[key]!) < 4.2);
  const shift = key % 2 ? spread : -spread;
  return toOffset(KEYS[key]!, radius + (isCrowded ? shift : 0));
}

/** Returns the position of a point's machine, which gives way to a close successor. */
export function placeMachine(ring: Ring, position: number): number {
  const isCrowded = ring.some((next) => next.position > position && next.position - position < 3);
  return isCrowded ? position - 3 : position;
}

export const traceArc = (start: number, length: number, radius: number): string =>
  `M${toOffset(start, radius)}A${radius} ${radius} 0 ${Number(length > 50)} 1 ${toOffset(start + length, radius)}`;

/** Returns one path for all arcs of a server. */
export const traceShare = (ring: Ring, server: number, radius: number): string =>
  listArcs(ring, server)
    .map(({ start, length }) => traceArc(start, length, radius))
    .join('');

/** Returns the distance from the key that is looked up to its last server. */
export const measureWalk = (state: RingState): number =>
  measureClockwise(KEYS[state.key]!, lookUp(state).at(-1)!.position);

const GUIDE = [
  ['The ring', 'has all hashes from 0 to 99.'],
  ['A key', 'is placed at its hash.'],
  ['A server', 'is placed at the hash of its name.'],
] as const;

/** Explains the parts of the ring, in the place that modulo hashing takes later. */
export function drawGuide(canvas: Canvas): Drawing {
  const [x, top, pitch] = canvas.pick([456, 124, 60], [4, 318, 44]);
  return GUIDE.map(([part, meaning], i) => [
    label([x, top + i * pitch], part, { anchor: 'start', isBold: true }),
    label([x, top + i * pitch + 19], meaning, { anchor: 'start' }),
  ]);
}

/** Returns the lines in the middle of the ring, the headline first. */
export function summarize(state: RingState): readonly string[] {
  switch (state.focus) {
    case 'none':
      return ['16 keys', 'each on the next', 'server clockwise'];
    case 'lookup':
      return [
        `Key ${KEY_LABELS[state.key]}`,
        `is on ${nameServers(lookUp(state).map(({ server }) => server))}`,
      ];
    case 'counts': {
      const counts = countKeys(state);
      const entries = listServers(state).map(
        (server, i) => `${SERVER_NAMES[server]}: ${counts[i]}`,
      );
      return ['Keys', entries.slice(0, 2).join(', '), entries.slice(2).join(', ')];
    }
    case 'moves': {
      const { onRing, targets } = getMoves(state);
      return [
        `${onRing.length} of 16`,
        'keys move',
        onRing.length > 0 ? `to ${nameServers(targets)}` : '',
      ];
    }
    case 'shares':
      return [
        `${Math.round(getLargestShare(getRing(state)))}%`,
        'belongs to the',
        'busiest server',
      ];
  }
}
