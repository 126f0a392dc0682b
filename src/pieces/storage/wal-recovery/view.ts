import type { FrameOf } from '#core/engine.ts';
import type { Style } from '#drawing/sketch/shapes.ts';
import type { Visit, WalState } from './database.ts';
import type { walEngine } from './engine.ts';
import { formatRecord, isCompensation, type LogRecord, PAGES } from './log.ts';

/** What the wide and the narrow layout share. */

export const HEIGHT = 372;
export const PASSES = ['Analysis', 'Redo', 'Undo'] as const;

/** Frames up to the one that is drawn. */
export type Frames = readonly FrameOf<typeof walEngine>[];

export interface RecordView {
  readonly id: string;
  /** `null` if the crash has lost the record. */
  readonly lsn: number | null;
  readonly lines: readonly string[];
  readonly look: Style;
}

export function getRecordLook(record: LogRecord | undefined): Style {
  if (!record || record.kind === 'checkpoint') return { outline: 'soft' };
  if (record.kind === 'commit') return { paint: 'done' };
  return { paint: record.transaction === 1 ? 'blue' : 'pink' };
}

/** Lists the records that were written before the first crash, and those that recovery has added. */
export function listRecords(
  frames: Frames,
): Readonly<Record<'original' | 'added', readonly RecordView[]>> {
  const { log, forced } = frames.at(-1)!.state;
  const toView = (record: LogRecord): RecordView => {
    const { lsn } = record;
    const lines = formatRecord(record);
    if (!log.includes(record))
      return { id: `lost ${lsn}`, lsn: null, lines, look: { paint: 'bad', isDashed: true } };
    return {
      id: `record ${lsn}`,
      lsn,
      lines,
      look: lsn > forced ? { outline: 'soft', isDashed: true } : getRecordLook(record),
    };
  };
  return {
    original: frames.findLast(({ state }) => state.crashCount === 0)!.state.log.map(toView),
    added: log.filter(isCompensation).map(toView),
  };
}

export function viewVisit({ visits }: WalState, visit: Visit) {
  const { outcome, record } = visit;
  const pastLook: Style = { paint: outcome === 'skip' ? 'well' : 'plain', outline: 'soft' };
  const look: Style = visit === visits.at(-1) ? { paint: 'active' } : pastLook;
  return {
    pass: outcome === 'undo' ? 2 : 1,
    motion: { id: `${outcome} ${record.lsn}`, from: `record ${record.lsn}` },
    look,
    text:
      outcome === 'skip'
        ? 'skip'
        : `${PAGES[record.page]}=${outcome === 'undo' ? record.before : record.after}`,
  };
}

/** Counts the passes that have begun, or that recovery has finished without any work. */
export function countPasses({ analysis, visits }: WalState): number {
  if (!analysis) return 0;
  const { redo, undo } = analysis;
  if (visits.length >= redo.length + Math.min(1, undo.length)) return 3;
  return visits.length > 0 ? 2 : 1;
}
