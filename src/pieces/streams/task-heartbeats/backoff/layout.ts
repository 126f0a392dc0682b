import { scaleLinear } from 'd3-scale';
import type { FractionScale } from '#drawing/scale.ts';
import type { Layout } from '#drawing/sketch/layouts.ts';
import { type BackoffRun, JOB_STATES, type JobState } from './model.ts';

export const LANE = 32;
export const ROW = 22;
export const Y = { a: 18, states: 72, b: 204, axis: 256 };
export const STATES_END = Y.states + JOB_STATES.length * ROW - 3;
/** Latest position of the note, as a fraction of the time axis, that leaves room on a phone. */
const MAX_NOTE_SHARE = 0.45;

export const getRowTop = (state: JobState): number => Y.states + JOB_STATES.indexOf(state) * ROW;

/** Returns the end of the time axis, which has room for the mark of the success. */
const getEnd = ({ times }: BackoffRun): number => Math.max(110, times.at(-1)! + 5);

export const createTimeScale = (run: BackoffRun, layout: Layout): FractionScale =>
  scaleLinear([0, getEnd(run)], [layout === 'wide' ? 0.2 : 0.3, 0.99]);

/** Returns the note that lists the waits so far, and the time after which it stands. */
export function getBackoffNote(run: BackoffRun, now: number): { at: number; text: string } | null {
  const waits = run.periods.filter(
    ({ state, from }) => state === 'retriable failure' && from <= now,
  );
  const at = waits.at(-1)?.to;
  if (at === undefined || at > MAX_NOTE_SHARE * getEnd(run)) return null;
  return { at, text: `waits ${waits.map(({ from, to }) => `${to - from} s`).join(', then ')}` };
}
