import type { FrameOf } from '#core/engine.ts';
import type { Description } from '#drawing/description.svelte.ts';
import { MEASURED_TIMING } from '../engine/fast/loads.ts';
import type { StoreName } from '../engine/others/stores.ts';
import {
  type Race,
  type RaceAssumptions,
  type raceEngine,
  STORE_TITLES,
} from '../engine/race/engine.ts';
import type { LaneSnapshot } from '../engine/race/lane-snapshot.ts';
import { formatDecimalBytes } from '../engine/space-growth/engine.ts';
import { STORE_DESCRIPTIONS } from './race-view.ts';
import { getMeanReadAmplification } from './read-amplification.ts';

type RaceState = FrameOf<typeof raceEngine>['state'];

/** Formats the write amplification, read amplification and peak disk usage of a lane. */
export const formatCosts = (
  { race, userBytes }: RaceState,
  lane: LaneSnapshot,
  index: number,
): Record<'written' | 'read' | 'peak', string> => ({
  written: (lane.written / Math.max(1, userBytes)).toFixed(1),
  read: getMeanReadAmplification(race.lanes[index]!, userBytes).toFixed(1),
  peak: formatDecimalBytes(lane.peak),
});

function describeRules(store: StoreName, assumptions: RaceAssumptions): string {
  const rules = `${STORE_TITLES[store]} as in ${STORE_DESCRIPTIONS[store].origin}`;
  if (store === 'leveled') return `${rules}, with a level ratio of ${assumptions.levelMultiplier}`;
  if (store === 'universal') return `${rules}, with a trigger of ${assumptions.universalTrigger}`;
  return rules;
}

/** Lists what a reader's own race rests on, by subject. */
export function listAssumptions({ assumptions, bytes, alive, lanes }: Race): [string, string][] {
  if (!assumptions) return [];
  const [written, live, memtable] = [bytes, alive, assumptions.memoryBytes].map(formatDecimalBytes);
  const speed = MEASURED_TIMING.backgroundBytesPerMicro / assumptions.diskSlowdown;
  const rules = lanes.map(({ store }) => describeRules(store, assumptions));
  return [
    ['Workload', `${assumptions.workload}.`],
    [
      'Scale',
      `${written} written, ${live} live at the end, a memtable of ${memtable}, a disk of ${speed} MB/s. Real stores, and larger ones, may differ.`,
    ],
    ['Simulated', `${rules.join('; ')}. Write amplification excludes the WAL.`],
  ];
}

/** Describes the strategies for screen readers: how each works, and then what each has cost. */
export function describeRace(state: RaceState, lanes: readonly LaneSnapshot[]): Description {
  if (state.userBytes === 0)
    return {
      Strategies: lanes.map(
        ({ store }) => `${STORE_TITLES[store]}: ${STORE_DESCRIPTIONS[store].tagline}`,
      ),
    };
  return {
    Strategies: [
      ['Strategy', 'Write amplification', 'Read amplification', 'Peak disk usage'],
      ...lanes.map((lane, i) => [
        STORE_TITLES[lane.store],
        ...Object.values(formatCosts(state, lane, i)),
      ]),
    ],
  };
}
