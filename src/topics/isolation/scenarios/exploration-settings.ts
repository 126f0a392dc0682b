import * as v from 'valibot';
import type { ScenarioOf } from '#core/engine.ts';
import { getLevelTitle } from '../engine/display/level-names.ts';
import { type explorationEngine, exploreAll, isExplored } from '../engine/exploration/engine.ts';
import { type Exploration, settingsEntries } from '../engine/exploration/setup.ts';
import { findSimilarOrder } from '../engine/interleavings.ts';
import { findSystem } from '../engine/systems/levels.ts';

/** How the interleavings, and the one that is open, are repeated under other settings. */

type Settings = Partial<ScenarioOf<typeof explorationEngine>>;

export const explorationSettings = {
  describeSettings: ({ system, level, second = level, again }) => [
    findSystem(system)!.title,
    [...new Set([level, second])].map((each) => getLevelTitle(system, each)).join(' / '),
    again ? 'With retries' : 'No retries',
  ],
  settingActions: { types: ['at'], toConfig: ({ exploration }) => exploration },
  // Where equal outcomes share a tile, the settings determine which tiles there are.
  translateAction: (action, _, { exploration }) =>
    action.type === 'open'
      ? { ...action, order: findSimilarOrder(exploreAll(exploration).tiles, action.order) }
      : action,
  hasReached: (state, frame) =>
    frame.action?.type === 'try' && isExplored(frame.state) ? isExplored(state) : null,
} satisfies Settings;

/** Settings of a built-in case. `comparesLevels`: whether its course goes on to other levels. */
export const defineCaseSettings = (preset: Exploration, comparesLevels: boolean): Settings => ({
  ...explorationSettings,
  configSchema: v.pipe(
    v.strictObject({
      id: v.literal(preset.id),
      hasOwnSettings: v.literal(true),
      ...settingsEntries,
    }),
    v.check(({ system, level, second = level }) =>
      [level, second].every((each) => findSystem(system)!.levels.some(({ id }) => id === each)),
    ),
  ),
  describeSettings(config) {
    const names = explorationSettings.describeSettings(config);
    return comparesLevels && !config.hasOwnSettings ? names.with(1, 'Each level') : names;
  },
  settingActions: {
    types: ['at'],
    toConfig({ exploration }) {
      const { system, level, again } = exploration;
      const isPreset = system === preset.system && level === preset.level && again === preset.again;
      return isPreset && !comparesLevels ? preset : { ...exploration, hasOwnSettings: true };
    },
  },
});
