import type { AnyFrame } from '#core/timeline.ts';

/** Number of stops that a slide has at most, unless the reader has ticked its frames. */
const MAX_DEFAULT_STOPS = 12;

const sort = (frames: readonly number[]): number[] => [...new Set(frames)].sort((a, b) => a - b);

/** Selects items at equal distances, including the last. */
function spread(items: readonly number[], count: number): readonly number[] {
  if (items.length <= count) return items;
  return Array.from(
    { length: count },
    (_, i) => items[Math.ceil(((i + 1) * items.length) / count) - 1]!,
  );
}

/**
 * Selects a slide's stops from groups of frame indices, the most important group first. A group that
 * does not fit is thinned out, so that the slide still reaches the end of its story.
 */
export function selectStops(...groups: readonly (readonly number[])[]): readonly number[] {
  const stops: number[] = [];
  for (const group of groups) {
    const added = sort(group).filter((frame) => !stops.includes(frame));
    stops.push(...spread(added, MAX_DEFAULT_STOPS - stops.length));
  }
  return sort(stops);
}

/** Lists the last frame of each series with the same kind of event, such as a ballot's promises. */
export function listSeriesEnds(frames: readonly AnyFrame[]): readonly number[] {
  const getKind = (index: number): unknown => frames[index]?.events[0]?.kind;
  return frames.map(({ index }) => index).filter((index) => getKind(index) !== getKind(index + 1));
}

/** Adds a stop at every frame from `first` to the last stop, if the slide has room for all of them. */
export function fillStops(stops: readonly number[], first: number): readonly number[] {
  const between = Array.from({ length: stops.at(-1)! - first }, (_, i) => first + i);
  const filled = sort([...stops, ...between]);
  return filled.length <= MAX_DEFAULT_STOPS ? filled : stops;
}
