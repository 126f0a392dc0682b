import * as v from 'valibot';
import type { DisabledRules } from '../tree/options.ts';
import { RULE_EXPERIMENTS } from './breakable.ts';
import { getValueBytes } from './entries.ts';
import { canNameKeys, keyNamesSchema, valueNamesSchema, withKeyNames } from './names.ts';
import type { SimConfig } from './types.ts';

/** The part of a configuration that a reader can change in the simulator. */
export interface StoreSettings {
  readonly strategy: 'leveled' | 'tiered';
  /** Number of puts that fill the memtable. */
  readonly memtableEntries: number;
  /** Size of a level over that of the level above; in a tiered store, the tables of a full level. */
  readonly ratio: number;
  /** Number of SSTables at which L0 is compacted. */
  readonly level0Trigger: number;
  readonly hasFilters: boolean;
  readonly rules: DisabledRules;
  readonly keyNames: readonly string[] | undefined;
  readonly valueNames: readonly string[] | undefined;
}

const MEMTABLE_SIZES = [2, 3, 4, 5, 6, 8, 12, 16];
const LEVEL_0_TRIGGERS = [2, 3, 4, 5, 6];
const RATIOS = [2, 3, 4];
/** A tiered compaction writes one table, however large. */
const UNLIMITED_BYTES = 1e9;

const getEntryBytes = (config: SimConfig): number => config.keyBytes + getValueBytes(config);

export function readSettings(config: SimConfig): StoreSettings {
  return {
    strategy: config.strategy ?? 'leveled',
    // A memtable is full once it holds more than its buffer.
    memtableEntries: config.options.writeBufferBytes / getEntryBytes(config) + 1,
    ratio: config.options.levelMultiplier,
    level0Trigger: config.options.level0Trigger,
    hasFilters: config.readsUseFilters ?? false,
    rules: config.rules,
    keyNames: config.keyNames,
    valueNames: config.valueNames,
  };
}

/** Lists the numbers that the menus offer for a scenario's configuration, its own included. */
export function listChoices(
  base: SimConfig,
): Record<'memtableEntries' | 'ratio' | 'level0Trigger', number[]> {
  const own = readSettings(base);
  const include = (values: readonly number[], value: number): number[] =>
    [...new Set([...values, value])].sort((a, b) => a - b);
  return {
    memtableEntries: include(MEMTABLE_SIZES, own.memtableEntries),
    ratio: include(RATIOS, own.ratio),
    level0Trigger: include(LEVEL_0_TRIGGERS, own.level0Trigger),
  };
}

/**
 * Returns a scenario's configuration with other settings. With another size or ratio, a table is as
 * large as the memtable, and L1 is `ratio` times as large.
 */
export function applySettings(base: SimConfig, settings: StoreSettings): SimConfig {
  const { strategy, memtableEntries, ratio, level0Trigger, hasFilters, rules } = settings;
  const { keyNames, valueNames } = settings;
  const own = readSettings(base);
  const isResized = memtableEntries !== own.memtableEntries || ratio !== own.ratio;
  const entryBytes = getEntryBytes(base);
  const options = {
    ...base.options,
    level0Trigger,
    ...(isResized && {
      writeBufferBytes: (memtableEntries - 1) * entryBytes,
      maxFileBytes: memtableEntries * entryBytes,
      level1Bytes: ratio * memtableEntries * entryBytes,
      levelMultiplier: ratio,
    }),
    ...(strategy === 'tiered' && { maxFileBytes: UNLIMITED_BYTES, maxFlushLevel: 0 }),
  };
  return {
    ...withFilters(keyNames ? withKeyNames(base, keyNames) : base, hasFilters),
    ...(valueNames && { valueNames }),
    ...(strategy !== own.strategy && { strategy }),
    options,
    rules,
  };
}

/** Switches Bloom filters on or off. Off is the field's absence, as in the scenarios. */
export function withFilters(
  { readsUseFilters: _, ...config }: SimConfig,
  isOn: boolean,
): SimConfig {
  return isOn ? { ...config, readsUseFilters: true } : config;
}

/** Creates the schema of a link's configuration. It reads the settings, and ignores the rest. */
export function createConfigSchema(base: SimConfig): v.GenericSchema<unknown, SimConfig> {
  const { memtableEntries, ratio, level0Trigger } = listChoices(base);
  const buffers = memtableEntries.map((entries) => (entries - 1) * getEntryBytes(base));
  const isOff = v.exactOptional(v.literal(true));
  return v.pipe(
    v.object({
      strategy: v.optional(v.picklist(['leveled', 'tiered']), 'leveled'),
      readsUseFilters: v.optional(v.boolean(), false),
      rules: v.optional(
        v.object({ dropTombstonesEarly: isOff, ignoreSnapshots: isOff, skipLog: isOff }),
        {},
      ),
      options: v.object({
        writeBufferBytes: v.picklist(buffers),
        levelMultiplier: v.picklist(ratio),
        level0Trigger: v.exactOptional(v.picklist(level0Trigger)),
      }),
      keyNames: v.exactOptional(canNameKeys(base) ? keyNamesSchema : v.never()),
      valueNames: v.exactOptional(valueNamesSchema),
    }),
    // A scenario's course needs its own names.
    v.check(
      ({ keyNames, valueNames }) =>
        (!keyNames || (base.keyNames ?? []).every((name) => keyNames.includes(name))) &&
        (!valueNames || (base.valueNames ?? []).every((name, i) => valueNames[i] === name)),
    ),
    v.transform(({ options, ...rest }) =>
      applySettings(
        base,
        readSettings({ ...base, ...rest, options: { ...base.options, ...options } }),
      ),
    ),
  );
}

export function switchStrategy(base: SimConfig, config: SimConfig): SimConfig {
  const settings = readSettings(config);
  const strategy = settings.strategy === 'tiered' ? 'leveled' : 'tiered';
  return applySettings(base, { ...settings, strategy });
}

/** Names the run of a configuration that has other keys or values than its scenario's. */
export function nameTypedRun(base: SimConfig, config: SimConfig): string | undefined {
  const countNames = ({ keyNames = [], valueNames = [] }: SimConfig): number =>
    keyNames.length + valueNames.length;
  return countNames(config) > countNames(base) ? 'Your data' : undefined;
}

export function describeSettings(base: SimConfig, config: SimConfig): readonly string[] {
  const { strategy, memtableEntries, ratio, level0Trigger, hasFilters } = readSettings(config);
  const name = nameTypedRun(base, config);
  return [
    ...(name ? [name] : []),
    strategy === 'tiered' ? 'Tiered compaction' : 'Leveled compaction',
    `Memtable of ${memtableEntries} entries`,
    `Level ratio ${ratio}`,
    `L0 trigger ${level0Trigger}`,
    `Bloom filters ${hasFilters ? 'on' : 'off'}`,
    ...Object.values(RULE_EXPERIMENTS)
      .filter(({ rules }) => Object.keys(rules).some((rule) => rule in config.rules))
      .map(({ title }) => title),
  ];
}
