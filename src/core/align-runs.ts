import type { AnyFrame } from './timeline.ts';

type Pair = readonly [shown: number, other: number];

const groupByEvent = (frames: readonly AnyFrame[]): ReadonlyMap<unknown, readonly AnyFrame[]> =>
  Map.groupBy(frames, ({ events }) => events[0]?.kind);

/**
 * Pairs the events of each kind that occurs equally often in both runs, unless that contradicts the
 * order of the kinds that occurred before it.
 */
function pairEvents(shown: readonly AnyFrame[], other: readonly AnyFrame[]): readonly Pair[] {
  const others = groupByEvent(other);
  let pairs: readonly Pair[] = [];
  for (const [kind, frames] of groupByEvent(shown)) {
    const counterparts = others.get(kind);
    if (counterparts?.length !== frames.length) continue;
    const added = frames.map(({ index }, i): Pair => [index, counterparts[i]!.index]);
    const all = [...pairs, ...added].sort((a, b) => a[0] - b[0]);
    if (all.every(([, index], i) => i === 0 || index > all[i - 1]![1])) pairs = all;
  }
  return pairs;
}

/**
 * Finds for each frame of a run the index of its counterpart in another run, in which the same actions
 * take more or fewer frames. Between two paired events, the run with fewer frames waits.
 */
export function alignRuns(
  shown: readonly AnyFrame[],
  other: readonly AnyFrame[],
): readonly number[] {
  const counterparts: number[] = [];
  let start: Pair = [0, 0];
  for (const end of [...pairEvents(shown, other), [shown.length, other.length] as const]) {
    for (let offset = 0; start[0] + offset < end[0]; offset += 1)
      counterparts.push(Math.min(start[1] + offset, end[1] - 1));
    start = end;
  }
  return counterparts;
}
