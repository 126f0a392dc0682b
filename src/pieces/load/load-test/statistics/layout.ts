import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import {
  BAR_COUNT,
  formatLatency,
  PERCENTILES,
  STATISTICS,
  type Statistic,
  type StatisticsState,
} from './engine.ts';

/** Baselines of the two lanes, in CSS pixels. */
export const BASE = { stalling: 190, steady: 282 };
export const scale = scaleLinear([0, BAR_COUNT], [0.005, 0.985]);
const PIXELS_PER_DECADE = 60;
const HEIGHT_OF_10_MS = 28;

/** Returns the height of a bar. The scale is logarithmic, so that 10 and 26.5 ms differ visibly. */
export const getHeight = (ms: number): number =>
  HEIGHT_OF_10_MS + PIXELS_PER_DECADE * Math.log10(ms / 10);

interface Bar {
  /** Position in the sorted order, by which a bar keeps its identity. */
  readonly rank: number;
  readonly column: number;
  readonly latency: number;
}

export function listBars({ barsByTime, sortedBars, isSorted }: StatisticsState): Bar[] {
  return range(BAR_COUNT)
    .sort((x, y) => barsByTime[x]! - barsByTime[y]!)
    .map((column, rank) =>
      isSorted
        ? { rank, column: rank, latency: sortedBars[rank]! }
        : { rank, column, latency: barsByTime[column]! },
    );
}

interface Mark {
  readonly name: Statistic;
  readonly text: string;
  /** Centre of the marked bar; `null` for the mean, which belongs to no bar. */
  readonly column: number | null;
  readonly y: number;
  /** Right end and baseline of the text. */
  readonly textColumn: number;
  readonly textY: number;
  readonly isNew: boolean;
}

/** Right end of each label in columns, and its distance below the marked height in pixels. */
const LABEL_PLACES: Readonly<Record<Statistic, readonly [column: number, dy: number]>> = {
  median: [52, -8],
  p95: [94, -8],
  mean: [72, -6],
  p99: [94, 11],
  maximum: [96, -6],
};

export function listMarks({ values, markedCount }: StatisticsState): Mark[] {
  return STATISTICS.slice(0, markedCount).map((name, i) => {
    const y = BASE.stalling - getHeight(values[name]);
    const [textColumn, dy] = LABEL_PLACES[name];
    return {
      name,
      text: `${name} ${formatLatency(values[name])}`,
      column: name === 'mean' ? null : PERCENTILES[name] - 0.5,
      y,
      textColumn,
      textY: y + dy,
      isNew: i === markedCount - 1,
    };
  });
}
