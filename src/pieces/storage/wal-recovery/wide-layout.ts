import { centreBox, NOTE, PAINTS, type Paint, type SceneBuilder } from '../../kit/scene-builder.ts';
import { getCommittedValue, getSum, isCorrupt, TOTAL, type WalState } from './database.ts';
import { isCompensation, PAGES } from './log.ts';
import {
  countPasses,
  type Frames,
  getRecordLook,
  HEIGHT,
  listRecords,
  PASSES,
  viewVisit,
} from './view.ts';

const LEFT = 11;
const SLOT = 8.35;
const CRASH_X = 75;
const LOG_Y = 213;
const VALUE_WIDTH = 5;
/** Width from which a bar has room for a remark. */
const LABELLED_WIDTH = 30;

const getPageY = (page: number): number => 42 + 45 * page;
const getPassY = (pass: number): number => 268 + 42 * pass;
const getSlotX = (slot: number): number => LEFT + (slot + 0.5) * SLOT;
const getAddedX = (slot: number): number => CRASH_X + 7 + 12 * slot;

/** Returns the LSN of the first commit whose change a version of a page lacks. */
function findMissedCommit({ log }: WalState, page: number, lsn: number): number | undefined {
  const writers = log.flatMap((record) =>
    record.kind === 'change' && record.page === page && record.lsn > lsn ? record.transaction : [],
  );
  return log.find((record) => record.kind === 'commit' && writers.includes(record.transaction))
    ?.lsn;
}

function drawMissedChange(scene: SceneBuilder, x: number, y: number): void {
  const width = CRASH_X - x - 0.2;
  scene.box(
    [x, y, width, 18],
    PAINTS.bad,
    width > LABELLED_WIDTH ? 'lacks a committed change' : '',
  );
}

/** Draws a page's values in one place until the first crash, with the log as the time axis. */
function drawHistory(
  scene: SceneBuilder,
  frames: Frames,
  page: number,
  place: 'memory' | 'disk',
): void {
  const { state } = frames.at(-1)!;
  const isDisk = place === 'disk';
  const y = getPageY(page) - (isDisk ? 0 : 20);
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
  scene.label([LEFT - 0.7, y + 9], place, { ...NOTE, anchor: 'end' });
  for (const [i, { value, lsn, log, x }] of versions.entries()) {
    const width = (versions[i + 1]?.x ?? CRASH_X) - x - 0.2;
    const committed = getCommittedValue(state, page);
    const isWrong =
      isDisk && state.crashCount > 0 && i === versions.length - 1 && value !== committed;
    const missed = isWrong ? findMissedCommit(state, page, lsn) : undefined;
    const isAhead = isWrong && !missed;
    let look: Paint = isDisk ? PAINTS.data : getRecordLook(log[lsn - 1]);
    if (isAhead) look = PAINTS.bad;
    const from = isDisk ? `memory ${page} ${lsn}` : `record ${lsn}`;
    scene.box([x, y, width, 18], look);
    scene.group({ id: `${place} ${page} ${lsn}`, from }, () =>
      scene.label([x + 0.7, y + 9], `${value}`, { anchor: 'start', colour: look.ink }),
    );
    if (missed) drawMissedChange(scene, Math.max(x + VALUE_WIDTH, getSlotX(missed - 1)), y);
    if (isAhead && width > LABELLED_WIDTH)
      scene.label([x + 6, y + 9], 'not committed', { anchor: 'start', colour: look.ink });
    else if (isAhead && x - versions[i - 1]!.x > 26)
      scene.label([x - 1, y + 9], 'not committed:', { anchor: 'end', colour: PAINTS.data.ink });
    if (isDisk && i > 0)
      scene.route([
        [x, y - 8],
        [x, y + 8],
      ]);
    if (isDisk && i > 0 && !isWrong && width > LABELLED_WIDTH)
      scene.label([x + 5, y + 9], 'flushed', { anchor: 'start', colour: look.ink, isLight: true });
  }
}

/** Draws the pages as recovery found them, after redo, and after undo. */
function drawResults(scene: SceneBuilder, frames: Frames): void {
  const { state } = frames.at(-1)!;
  const columns = [
    ['on disk', frames.findLast(({ action }) => action?.type === 'crash')!.state],
    ['redo', frames.findLast((frame) => frame.state.visits.at(-1)?.outcome !== 'undo')!.state],
    ['undo', state],
  ] as const;
  const visit = state.visits.at(-1);
  for (const [i, [name, { memory }]] of columns
    .slice(0, Math.max(1, countPasses(state)))
    .entries()) {
    const x = CRASH_X + 5 + 8.5 * i;
    scene.label([x, 9], name, NOTE);
    for (const [page, { value }] of memory.entries()) {
      const y = getPageY(page);
      const isCurrent = visit?.outcome === name && visit.record.page === page;
      const isWrong = (i === 0 || isCorrupt(state)) && value !== getCommittedValue(state, page);
      const look = isWrong ? PAINTS.bad : PAINTS.plain;
      const from = isCurrent ? `record ${visit.record.lsn}` : undefined;
      scene.movingBox(
        { id: `${name} ${page} ${value}`, from },
        centreBox([x, y], 5.8, 28),
        isCurrent ? PAINTS.active : look,
        `${value}`,
      );
      if (i > 0)
        scene.route(
          [
            [x - 5.5, y],
            [x - 3, y],
          ],
          { kind: 'reply' },
        );
    }
    const sum = getSum(memory);
    scene.label([x, 157], `${i === 0 ? 'sum ' : ''}${sum}`, {
      colour: sum === TOTAL ? 'fresh-ink' : 'danger-ink',
    });
  }
}

function drawLog(scene: SceneBuilder, frames: Frames): void {
  const { original, added } = listRecords(frames);
  scene.label([0, LOG_Y], 'Log', { anchor: 'start' });
  scene.box([LEFT, LOG_Y - 29, CRASH_X - LEFT, 58], PAINTS.well);
  if (original.length > 0) scene.label([LEFT - 0.7, LOG_Y - 38], 'LSN', { ...NOTE, anchor: 'end' });
  for (const [records, getX, width] of [
    [original, getSlotX, SLOT - 0.3],
    [added, getAddedX, 11.4],
  ] as const)
    for (const [slot, { id, lsn, lines, look }] of records.entries()) {
      scene.label([getX(slot), LOG_Y - 38], `${lsn ?? 'lost'}`, {
        colour: lsn ? 'ink' : 'danger-ink',
      });
      scene.movingBox(
        { id },
        centreBox([getX(slot), LOG_Y], width, 58),
        look,
        lines.join('\n').replace('checkpoint', 'check-\npoint'),
      );
    }
}

function drawPasses(scene: SceneBuilder, state: WalState): void {
  if (!state.analysis) return;
  const { start, uncommitted, redo, undo, dirty } = state.analysis;
  const kept = state.log.filter((record) => !isCompensation(record)).length;
  const getX = (lsn: number) => (lsn > kept ? getAddedX(lsn - kept - 1) : getSlotX(lsn - 1));
  const dirtyPages = PAGES.filter((_, page) => dirty[page] !== null).join(', ') || 'none';
  const notes = [
    `Not committed: ${uncommitted.map((each) => `T${each}`).join(', ') || 'none'}\nDirty pages: ${dirtyPages}`,
    redo[0] ? `Repeat history\nfrom LSN ${redo[0].lsn}` : 'Nothing to redo',
    undo[0]
      ? `Restore the old values\nof T${undo[0].transaction}, and log that`
      : 'No record to undo',
  ];
  const end = CRASH_X - 1;
  const spans = [
    [getSlotX(start - 1), end],
    redo[0] && [getX(redo[0].lsn), end],
    undo[0] && [end, getX(undo.at(-1)!.lsn) - 6],
  ];
  for (const [pass, name] of PASSES.slice(0, countPasses(state)).entries()) {
    const y = getPassY(pass);
    scene.box([0, y - 19, CRASH_X - 0.5, 38], PAINTS.well);
    scene.label([1, y], name, { anchor: 'start' });
    scene.route(spans[pass]?.map((x) => [x, y] as const) ?? []);
    // The visits of compensation records take the place of the note.
    if (name !== 'Redo' || !redo.some(isCompensation))
      scene.label([CRASH_X + 1.5, y], notes[pass]!, { anchor: 'start', isLight: true });
  }
  if (start > 1)
    scene.label([getX(start) - 1, getPassY(0)], 'from the checkpoint', { ...NOTE, anchor: 'end' });
  for (const visit of state.visits) {
    const { pass, motion, look, text } = viewVisit(state, visit);
    scene.movingBox(
      motion,
      centreBox([getX(visit.record.lsn), getPassY(pass)], SLOT - 1, 24),
      look,
      text,
    );
  }
}

/** Lays out the pages, the log and the passes of recovery along one time axis. */
export function layOutWide(scene: SceneBuilder, frames: Frames): void {
  const { state } = frames.at(-1)!;
  scene.label([0, 9], 'Pages', { anchor: 'start' });
  scene.label([LEFT, 9], 'T1 moves 30 from A to B. T2 moves 50 from A to C.', {
    ...NOTE,
    anchor: 'start',
  });
  drawLog(scene, frames);
  for (const [page, name] of PAGES.entries()) {
    scene.label([0, getPageY(page)], name, { anchor: 'start' });
    drawHistory(scene, frames, page, 'memory');
    drawHistory(scene, frames, page, 'disk');
  }
  if (state.crashCount === 0) return;
  scene.label([CRASH_X - 0.5, 9], state.crashCount > 1 ? `${state.crashCount} crashes` : 'crash', {
    anchor: 'end',
    colour: 'danger-ink',
  });
  scene.guide([CRASH_X, 20], [CRASH_X, HEIGHT], { colour: 'danger', isBold: true });
  drawPasses(scene, state);
  drawResults(scene, frames);
}
