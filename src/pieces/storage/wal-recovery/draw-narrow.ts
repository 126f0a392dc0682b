import {
  anchor,
  type Box,
  boxAt,
  cell,
  centre,
  columns,
  enclose,
  inset,
  rows,
  type Size,
  yRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  type Drawing,
  label,
  line,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { getCommittedValue, getSum, isCorrupt, isRecovering, type WalState } from './database.ts';
import { PAGES } from './log.ts';
import { countPasses, type Frames, getRecordLook, listRecords, PASSES, viewVisit } from './view.ts';

const ROW_HEIGHT = 32;
const VISIT: Size = [51, 22];
const NOTE = { paint: 'soft', anchor: 'start' } as const;

function dividePages(row: Box) {
  const column = columns(row, { name: 59, pages: '1fr', sum: 46 });
  return { ...column, pages: columns(column.pages, PAGES.length, 7) };
}

function drawPages(row: Box, state: WalState, place: 'memory' | 'disk'): Drawing {
  const isDisk = place === 'disk';
  const { name, pages, sum } = dividePages(row);
  if (!isDisk && state.crashCount > 0 && !state.analysis)
    return [
      label(name, place, NOTE),
      card(enclose(...pages), bold('lost in the crash'), { paint: 'bad', isDashed: true }),
    ];
  const isJudged = isCorrupt(state) || (isDisk && isRecovering(state));
  return [
    label(name, place, NOTE),
    state[place].map(({ value, lsn }, page) => {
      let look: Style = isDisk ? { paint: 'data' } : getRecordLook(state.log[lsn - 1]);
      if (isJudged && value !== getCommittedValue(state, page)) look = { paint: 'bad' };
      return card(pages[page]!, bold(`${value}`), {
        ...look,
        id: `${place} ${page} ${lsn}`,
        from: isDisk ? `memory ${page} ${lsn}` : `record ${lsn}`,
      });
    }),
    label(sum, bold(`${getSum(state[place])}`)),
  ];
}

/** Draws a column for each pass of recovery. `area` ends at the crash. */
function drawPasses(area: Box, state: WalState, getY: (lsn: number) => number): Drawing {
  if (!state.analysis) return null;
  const { start, redo, undo } = state.analysis;
  const [, crashY] = yRange(area);
  const lanes = columns(area, PASSES.length, 4);
  const spans = [
    state.log[0] && [getY(start), crashY],
    redo[0] && [getY(redo[0].lsn), crashY],
    undo[0] && [crashY, getY(undo.at(-1)!.lsn) - VISIT[1]],
  ] as const;
  return [
    lanes.slice(0, countPasses(state)).map((lane, pass) => {
      const [x] = centre(lane);
      const span = spans[pass];
      return [
        label(anchor(lane, 'top', 11), bold(PASSES[pass]!)),
        rectangle(lane, { paint: 'well' }),
        span && arrow([x, span[0]!], [x, span[1]!]),
      ];
    }),
    state.visits.map((visit) => {
      const { pass, motion, look, text } = viewVisit(state, visit);
      return card(boxAt([centre(lanes[pass]!)[0], getY(visit.record.lsn)], VISIT), bold(text), {
        ...look,
        ...motion,
      });
    }),
  ];
}

/** Draws the pages above a log that runs downwards, with a column for each pass of recovery. */
export function drawNarrow(canvas: Canvas, frames: Frames): Drawing {
  const { state } = frames.at(-1)!;
  const { original, added } = listRecords(frames);
  const records = [...original, ...added];
  const row = rows(canvas, { names: 16, memory: 27, disk: 27, gap: 6, titles: 13, log: '1fr' }, 5);
  const column = columns(row.log, { lsn: 26, log: 142, passes: '1fr' }, 3);
  const slots = rows(
    row.log,
    records.map(() => ROW_HEIGHT),
  );
  const getY = (lsn: number): number =>
    row.log.y + (records.findIndex((record) => record.lsn === lsn) + 0.5) * ROW_HEIGHT;
  const beforeCrash = { ...row.log, height: original.length * ROW_HEIGHT };
  const crashEnd = anchor(beforeCrash, 'bottom-right');
  const names = dividePages(row.names);
  return [
    names.pages.map((box, page) => label(box, bold(`Page ${PAGES[page]}`))),
    label(names.sum, 'sum', { paint: 'soft' }),
    label(row.titles, 'LSN', NOTE),
    label(cell(column.log, row.titles), bold('Log')),
    rectangle(column.log, { paint: 'well' }),
    records.map(({ id, lsn, lines, look }, i) => [
      label(cell(column.lsn, slots[i]!), bold(`${lsn ?? 'lost'}`)),
      card(inset(cell(column.log, slots[i]!), 2, 3), bold(lines.join(' ')), { ...look, id }),
    ]),
    drawPages(row.memory, state, 'memory'),
    drawPages(row.disk, state, 'disk'),
    drawPasses(cell(column.passes, beforeCrash), state, getY),
    state.crashCount === 0
      ? label(
          { ...inset(column.passes, 6), height: ROW_HEIGHT },
          ['T1 moves 30 from A to B.', 'T2 moves 50 from A to C.'],
          NOTE,
        )
      : [
          line(anchor(beforeCrash, 'bottom-left'), crashEnd, { paint: 'bad', thickness: 3 }),
          label(anchor(crashEnd, 'bottom', 12), bold('crash'), { anchor: 'end', paint: 'bad' }),
        ],
  ];
}
