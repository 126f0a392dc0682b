import { scaleLinear } from 'd3-scale';
import type { TraceSnapshot } from '../engine/trace/record.ts';

/** Number of points that a chart can distinguish. */
const MAX_POINTS = 60;

/**
 * Returns the SVG path of the area under a measure, up to the snapshot with index `until`. The path
 * fills a box of 100 by 100, whose width is the whole trace and whose height is `maxValue`.
 */
export function createArea(
  snapshots: readonly TraceSnapshot[],
  measure: (snapshot: TraceSnapshot) => number,
  until: number,
  maxValue: number,
): string {
  const lastEdit = snapshots.at(-1)!.editCount || 1;
  const toX = scaleLinear([0, lastEdit], [0, 100]);
  const toY = scaleLinear([0, maxValue], [100, 0]);
  const formatPoint = (snapshot: TraceSnapshot): string =>
    [toX(snapshot.editCount), toY(measure(snapshot))]
      .map((value) => Number(value.toFixed(1)))
      .join(' ');
  const step = Math.ceil(snapshots.length / MAX_POINTS);
  const drawn = snapshots.filter((_, i) => i === until || (i < until && i % step === 0));
  return `M0 100${drawn.map((snapshot) => `L${formatPoint(snapshot)}`).join('')}V100z`;
}

/**
 * Uses the last measurement at or before snapshot `at`, since not all have one; 0 if there is none.
 */
export function getMetadataBytesPerCharacter(
  snapshots: readonly TraceSnapshot[],
  at: number,
): number {
  for (let i = at; i >= 0; i -= 1) {
    const { metadataBytes, length } = snapshots[i]!;
    if (metadataBytes !== null && length > 0) return metadataBytes / length;
  }
  return 0;
}
