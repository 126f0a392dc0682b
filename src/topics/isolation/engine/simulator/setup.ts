import * as v from 'valibot';
import { runToEnd, type SlicedTask } from '#core/slices.ts';
import { CASES } from '../cases.ts';
import {
  type Exploration,
  explorationSchema,
  settingsEntries,
  toConfig,
} from '../exploration/setup.ts';
import { listFixes } from '../fixes.ts';
import { runAllInterleavings, type Tally, tallyOutcomes } from '../interleavings.ts';
import { ParseError } from '../language/parse.ts';
import { type Config, createInitialState, isStopToken } from '../scheduler.ts';
import type { Outcome } from '../serializability.ts';
import { findSystem } from '../systems/levels.ts';

/** Fixes that rewrite the statements of a built-in case. */
export const FIX_IDS = ['constraint', 'atomic', 'for-update', 'parent-row'] as const;

/** Transactions and settings of the simulator. */
export interface Setup extends Exploration {
  readonly fix?: (typeof FIX_IDS)[number] | undefined;
}

/** Outcomes of all interleavings of a setup. */
export interface Analysis {
  readonly config: Config;
  readonly outcomes: readonly Outcome[];
  /** `null` if an interleaving stops, so that the counts would be incomplete. */
  readonly tally: Tally | null;
}

/** Returns the configuration with the fix applied. Throws `ParseError` if that is impossible. */
export function toFixedConfig(setup: Setup): Config {
  const config = { ...toConfig(setup), story: setup.id };
  if (!setup.fix) return config;
  const fixed = config.script
    ? 'This fix applies only to the presets.'
    : listFixes(config).find(({ id }) => id === setup.fix)!.config;
  if (typeof fixed === 'string') throw new ParseError(fixed);
  return fixed;
}

/** Returns the reason why the database cannot run the setup; `null` if it can. */
export function getSetupError(setup: Setup): string | null {
  const { title, levels } = findSystem(setup.system)!;
  const exists = (level: string) => levels.some(({ id }) => id === level);
  if (!exists(setup.level) || !exists(setup.second ?? setup.level))
    return `${title} has no such isolation level.`;
  try {
    createInitialState(toFixedConfig(setup));
    return null;
  } catch (error) {
    if (error instanceof ParseError) return error.message;
    throw error;
  }
}

/** Schema of a setup in a link: edited SQL, or a built-in case of two transactions with a fix. */
export const setupSchema = v.pipe(
  v.union([
    explorationSchema,
    v.strictObject({
      id: v.picklist(CASES.filter(({ txns }) => txns.length === 2).map(({ id }) => id)),
      fix: v.optional(v.picklist(FIX_IDS)),
      order: v.exactOptional(v.pipe(v.string(), v.regex(/^[12]{1,20}$/))),
      hasOwnSettings: v.exactOptional(v.literal(true)),
      ...settingsEntries,
    }),
  ]),
  v.check((setup) => getSetupError(setup) === null),
);

/** Returns the configuration of typed SQL, whose link stores everything but the refusals. */
export function toTypedConfig(setup: Setup): Setup & { readonly computedFrom: unknown } {
  const { refusals: _, ...own } = setup.own!;
  return { ...setup, computedFrom: { ...setup, own } };
}

/** Names the SQL of a setup, for the tab of its branch. */
export function describeSql(setup: Setup): string {
  if (setup.own) return 'Edited SQL';
  const fix = listFixes(toConfig(setup)).find(({ id }) => id === setup.fix);
  return fix ? `Fix: ${fix.title}` : 'No fix';
}

const analysisCache = new Map<string, Analysis>();

/** Runs all interleavings. Memoized. */
export const analyzeSetup = (setup: Setup): Analysis => runToEnd(analyzeSetupSliced(setup));

export function* analyzeSetupSliced(setup: Setup): SlicedTask<number, Analysis> {
  const key = JSON.stringify(setup);
  const cached = analysisCache.get(key);
  if (cached) return cached;
  const config = toFixedConfig(setup);
  const outcomes = yield* runAllInterleavings(config, setup.again);
  const stops = outcomes.some(({ trace }) => trace.some(isStopToken));
  const analysis = { config, outcomes, tally: stops ? null : tallyOutcomes(outcomes) };
  analysisCache.set(key, analysis);
  return analysis;
}

/** Returns the setup with both sessions at one level. */
export const atLevel = (setup: Setup, level: string): Setup => ({
  ...setup,
  level,
  second: undefined,
});

/** Memoizes a setup at each of its database's levels, all of which the simulator shows at once. */
export function* analyzeLevels(setup: Setup): SlicedTask<number, void> {
  yield* analyzeSetupSliced(setup);
  for (const { id } of findSystem(setup.system)!.levels)
    yield* analyzeSetupSliced(atLevel(setup, id));
}
