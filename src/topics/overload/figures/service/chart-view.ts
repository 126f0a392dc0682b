import { getSampleIndex, getSeries, SAMPLE_MS, type Sample } from '../../engine/series.ts';
import type { Trace } from '../../engine/trace.ts';

/** Time of the first sample that covers a whole second. */
export const CHART_START_MS = 1000;
/** Number of points of a line above which samples are skipped. */
const MAX_POINTS = 300;
const LABEL_PITCH_PX = 15;

/** Returns the smallest of 1, 2 and 5 times a power of ten that is at least `value`. */
export function roundUp(value: number): number {
  const unit = 10 ** Math.floor(Math.log10(value));
  return unit * [1, 2, 5, 10].find((factor) => factor * unit >= value)!;
}

/** Lists the multiples of `step` from `from` to `to`. */
export function listTicks(from: number, to: number, step: number): readonly number[] {
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step);
}

/** Returns the samples that a chart shows at a time. */
export const listShownSamples = (trace: Trace, now: number): readonly Sample[] =>
  getSeries(trace).slice(CHART_START_MS / SAMPLE_MS, getSampleIndex(now) + 1);

export const findPeak = (samples: readonly Sample[], key: keyof Sample): number =>
  samples.reduce((peak, sample) => Math.max(peak, sample[key]), 0);

/** Lists the stalls or changes that have begun by a time. */
export const listPast = <Event extends { readonly at: number }>(
  events: readonly Event[],
  now: number,
): readonly Event[] => events.filter(({ at }) => at <= now);

/** Returns the points of a line, with x in samples and y as the negative value. */
export function toPoints(samples: readonly Sample[], key: keyof Sample): string {
  const stride = Math.ceil(samples.length / MAX_POINTS);
  return samples
    .flatMap((sample, i) =>
      i % stride === 0 || i === samples.length - 1 ? [`${i},${-sample[key]}`] : [],
    )
    .join(' ');
}

/** Returns a path with one vertical line for each time that has changes, in the units of `toPoints`. */
export function toMarkPath(marks: readonly { readonly at: number }[], max: number): string {
  return marks
    .filter(({ at }, i) => at !== marks[i + 1]?.at)
    .map(({ at }) => `M${(at - CHART_START_MS) / SAMPLE_MS} ${-max}V0`)
    .join('');
}

/** Numbers changes from 1. Those within `minGapMs` of a numbered one share its label, as in “2–4”. */
export function numberMarks(
  marks: readonly { readonly at: number }[],
  minGapMs: number,
): readonly { readonly at: number; readonly text: string }[] {
  const groups: { at: number; first: number; last: number }[] = [];
  for (const [index, { at }] of marks.entries()) {
    const group = groups.at(-1);
    if (group && at - group.at < minGapMs) group.last = index + 1;
    else groups.push({ at, first: index + 1, last: index + 1 });
  }
  return groups.map(({ at, first, last }) => ({
    at,
    text: first < last ? `${first}–${last}` : `${first}`,
  }));
}

/** Moves labels, listed from the top, apart so that none overlaps another or exceeds `bottom`. */
export function spreadLabels(wanted: readonly number[], bottom: number): readonly number[] {
  const ys = [...wanted];
  for (let i = 1; i < ys.length; i++) ys[i] = Math.max(ys[i]!, ys[i - 1]! + LABEL_PITCH_PX);
  for (let i = ys.length - 1; i >= 0; i--)
    ys[i] = Math.min(ys[i]!, i === ys.length - 1 ? bottom : ys[i + 1]! - LABEL_PITCH_PX);
  return ys;
}
