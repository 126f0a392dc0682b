import { range } from 'd3-array';
import { formatInteger } from '#core/format.ts';
import {
  anchor,
  type Box,
  beside,
  boxAt,
  cell,
  columns,
  inset,
  inside,
  type Point,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  card,
  curve,
  type Drawing,
  label,
  machine,
  rectangle,
  type Style,
  shade,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { drawStages } from './draw-stages.ts';
import type { Rollout } from './engine.ts';
import { LIMIT_PERCENT, STEP_REQUESTS, WEIGHTS } from './model.ts';

const REQUESTS_PER_ROW = 50;
const REQUEST_PITCH = { wide: 7.7, narrow: 4.6 };
const PODS = 10;
const NARROW_POD: Size = [12, 12];
const ROUTER: Size = [62, 50];
/** Thickness of the band of all requests. */
const TRAFFIC = { wide: 40, narrow: 16 };
const MIN_BAND = 1.5;
const EMPTY_VERSION_HEIGHT = 47;
const GAP = 6;

interface Version {
  readonly box: Box;
  readonly isCanary: boolean;
  readonly share: number;
  readonly failed: number;
}

export const getShare = ({ errors, isRestored }: Rollout): number =>
  isRestored ? 0 : (WEIGHTS[errors.length - 1] ?? 0);

/** Draws one square for each request, as a single path, and marks the failed ones. */
function drawRequests(canvas: Canvas, area: Box, count: number, version: Version): Drawing {
  const pitch = REQUEST_PITCH[canvas.layout];
  const side = Math.round(pitch * 0.65);
  const locate = (i: number): Point => [
    area.x + (i % REQUESTS_PER_ROW) * pitch,
    area.y + Math.floor(i / REQUESTS_PER_ROW) * pitch,
  ];
  const square = `h${side}v${side}h-${side}zm${pitch} 0`;
  const path = range(0, count, REQUESTS_PER_ROW)
    .map((first) => `M${locate(first)}${square.repeat(Math.min(REQUESTS_PER_ROW, count - first))}`)
    .join('');
  return [
    version.isCanary ? curve(path, { paint: 'b' }) : shade(path, { paint: 'data' }),
    range(version.failed).map((failure) => {
      // This polynomial permutes the places, because each count has only the factors 2 and 5.
      const place = (10 * failure ** 2 + 317 * failure + 9) % count;
      return rectangle(inset(beside(locate(place), 'bottom-right', [side, side]), -2), {
        paint: 'failed',
      });
    }),
  ];
}

function drawPods(canvas: Canvas, area: Box, { isCanary, share }: Version): Drawing {
  const lanes = columns(area, canvas.pick(3, 4));
  const shelves = rows(
    area,
    range(PODS).map(() => lanes[0]!.width),
  );
  const count = (isCanary ? Math.ceil : Math.floor)((share * PODS) / 100);
  return range(count).map((i) => {
    const place = cell(lanes[i % lanes.length]!, shelves[Math.floor(i / lanes.length)]!);
    const style: Style = isCanary ? { paint: 'b', id: `pod ${PODS - 1 - i}` } : { id: `pod ${i}` };
    return canvas.isNarrow ? rectangle(boxAt(place, NARROW_POD), style) : machine(place, '', style);
  });
}

function drawVersion(canvas: Canvas, version: Version): Drawing {
  const { box, isCanary, share, failed } = version;
  const { title, body } = rows(inset(box, 8, 0), { title: 26, body: '1fr' });
  const { pods, requests } = columns(
    body,
    { pods: canvas.pick(96, 64), requests: '1fr' },
    canvas.pick(24, GAP),
  );
  const name = isCanary ? 'Canary: the new version' : 'Old version';
  const count = (share * STEP_REQUESTS) / 100;
  return [
    rectangle(box, { paint: 'sheet', id: name }),
    label(title, bold(`${name}, ${share}%`), { anchor: 'start', paint: isCanary ? 'b' : 'plain' }),
    label(title, share ? `${failed} of ${formatInteger(count)} failed` : 'no traffic', {
      anchor: 'end',
      paint: failed ? 'bad' : 'plain',
      isBold: failed > 0,
    }),
    share > 0 && drawRequests(canvas, inset(requests, 0, 2), count, version),
    drawPods(canvas, pods, version),
  ];
}

/** Draws a version's part of the traffic as a band from the router. */
function drawBand(canvas: Canvas, router: Box, { box, isCanary, share }: Version): Drawing {
  const all = TRAFFIC[canvas.layout];
  const band = Math.max(MIN_BAND, (share * all) / 100);
  const [x, y] = canvas.pick(anchor(router, 'right'), anchor(router, 'bottom'));
  const [endX, middle] = anchor(box, 'left');
  const endY = middle - band / 2;
  const top = isCanary ? y + all / 2 - band : y - all / 2;
  const left = isCanary ? router.x : router.x + router.width - band;
  const bend = (x + endX) / 2;
  const path = canvas.pick(
    `M${x} ${top}C${bend} ${top} ${bend} ${endY} ${endX} ${endY}v${band}C${bend} ${endY + band} ${bend} ${top + band} ${x} ${top + band}z`,
    `M${left} ${y}V${endY + band}H${endX}v${-band}H${left + band}V${y}z`,
  );
  const paint = isCanary ? 'b' : 'data';
  return [shade(path, { paint }), curve(path, { paint })];
}

function drawRouter(canvas: Canvas, area: Box, router: Box): Drawing {
  const limit: Style = { paint: 'accent', isBold: true };
  if (canvas.isNarrow)
    return [
      machine(router, ''),
      label(anchor(router, 'right', 2 * GAP), 'The router splits 1,000 requests', {
        anchor: 'start',
      }),
      card(inside(area, 'right', [102, 24]), `Error limit: ${LIMIT_PERCENT}%`, limit),
    ];
  const inflow = beside(router, 'left', [router.x - area.x, TRAFFIC.wide]);
  return [
    shade(`M${inflow.x} ${inflow.y}H${router.x}v${inflow.height}H${inflow.x}z`, { paint: 'data' }),
    label(cell(area, beside(router, 'top', [0, 30])), '1,000 requests', { anchor: 'start' }),
    card(router, 'Router', { isBold: true }),
    card(
      inside(area, 'bottom-left', [120, 40]),
      ['Error limit', `${LIMIT_PERCENT}% of requests`],
      limit,
    ),
  ];
}

export function drawRollout(canvas: Canvas, rollout: Rollout): Drawing {
  const row = rows(inset(canvas, 2), {
    header: canvas.pick(0, 40),
    service: canvas.pick(250, 188),
    gap: GAP,
    stages: '1fr',
  });
  const column = columns(row.service, { router: canvas.pick(144, 0), bands: 32, versions: '1fr' });
  const router = canvas.pick(
    boxAt(column.router, ROUTER),
    inside(inset(row.header, 3), 'left', [20, 16]),
  );
  const share = getShare(rollout);
  // The canary's box keeps room for a tenth of the requests.
  const oldRows = (STEP_REQUESTS * (100 - Math.max(10, share))) / 100 / REQUESTS_PER_ROW;
  const [old, canary] = rows(
    column.versions,
    [EMPTY_VERSION_HEIGHT + oldRows * REQUEST_PITCH[canvas.layout], '1fr'],
    GAP,
  );
  const versions: Version[] = [
    { box: old, isCanary: false, share: 100 - share, failed: 0 },
    { box: canary, isCanary: true, share, failed: share && rollout.errors.at(-1)! },
  ];
  return [
    versions.map((version) => [
      version.share > 0 && drawBand(canvas, router, version),
      drawVersion(canvas, version),
    ]),
    drawRouter(canvas, canvas.pick(column.router, row.header), router),
    drawStages(canvas, row.stages, rollout),
  ];
}
