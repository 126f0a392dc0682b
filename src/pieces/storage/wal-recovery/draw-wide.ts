import {
  anchor,
  type Box,
  beside,
  boxAt,
  cell,
  enclose,
  type Point,
  type Size,
  xRange,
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
import { bold, firstThatFits } from '#drawing/sketch/text.ts';
import { getCommittedValue, getSum, isCorrupt, TOTAL, type WalState } from './database.ts';
import { isCompensation, PAGES } from './log.ts';
import {
  countPasses,
  type Frames,
  getRecordLook,
  listRecords,
  PASSES,
  type RecordView,
  viewVisit,
} from './view.ts';

/** The log until the crash, which is also the time axis. */
const LOG: Box = { x: 77, y: 184, width: 448, height: 58 };
const [LEFT, CRASH_X] = xRange(LOG);
const TITLE_Y = 9;
const SUM_Y = 157;
/** Widths of a record that was written before the crash, and of one that recovery adds. */
const [SLOT, ADDED_SLOT] = [58.5, 84];
const BAR_HEIGHT = 18;
const VALUE_WIDTH = 35;
/** Width from which a bar has room for a remark. */
const LABELLED_WIDTH = 210;
const RESULT: Size = [40, 28];
const RESULT_PITCH = 59;
const VISIT: Size = [52, 24];
const HEADING = { anchor: 'start', isBold: true } as const;
const SIDE_NOTE = { anchor: 'end', paint: 'soft' } as const;

const getPageY = (page: number): number => 42 + 45 * page;
const getPassY = (pass: number): number => 268 + 42 * pass;
const getSlotX = (slot: number): number => LEFT + (slot + 0.5) * SLOT;
const getAddedX = (slot: number): number => CRASH_X + 7 + (slot + 0.5) * ADDED_SLOT;

/** Returns the LSN of the first commit whose change a version of a page lacks. */
function findMissedCommit({ log }: WalState, page: number, lsn: number): number | undefined {
  const writers = log.flatMap((record) =>
    record.kind === 'change' && record.page === page && record.lsn > lsn ? record.transaction : [],
  );
  return log.find((record) => record.kind === 'commit' && writers.includes(record.transaction))
    ?.lsn;
}

/** Marks a version's bar from the commit whose change it lacks. */
function drawMissedChange(bar: Box, lsn: number): Drawing {
  const box = enclose(
    [Math.max(bar.x + VALUE_WIDTH, getSlotX(lsn - 1)), bar.y],
    anchor(bar, 'bottom-right'),
  );
  return card(box, firstThatFits(bold('lacks a committed change'), ''), { paint: 'bad' });
}

/** Draws a page's values in one place until the first crash, with the log as the time axis. */
function drawHistory(frames: Frames, page: number, place: 'memory' | 'disk'): Drawing {
  const { state } = frames.at(-1)!;
  const isDisk = place === 'disk';
  const y = getPageY(page) - (isDisk ? 0 : BAR_HEIGHT + 2);
  const middle = y + BAR_HEIGHT / 2;
  const versions = frames
    .map((frame) => frame.state)
    .filter(
      (each, i, all) => each.crashCount === 0 && each[place][page] !== all[i - 1]?.[place][page],
    )
    .map((each) => ({
      ...each[place][page]!,
      log: each.log,
      x: LEFT + (each.log.length && each.log.length + (isDisk ? 0.1 : -0.45)) * SLOT,
    }));
  const bars = versions.map(({ value, lsn, log, x }, i) => {
    const bar = { x, y, width: (versions[i + 1]?.x ?? CRASH_X) - x - 1.5, height: BAR_HEIGHT };
    const isWrong =
      isDisk &&
      state.crashCount > 0 &&
      i === versions.length - 1 &&
      value !== getCommittedValue(state, page);
    const missed = isWrong ? findMissedCommit(state, page, lsn) : undefined;
    const isAhead = isWrong && !missed;
    const isFlushed = isDisk && i > 0;
    const hasRoom = bar.width > LABELLED_WIDTH;
    const look: Style = isDisk ? { paint: isAhead ? 'bad' : 'data' } : getRecordLook(log[lsn - 1]);
    const remark: Point = [x + VALUE_WIDTH, middle];
    return [
      rectangle(bar, look),
      label([x + 5, middle], `${value}`, {
        ...HEADING,
        ...look,
        id: `${place} ${page} ${lsn}`,
        from: isDisk ? `memory ${page} ${lsn}` : `record ${lsn}`,
      }),
      missed !== undefined && drawMissedChange(bar, missed),
      isAhead && hasRoom && label(remark, 'not committed', { ...HEADING, ...look }),
      isAhead &&
        !hasRoom &&
        x - versions[i - 1]!.x > 3.1 * SLOT &&
        label(anchor(bar, 'left', 7), bold('not committed:'), { anchor: 'end', paint: 'data' }),
      isFlushed && arrow([x, y - 8], [x, y + 6]),
      isFlushed && !isWrong && hasRoom && label(remark, 'flushed', { anchor: 'start', ...look }),
    ];
  });
  return [label([LEFT - 5, middle], place, SIDE_NOTE), bars];
}

/** Draws the pages as recovery found them, after redo, and after undo. */
function drawResults(frames: Frames): Drawing {
  const { state } = frames.at(-1)!;
  const results = [
    ['on disk', frames.findLast(({ action }) => action?.type === 'crash')!.state],
    ['redo', frames.findLast((frame) => frame.state.visits.at(-1)?.outcome !== 'undo')!.state],
    ['undo', state],
  ] as const;
  const visit = state.visits.at(-1);
  return results.slice(0, Math.max(1, countPasses(state))).map(([name, { memory }], i) => {
    const x = CRASH_X + (i + 0.6) * RESULT_PITCH;
    const sum = getSum(memory);
    const pages = memory.map(({ value }, page) => {
      const box = boxAt([x, getPageY(page)], RESULT);
      const isCurrent = visit?.outcome === name && visit.record.page === page;
      const isWrong = (i === 0 || isCorrupt(state)) && value !== getCommittedValue(state, page);
      let look: Style = isWrong ? { paint: 'bad' } : { outline: 'soft' };
      if (isCurrent) look = { paint: 'active', from: `record ${visit.record.lsn}` };
      return [
        card(box, bold(`${value}`), { ...look, id: `${name} ${page} ${value}` }),
        i > 0 && arrow({ ...box, x: box.x - RESULT_PITCH }, box),
      ];
    });
    return [
      label([x, TITLE_Y], name, { paint: 'soft' }),
      pages,
      label([x, SUM_Y], bold(`${i === 0 ? 'sum ' : ''}${sum}`, sum === TOTAL ? 'good' : 'bad')),
    ];
  });
}

function drawRecord({ id, lsn, lines, look }: RecordView, x: number, width: number): Drawing {
  const box = boxAt(cell(x, LOG), [width - 2, LOG.height]);
  const wrapped = lines.flatMap((text) => (text === 'checkpoint' ? ['check-', 'point'] : text));
  return [
    label(anchor(box, 'top', 9), `${lsn ?? 'lost'}`, {
      paint: lsn ? 'plain' : 'bad',
      isBold: true,
    }),
    card(
      box,
      wrapped.map((text) => bold(text)),
      { ...look, id },
    ),
  ];
}

function drawLog(frames: Frames): Drawing {
  const { original, added } = listRecords(frames);
  return [
    label(cell(0, LOG), 'Log', HEADING),
    rectangle(LOG, { paint: 'well' }),
    original.length > 0 && label(anchor(LOG, 'top-left', 9), 'LSN', SIDE_NOTE),
    original.map((record, slot) => drawRecord(record, getSlotX(slot), SLOT)),
    added.map((record, slot) => drawRecord(record, getAddedX(slot), ADDED_SLOT)),
  ];
}

function drawPasses(state: WalState): Drawing {
  if (!state.analysis) return null;
  const { start, uncommitted, redo, undo, dirty } = state.analysis;
  const kept = state.log.filter((record) => !isCompensation(record)).length;
  const getX = (lsn: number) => (lsn > kept ? getAddedX(lsn - kept - 1) : getSlotX(lsn - 1));
  const dirtyPages = PAGES.filter((_, page) => dirty[page] !== null).join(', ') || 'none';
  const notes = [
    [
      `Not committed: ${uncommitted.map((each) => `T${each}`).join(', ') || 'none'}`,
      `Dirty pages: ${dirtyPages}`,
    ],
    redo[0] ? ['Repeat history', `from LSN ${redo[0].lsn}`] : 'Nothing to redo',
    undo[0]
      ? ['Restore the old values', `of T${undo[0].transaction}, and log that`]
      : 'No record to undo',
  ];
  const end = CRASH_X - 8;
  const spans = [
    [getSlotX(start - 1), end],
    redo[0] && [getX(redo[0].lsn), end],
    undo[0] && [end, getX(undo.at(-1)!.lsn) - 0.7 * SLOT],
  ];
  return [
    PASSES.slice(0, countPasses(state)).map((name, pass) => {
      const y = getPassY(pass);
      const lane = beside([0, y], 'right', [CRASH_X - 4, 38]);
      const span = spans[pass];
      return [
        card(lane, name, { ...HEADING, paint: 'well' }),
        span && arrow([span[0]!, y], [span[1]!, y]),
        // The visits of compensation records take the place of the note.
        (name !== 'Redo' || !redo.some(isCompensation)) &&
          label(anchor(lane, 'right', 14), notes[pass]!, { anchor: 'start' }),
      ];
    }),
    start > 1 && label([getX(start) - 7, getPassY(0)], 'from the checkpoint', SIDE_NOTE),
    state.visits.map((visit) => {
      const { pass, motion, look, text } = viewVisit(state, visit);
      return card(boxAt([getX(visit.record.lsn), getPassY(pass)], VISIT), bold(text), {
        ...look,
        ...motion,
      });
    }),
  ];
}

/** Draws the pages, the log and the passes of recovery along one time axis. */
export function drawWide(canvas: Canvas, frames: Frames): Drawing {
  const { state } = frames.at(-1)!;
  const { crashCount } = state;
  return [
    label([0, TITLE_Y], 'Pages', HEADING),
    label([LEFT, TITLE_Y], 'T1 moves 30 from A to B. T2 moves 50 from A to C.', {
      paint: 'soft',
      anchor: 'start',
    }),
    drawLog(frames),
    PAGES.map((name, page) => [
      label([0, getPageY(page)], name, HEADING),
      drawHistory(frames, page, 'memory'),
      drawHistory(frames, page, 'disk'),
    ]),
    crashCount > 0 && [
      label(
        [CRASH_X - 4, TITLE_Y],
        bold(crashCount > 1 ? `${crashCount} crashes` : 'crash', 'bad'),
        { anchor: 'end' },
      ),
      line([CRASH_X, 2 * TITLE_Y], [CRASH_X, canvas.height], { paint: 'bad', thickness: 3 }),
      drawPasses(state),
      drawResults(frames),
    ],
  ];
}
