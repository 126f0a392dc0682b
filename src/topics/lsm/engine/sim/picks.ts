import { type CompactionPick, computeScores, pickCompaction } from '../tree/picker.ts';
import type { SimConfig, SimState, Table } from './types.ts';

/**
 * Choice of the next compaction. The leveled strategy is LevelDB's picker. Under the tiered
 * strategy each table is a sorted run: a level collects as many as the level ratio, and they are
 * merged into one run of the next level, whose own runs are not read.
 */

/** Last level of a tiered store. When it is full, its runs join the next compaction from above. */
export const LAST_TIER = 2;

/** Whether the tables of a level may have overlapping key ranges. */
export const mayOverlap = ({ strategy }: SimConfig, level: number): boolean =>
  level === 0 || strategy === 'tiered';

/** Number of tables at which a level with overlapping tables is full. */
export const getTableLimit = ({ options }: SimConfig, level: number): number =>
  level === 0 ? options.level0Trigger : options.levelMultiplier;

/** Returns how full each level is. A level with a score of 1 or more needs a compaction. */
export function getScores({ version, config }: SimState): readonly number[] {
  if (config.strategy !== 'tiered') return computeScores(version, config.options);
  return version.levels
    .slice(0, LAST_TIER)
    .map((tables, level) => tables.length / getTableLimit(config, level));
}

/** Picks the compaction of the level with the highest score, which must be at least 1. */
export function pickNext(state: SimState): CompactionPick<Table> {
  const { version, pointers, config } = state;
  if (config.strategy !== 'tiered')
    return pickCompaction(version, pointers, config.options, config.rules)!;
  const scores = getScores(state);
  const level = scores.indexOf(Math.max(...scores));
  const below = version.levels[level + 1]!;
  const isLastTierFull =
    level + 1 === LAST_TIER && below.length >= getTableLimit(config, LAST_TIER);
  return pickWholeLevel(state, level, isLastTierFull ? below : []);
}

const findDeepestLevel = ({ version }: SimState): number =>
  version.levels.findLastIndex((tables) => tables.length > 0);

/**
 * Picks the next step of a manual compaction: the first level with tables, and all of the next. If
 * only one level below L0 has tables, it is rewritten in place. Requires at least one table.
 */
export function pickManual(state: SimState): CompactionPick<Table> {
  const { levels } = state.version;
  const first = levels.findIndex((tables) => tables.length > 0);
  const level = first > 0 && first === findDeepestLevel(state) ? first - 1 : first;
  return pickWholeLevel(state, level, levels[level + 1]!);
}

/** Whether all tables are in one level after this compaction. */
export const isLastManualPick = (state: SimState, { level }: CompactionPick<Table>): boolean =>
  level + 1 >= findDeepestLevel(state);

function pickWholeLevel(
  state: SimState,
  level: number,
  lower: readonly Table[],
): CompactionPick<Table> {
  const upper = state.version.levels[level]!;
  return {
    level,
    scores: getScores(state),
    seed: upper[0] ?? lower[0]!,
    wrapped: false,
    overlapping: upper,
    inputs: [upper, lower],
    expanded: [],
    boundary: [],
    expansion: 'nothing to add',
    grandparents: [],
    trivialMove: false,
    pointers: state.pointers,
  };
}
