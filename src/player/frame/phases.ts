import type { AnyScenario } from '#core/engine.ts';
import type { Run } from '#core/timeline.ts';
import { measureText } from '#drawing/text-width.ts';

/** Named phases below the scrubber's track. */

export interface Phase {
  readonly name: string;
  /** Index of the phase's first frame. */
  readonly start: number;
}

/** Range of frame indices on the track. */
interface Track {
  readonly first: number;
  readonly last: number;
}

const MAX_PHASES = 6;
/** Width of a track in a typical bar, and of the frame count after it, in CSS pixels. */
const TRACK_PX = 280;
const COUNT_PX = 56;
const FONT_PX = 13;
const TICK_PX = 10;

/** Tests whether the names of a scenario's phases were written for a run. */
export const hasPhases = (scenario: AnyScenario, { config, deviations }: Run): boolean =>
  deviations.length === 0 &&
  (config === undefined || Boolean(scenario.describeConfig?.(config)?.phases));

/**
 * Lists the phases on a track. `ownPhases` maps names to the label or index of their first frame.
 * Without it the labels become phases, as far as their names fit beside each other.
 */
export function listPhases(
  labels: Readonly<Record<string, number>>,
  ownPhases: Readonly<Record<string, string | number>> | undefined,
  track: Track,
): readonly Phase[] {
  const named = ownPhases
    ? Object.entries(ownPhases).map(([name, at]) => ({
        name,
        start: typeof at === 'number' ? at : (labels[at] ?? Number.NaN),
      }))
    : Object.entries(labels).map(([label, start]) => ({ name: label.replaceAll('-', ' '), start }));
  const onTrack = named
    .filter(({ start }) => start >= track.first && start < track.last)
    .toSorted((a, b) => a.start - b.start)
    .filter(({ start }, i, all) => start !== all[i - 1]?.start);
  return (ownPhases ? onTrack : dropCrowded(onTrack, track)).slice(0, MAX_PHASES);
}

/** Omits each phase whose name would overlap the previous one, or leave the bar. */
function dropCrowded(phases: readonly Phase[], { first, last }: Track): readonly Phase[] {
  const kept: Phase[] = [];
  let freeFrom = 0;
  for (const phase of phases) {
    const left = (TRACK_PX * (phase.start - first)) / (last - first);
    const right = left + TICK_PX + measureText(phase.name, FONT_PX, { isBold: true });
    if (left < freeFrom || right > TRACK_PX + COUNT_PX) continue;
    kept.push(phase);
    freeFrom = right;
  }
  return kept;
}
