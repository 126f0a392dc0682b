import { range } from 'd3-array';
import { formatCount } from '#core/format.ts';
import { anchor, type Box, cell, centre, columns, inset, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { arrow, card, type Drawing, label, rectangle, type Style } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { type CacheState, getKernelState } from './engine.ts';
import { countDiskReads, PAGE_CACHE_SIZE, TABLE_PAGES } from './page-cache.ts';
import { listRules } from './view.ts';

export const POOL_HEIGHT = 292;
const RULE_HEIGHT = 62;
const HEADING = { anchor: 'start', isBold: true } as const;

interface Page extends Style {
  readonly name: string;
}

/** The two stores stand right of the pool, or on a phone below it. */
function layOutKernel(canvas: Canvas) {
  const { pool, misses, stores } = canvas.pick(columns, rows)(canvas, {
    pool: canvas.pick(326, POOL_HEIGHT),
    misses: canvas.pick(110, 26),
    stores: '1fr',
  });
  return {
    pool,
    misses,
    ...rows(inset(stores, 0, canvas.pick(8, 0)), {
      cache: '1fr',
      reads: canvas.pick(56, 26),
      disk: '1fr',
    }),
  };
}

function drawStore(
  canvas: Canvas,
  box: Box,
  name: string,
  note: string,
  pages: readonly Page[],
): Drawing {
  const { title, body } = rows(inset(box, 4, 0), { title: 24, body: canvas.pick(78, 43) });
  const slots = rows(body, canvas.pick(3, 2), 3).flatMap((row) =>
    columns(row, canvas.pick(8, 12), 2),
  );
  return [
    rectangle(box, { paint: 'sheet' }),
    label(inset(title, 2), name, HEADING),
    label(inset(title, 2), bold(note, 'accent'), { anchor: 'end' }),
    pages.map(({ name, ...style }, i) => card(slots[i]!, name, style)),
  ];
}

/** Draws the path of the pool's misses, with the number of reads on each part of it. */
function drawPaths(canvas: Canvas, state: CacheState): Drawing {
  const { loads, latest, diskReads } = getKernelState(state);
  const { pool, misses, cache, reads, disk } = layOutKernel(canvas);
  const getStyle = (count: number): Style => ({
    paint: count > 0 ? 'active' : 'soft',
    isBold: true,
  });
  const drawBesideArrow = (gap: Box, text: string): Drawing =>
    label(anchor(centre(gap), 'right', 10), text, HEADING);
  const isDirect = state.config.io === 'direct';
  const source = isDirect ? disk : cache;
  const diskText = formatCount(diskReads, 'disk read');
  const missText = formatCount(loads.length, 'miss', 'misses');
  const way = centre(cell(misses, source));
  const wideNote = isDirect
    ? label(anchor(way, 'bottom', 24), [missText, diskText], { isBold: true })
    : label(anchor(way, 'top', 13), bold(missText));
  return [
    !isDirect && arrow(disk, cache, getStyle(countDiskReads(latest))),
    (!isDirect || canvas.isNarrow) && drawBesideArrow(reads, diskText),
    arrow(source, canvas.pick(cell(pool, source), pool), getStyle(latest.length)),
    canvas.pick(wideNote, drawBesideArrow(misses, missText)),
  ];
}

/** Draws the kernel's page cache and the disk. */
export function drawKernel(canvas: Canvas, state: CacheState): Drawing {
  const { pool, cache, disk } = layOutKernel(canvas);
  const { cached, cachedTwice, latest } = getKernelState(state);
  const twice = cachedTwice.length > 0 ? `${cachedTwice.length} cached twice` : '';
  const cachePages = range(PAGE_CACHE_SIZE).map((i): Page => {
    const name = cached[i];
    if (!name) return { name: '', paint: 'well' };
    return {
      name,
      paint: cachedTwice.includes(name) ? 'accent' : 'data',
      id: `cache ${name}`,
      from: `disk ${name}`,
    };
  });
  const diskPages = TABLE_PAGES.map((name): Page => {
    const isRead = latest.some(({ page, source }) => page === name && source === 'disk');
    return { name, paint: isRead ? 'active' : 'soft', id: `disk ${name}` };
  });
  return [
    label(rows(pool, { title: 24 }).title, 'Buffer pool', HEADING),
    drawStore(
      canvas,
      cache,
      'Kernel’s page cache',
      state.config.io === 'direct' ? 'bypassed' : twice,
      cachePages,
    ),
    drawStore(canvas, disk, 'Table on disk', '', diskPages),
    drawPaths(canvas, state),
  ];
}

/** Draws the policy's rules right of the pool. A phone has no room for them. */
export function drawRules(canvas: Canvas, state: CacheState): Drawing {
  if (canvas.isNarrow) return null;
  const rules = listRules(state);
  const { aside } = columns(canvas, { pool: '11fr', aside: '9fr' });
  const { title, body } = rows(inset(aside, 0, 12), { title: 34, body: '1fr' });
  const boxes = rows(
    body,
    rules.map(() => RULE_HEIGHT),
    10,
  );
  return [
    label(title, 'Rules', { ...HEADING, isLarge: true }),
    rules.map(([condition, effect, wasApplied], i) => [
      rectangle(boxes[i]!, wasApplied ? { paint: 'current', isBold: true } : { paint: 'well' }),
      label(inset(boxes[i]!, 12), [bold(condition), { text: effect, paint: 'soft' }], {
        anchor: 'start',
        lineHeight: 20,
      }),
    ]),
  ];
}
