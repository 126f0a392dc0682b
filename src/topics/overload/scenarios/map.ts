import * as v from 'valibot';
import { defineScenario } from '#core/engine.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import { formatInteger } from '#core/format.ts';
import { atTime, createLanesEngine, type LanesState, lanesCourse } from '../engine/lanes.ts';
import {
  estimateFatalStop,
  getHealingLoad,
  getTileSettings,
  JUDGED_AFTER_MS,
  MAP_LOADS,
  MAP_POLICIES,
  MAP_POLICY_IDS,
  MAP_STOPS,
  type MapPolicyId,
  type Tile,
} from '../engine/map.ts';
import { countCohorts, countLost } from '../engine/measure.ts';
import { findRecoveryTime } from '../engine/outcome.ts';
import { formatSeconds, STOP_AT } from '../engine/presets.ts';
import recordedMaps from '../engine/recorded-maps.json' with { type: 'json' };
import { simulate } from '../engine/simulation.ts';

/** Looks up a tile. The 500 runs take most of a second, so `map.test.ts` records them. */
export const isRecovering = (policy: MapPolicyId, row: number, column: number): boolean =>
  recordedMaps[policy][row]![column] === '#';

const countStuck = (policy: MapPolicyId): number =>
  recordedMaps[policy].join('').replaceAll('#', '').length;
const formatEdge = (policy: MapPolicyId): string => `${Math.round(getHealingLoad(policy)!)} %`;
const describeStuck = (policy: MapPolicyId): string =>
  countStuck(policy) === 0 ? 'it gets over every stop' : `${countStuck(policy)} tiles are stuck`;

function captionThreeRetries(): string {
  const row = recordedMaps['three-retries'].findIndex((tiles) => tiles.includes('.'));
  const load = MAP_LOADS[recordedMaps['three-retries'][row]!.indexOf('.')];
  return `At ${load} % load, a stop of ${formatSeconds(MAP_STOPS[row]!)} is the end of it. Below ${formatEdge('three-retries')} it gets over any stop: there, four tries of everybody still fit.`;
}

interface MapView {
  readonly label: string;
  /** Policy whose tiles are shown; `null` while they are face down. */
  readonly policy: MapPolicyId | null;
  readonly showsLaws?: true;
  readonly caption: string;
}

/** Frames of the map, in order. */
export const MAP_VIEWS: readonly MapView[] = [
  {
    label: 'face-down',
    policy: null,
    caption: 'Each tile is the same server, under another load and with another stop.',
  },
  { label: 'three-retries', policy: 'three-retries', caption: captionThreeRetries() },
  {
    label: 'laws',
    policy: 'three-retries',
    showsLaws: true,
    caption: `Two rules of thumb. Below ${formatEdge('three-retries')}, one over the number of tries, it always heals. From half load on, a stop of ${estimateFatalStop(0.5)} timeouts or even less ends it.`,
  },
  {
    label: 'one-retry',
    policy: 'one-retry',
    caption: `With one retry instead of three, only ${countStuck('three-retries') - countStuck('one-retry')} tiles turn over. The left edge moves to ${formatEdge('one-retry')}, and a busy server tips about as early as before.`,
  },
  {
    label: 'no-retries',
    policy: 'no-retries',
    caption: `Without retries ${describeStuck('no-retries')}. Some callers are lost, but nobody comes back to keep the line long.`,
  },
  {
    label: 'budget',
    policy: 'budget',
    caption: `A budget allows one retry for ten callers, and the edge moves to ${formatEdge('budget')}. Just below it the way back is slow: ${countStuck('budget')} tiles need more than ${formatSeconds(JUDGED_AFTER_MS, 0)}.`,
  },
  {
    label: 'newest-first',
    policy: 'newest-first',
    caption: `Three retries again, but the workers take the newest try, whose caller is still there. Now ${describeStuck('newest-first')}.`,
  },
];

export interface MapState {
  /** Index into `MAP_VIEWS`. */
  readonly view: number;
}
const mapCourse = ({ view }: MapState): { type: 'next' } | null =>
  view + 1 < MAP_VIEWS.length ? { type: 'next' } : null;

export const mapEngine = createEngineTables<null, MapState, { readonly kind: 'view' }>().engine({
  init: () => ({ view: 0 }),
  actions: {
    next: {
      refusal: (state) => (mapCourse(state) ? null : 'That was the last map.'),
      label: () => 'Show the next map',
      apply: ({ view }) => ({ state: { view: view + 1 }, events: [{ kind: 'view' }] }),
    },
  },
  events: {},
  isLinear: true,
  caption: ({ view }) => MAP_VIEWS[view]!.caption,
});

export const mapScenario = defineScenario(mapEngine, {
  id: 'map',
  title: 'Which stops does it get over?',
  summary:
    'Ten loads and ten stops, under five policies. The number of retries moves the left edge, and hardly the slope.',
  config: null,
  course: mapCourse,
  maxFrames: MAP_VIEWS.length,
  phases: {
    '3 retries': 'three-retries',
    '1 retry': 'one-retry',
    none: 'no-retries',
    budget: 'budget',
  },
  labels: Object.fromEntries(
    MAP_VIEWS.map(({ label }, view) => [label, ({ state }) => state.view === view]),
  ),
  opening: {
    from: 'face-down',
    prompt:
      'The same server a hundred times: ten loads, ten stops, and three retries for each caller. Which stops does it get over?',
    buttonLabel: 'Stop all hundred',
  },
  figures: ['Map'],
  poster: 'three-retries',
});

/** Simulated time for which a tile is played. */
const PLAYED_MS = 20_000;

/** Describes the outcome of a tile, from a run as long as the map's. */
function captionTile(state: LanesState<Tile>): string | null {
  if (lanesCourse(state)) return null;
  const { end: _, ...settings } = state.traces[0]!.settings;
  const trace = simulate({ ...settings, until: STOP_AT + JUDGED_AFTER_MS }, state.seed);
  const firstSecond = Math.ceil((STOP_AT + state.config.stop) / 1000);
  const seconds = findRecoveryTime(countCohorts(trace, 1000).slice(firstSecond));
  if (seconds === null)
    return `It works for people who have left, and ${formatSeconds(JUDGED_AFTER_MS, 0)} after the stop began it is still stuck.`;
  const lost = countLost(trace);
  const cost = lost === 0 ? 'nobody' : `${formatInteger(lost)} caller${lost === 1 ? '' : 's'}`;
  if (1000 * (firstSecond + seconds) >= PLAYED_MS)
    return `It is still behind, but it gains. It will be back ${seconds} seconds after the stop, and will have lost ${cost}.`;
  return `It is back ${seconds === 0 ? 'at once' : `about ${seconds} s after the stop`}, and has lost ${cost}.`;
}

export const tileEngine = createLanesEngine<Tile>({
  toLanes: (tile) => [{ ...getTileSettings(tile), until: PLAYED_MS }],
  caption: captionTile,
});

export const tileScenario = defineScenario(tileEngine, {
  id: 'map-tile',
  title: 'One tile of the map',
  summary: 'A server at 80 % load stops for one second, and its callers have three retries each.',
  config: { policy: 'three-retries', load: 80, stop: 1000 },
  configSchema: v.strictObject({
    policy: v.picklist(MAP_POLICY_IDS),
    load: v.picklist(MAP_LOADS),
    stop: v.picklist(MAP_STOPS),
  }),
  describeConfig: ({ policy, load, stop }) => ({
    title: `${formatSeconds(stop)} at ${load} % load`,
    summary: `A server at ${load} % load stops for ${formatSeconds(stop)}. Policy: ${MAP_POLICIES[policy].label}.`,
  }),
  course: lanesCourse,
  maxFrames: 8000,
  labels: { calm: atTime(STOP_AT - 1000), end: atTime(PLAYED_MS) },
  opening: { from: 'calm', prompt: 'One tile of the map, close up.', buttonLabel: 'Stop it' },
  figures: ['Map'],
  isVariant: true,
  poster: 'end',
});

export const mapScenarios = [mapScenario, tileScenario];
