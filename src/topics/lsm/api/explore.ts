import { assertKnownOptions, readChoice, readInteger, readSwitch } from '#core/options.ts';
import { assertComplete, type LimitOptions, readLimits } from '#core/search/search-command.ts';
import { runToEnd } from '#core/slices.ts';
import { BREAKABLE_RULES, type BreakableRule, RULE_EXPERIMENTS } from '../engine/sim/breakable.ts';
import { searchTinyStore } from '../engine/sim/tiny-search.ts';

export interface ExploreOptions extends LimitOptions {
  /** Rule to switch off. */
  readonly break?: BreakableRule;
  /** Number of keys, 1 to 4. Default: 1. */
  readonly keys?: number;
  /** Maximum number of writes, 1 to 12. Default: 3. */
  readonly writes?: number;
  /** Maximum number of snapshots held at once, 0 to 4. Default: 1. */
  readonly snapshots?: number;
  readonly withoutCrashes?: boolean;
}

/** Checks every state that a tiny store can reach, optionally with one rule switched off. */
export function explore(options: ExploreOptions = {}) {
  assertKnownOptions(options, [
    'break',
    'keys',
    'writes',
    'snapshots',
    'withoutCrashes',
    'maxStates',
    'maxMib',
  ]);
  const rule = readChoice(options, 'break', BREAKABLE_RULES);
  const bounds = {
    writes: readInteger(options, 'writes', 3, { min: 1, max: 12 }),
    snapshots: readInteger(options, 'snapshots', 1, { min: 0, max: 4 }),
    crashes: !readSwitch(options, 'withoutCrashes'),
  };
  const keys = readInteger(options, 'keys', 1, { min: 1, max: 4 });
  const limits = readLimits(options);
  const startedAt = performance.now();
  const result = runToEnd(
    searchTinyStore(rule ? RULE_EXPERIMENTS[rule].rules : {}, bounds, keys, limits),
  );
  assertComplete(result, limits);
  const { distinct, generated, depth, levels, complete, stopped, violation } = result;
  return {
    distinct,
    generated,
    depth,
    levels,
    seconds: (performance.now() - startedAt) / 1000,
    complete,
    stopped,
    violation: violation && {
      invariant: violation.invariant,
      message: violation.message,
      moves: violation.actions,
    },
  };
}
