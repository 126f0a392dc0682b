import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { formatCount } from '#core/format.ts';
import { anchor, type Box, beside, boxAt, type Point } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  curve,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
  type Shape,
  shade,
} from '#drawing/sketch/shapes.ts';
import { firstThatFits } from '#drawing/sketch/text.ts';
import { getProtection, getTime, type StampedeState } from './engine.ts';
import { countQueries, END_MS, EXPIRY_MS, getFirstMiss, getRefill, listRequests } from './model.ts';

const TITLES = {
  none: 'No protection: every miss asks the database',
  shared: 'Shared query: the first miss asks, the others wait',
  stale: 'Stale value: the old value fills the gap',
  early: 'Early refresh: the new value arrives before the expiry',
};
const PAINTS = { hit: 'done', miss: 'failed', wait: 'active', stale: 'data' } as const;
const ROW_HEIGHT = 184;
const MIN_FACE_SIZE = 14;

/** Heights within the row of one cache. */
const Y = { title: 15, clients: 40, sent: 44, cache: 81, expiry: 110, result: 134, database: 156 };
const CACHE_HEIGHT = 22;

const scaleTime = (canvas: Canvas) => scaleLinear([0, 500], [canvas.pick(84, 60), canvas.width]);

const placePeriod = (left: number, right: number, top: number): Box =>
  beside([left, top + Y.cache], 'right', [right - left, CACHE_HEIGHT]);

/** Draws a period in which the key is cached, with the longest name that fits. */
const drawCached = (left: number, right: number, top: number): Shape =>
  card(placePeriod(left, right, top), firstThatFits('cached', 'key', ''), { paint: 'done' });

function drawRequests(canvas: Canvas, state: StampedeState, cache: number, now: number): Drawing {
  const { config } = state;
  const top = cache * ROW_HEIGHT;
  const toX = scaleTime(canvas);
  const protection = getProtection(state, cache);
  const size = Math.min(16, (toX(config.intervalMs) - toX(0)) * 0.75);
  const database = toX(220);
  const requests = listRequests(config, protection, END_MS);
  const shapes = requests.map(({ time, outcome, startsQuery }) => {
    const x = toX(time);
    const paint = startsQuery && time === getFirstMiss(config) ? 'plain' : PAINTS[outcome];
    const client = rectangle(boxAt([x, top + Y.clients], [size, size]), {
      paint: time > now ? 'soft' : 'dark',
      isRound: true,
    });
    if (time > now) return [client];
    const style = { paint, isBold: size > 10 } as const;
    if (startsQuery)
      return [
        curve(`M${x} ${top + Y.sent}v50L${database + (x - database) / 10} ${top + 142}`, style),
        client,
      ];
    if (outcome === 'hit')
      return [(size > 10 ? arrow : line)([x, top + Y.sent], [x, top + 67], style), client];
    return [
      line([x, top + Y.sent], [x, top + Y.cache], style),
      client,
      rectangle(boxAt([x, top + Y.cache], [size, size]), { paint, isRound: outcome === 'wait' }),
    ];
  });
  if (size < MIN_FACE_SIZE) return shapes;
  const eyes = requests
    .filter(({ time }) => time <= now)
    .map(({ time }) => `M${toX(time) - 4.5} ${top + 37}h3v4h-3zm6 0h3v4h-3z`);
  return [shapes, shade(eyes.join(''), { paint: 'sheet' })];
}

function drawCache(canvas: Canvas, state: StampedeState, cache: number, now: number): Drawing {
  const top = cache * ROW_HEIGHT;
  const toX = scaleTime(canvas);
  const protection = getProtection(state, cache);
  const width = canvas.width;
  const refill = protection === 'early' ? EXPIRY_MS : getRefill(state.config);
  const queries = countQueries(state.config, protection, now);
  const [start, expiry, refilled, database] = [toX(-10), toX(EXPIRY_MS), toX(refill - 5), toX(220)];
  const databaseWidth = 64 + queries * canvas.pick(4, 1);
  const store = boxAt([database, top + Y.database], [databaseWidth, 30]);
  const shapes: Drawing[] = [
    rectangle({ x: 0, y: top, width, height: ROW_HEIGHT - 6 }, { paint: 'sheet' }),
    label([8, top + Y.title], TITLES[protection], { anchor: 'start', isBold: true }),
    label([8, top + Y.clients], 'Clients', { anchor: 'start', paint: 'soft' }),
    label([8, top + Y.cache], 'Cache', { anchor: 'start', paint: 'soft' }),
    curve(`M${expiry} ${top + 70}H${width - 8}m0 22H${expiry}`, { paint: 'soft', isDashed: true }),
    drawCached(start, expiry, top),
    drawRequests(canvas, state, cache, now),
    machine(anchor(store, 'left', 16), ''),
    card(store, 'Database', { paint: queries > 1 ? 'failed' : 'plain' }),
  ];
  if (protection !== 'early')
    shapes.push(
      line([expiry, top + 92], [expiry, top + 118]),
      label([expiry - 5, top + Y.expiry], 'key expires', { anchor: 'end' }),
    );
  if (queries > 0)
    shapes.push(
      label(
        anchor(store, 'right', 8),
        formatCount(queries, 'query', canvas.pick('identical queries', 'queries')),
        { anchor: 'start', isBold: true, paint: queries > 1 ? 'bad' : 'good' },
      ),
    );
  if (now >= refill)
    shapes.push(
      drawCached(refilled, width - 6, top),
      arrow(
        [database + Math.sign(refilled - database) * (databaseWidth / 2 - 4), store.y],
        [refilled + 4, top + 96],
        { paint: 'good', isBold: true },
      ),
      label(
        [Math.min(width - 8, Math.max(refilled, database) + 110), top + Y.result],
        cache === 0 ? 'first result' : 'one result',
        {
          anchor: 'end',
          paint: 'good',
        },
      ),
    );
  return shapes;
}

/** Draws both caches at the given times, which lie between two frames during a step. */
export const drawStampede = (
  canvas: Canvas,
  state: StampedeState,
  times: readonly number[],
): Drawing => [
  times.map((now, cache) =>
    cache === 1 && getTime(state, cache) < 0
      ? [
          card(
            boxAt([canvas.width / 2, ROW_HEIGHT * 1.5 - 3], [canvas.width - 2, ROW_HEIGHT - 6]),
            'Next: the same requests, with protection',
            { paint: 'soft', isDashed: true },
          ),
        ]
      : drawCache(canvas, state, cache, now),
  ),
  range(0, 500, 100).map((time) => {
    const tick: Point = [scaleTime(canvas)(time), 2 * ROW_HEIGHT];
    return [
      line(anchor(tick, 'top', 5), tick),
      label(anchor(tick, 'bottom', 11), `${time} ms`, { paint: 'soft' }),
    ];
  }),
];
