import type { TraceSnapshot } from '../engine/trace/record.ts';

export interface Curve {
  /** SVG path data. */
  readonly d: string;
  readonly currentPoint: { readonly x: number; readonly y: number };
}

/** Plots a measure over the number of edits; `at` is the index of the current snapshot. */
export function createCurve(
  snapshots: readonly TraceSnapshot[],
  measure: (snapshot: TraceSnapshot) => number,
  at: number,
  box: { readonly width: number; readonly height: number; readonly maxValue: number },
): Curve {
  const last = snapshots.at(-1)!.editCount || 1;
  const point = (snapshot: TraceSnapshot) => ({
    x: Math.round((snapshot.editCount / last) * box.width * 10) / 10,
    y: Math.round((1 - measure(snapshot) / Math.max(1, box.maxValue)) * box.height * 10) / 10,
  });
  // About 60 points are distinguishable; the last is always included.
  const step = Math.max(1, Math.ceil(snapshots.length / 60));
  const drawn = snapshots.filter((_, i) => i % step === 0 || i === snapshots.length - 1);
  const d = drawn.map(point).map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x} ${y}`);
  return { d: d.join(''), currentPoint: point(snapshots[at]!) };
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
