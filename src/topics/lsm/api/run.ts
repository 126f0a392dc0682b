import { BadInput } from '#core/command.ts';
import { decodeText } from '#core/decode-text.ts';
import type { AnyScenario } from '#core/engine.ts';
import {
  assertKnownOptions,
  type FileContent,
  readChoice,
  readInteger,
  toBytes,
} from '#core/options.ts';
import { runToEnd } from '#core/slices.ts';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { getScenario } from '#core/topic.ts';
import { assertSize, Unreadable } from '#paste/reading.ts';
import { cleanText } from '#paste/text.ts';
import {
  createListConfig,
  SEQUENTIAL_LOAD,
  UNIFORM_LOAD,
  ZIPF_LIKE_LOAD,
} from '../engine/fast/loads.ts';
import { MAX_UNIVERSAL_TRIGGER } from '../engine/fast/strategies.ts';
import type { FastResult } from '../engine/fast/types.ts';
import { runStore, STORE_NAMES, type StoreName } from '../engine/others/stores.ts';
import {
  readAmplification,
  spaceAmplification,
  writeAmplification,
  writeAmplificationWithLog,
} from '../engine/sim/amplification.ts';
import { simEngine } from '../engine/sim/engine.ts';
import type { SimConfig, SimState } from '../engine/sim/types.ts';
import { sumFileBytes } from '../engine/tree/version.ts';
import { type CsvWorkload, parseCsv } from '../paste/operations/csv.ts';
import { unpackOperations } from '../paste/operations/packed.ts';
import { operationsGrammar } from '../paste/operations/reading.ts';
import { lsm } from '../topic.ts';

/** Loads that real LevelDBs were measured under; too long for frames. */
export const LOADS = {
  'leveldb-uniform': UNIFORM_LOAD,
  'leveldb-zipf-like': ZIPF_LIKE_LOAD,
  'leveldb-sequential': SEQUENTIAL_LOAD,
} as const;

export interface RunCsvOptions {
  /** Compaction strategy, or a store that is no LSM tree. Default: `leveled`. */
  readonly strategy?: StoreName;
  /**
   * Number of sorted runs at which `universal` starts to merge, from 2 to 19. It is RocksDB's
   * `level0_file_num_compaction_trigger`. Default: 4.
   */
  readonly trigger?: number;
}

export interface RunOptions<ScenarioId extends string = string> extends RunCsvOptions {
  /** A simulated scenario, or a long workload. Default with `strategy`: `leveldb-uniform`. */
  readonly scenario?: ScenarioId | keyof typeof LOADS;
  /** Default: the scenario's. */
  readonly seed?: number;
  /** Number of operations. Default: the scenario's. */
  readonly operations?: number;
}

export interface RunReport extends ReturnType<typeof createRunReport> {
  readonly scenario: string;
  readonly strategy?: StoreName;
  readonly trigger?: number;
  readonly seed: number;
  readonly engine: 'plain' | 'fast';
}

/** Runs a scenario to its end, and returns counters, amplifications and levels. */
export function run(options: RunOptions): RunReport {
  assertKnownOptions(options, ['scenario', 'strategy', 'trigger', 'seed', 'operations']);
  const store = readStore(options);
  const id = options.scenario ?? (options.strategy && 'leveldb-uniform');
  if (typeof id !== 'string') throw new BadInput('`scenario` is missing.');
  const load = Object.hasOwn(LOADS, id) ? LOADS[id as keyof typeof LOADS] : null;
  const scenario = load ? null : getScenario(lsm, id);
  if (scenario && scenario.engine !== simEngine) {
    throw new BadInput(`${id} replays a real store; use lsm replay for those.`);
  }
  const seed = readInteger(options, 'seed', scenario?.seed ?? 1, { min: 0, max: 2 ** 31 - 1 });
  const config = withOperationCount(load ?? scenario?.config, options);
  if (scenario && options.operations === undefined && options.strategy === undefined) {
    const end = computeFinalState({ ...scenario, config }, seed);
    return { scenario: id, seed, engine: 'plain', ...createRunReport(end) };
  }
  const end = reportStoreRun(store, config, seed);
  return { scenario: id, ...store, seed, engine: 'fast', ...end };
}

/**
 * Runs operations (`op,key,valueBytes`) with LevelDB's default options. `name` identifies the CSV
 * in errors and in the result.
 */
export function runCsv(csv: FileContent, options: RunCsvOptions = {}, name = 'The CSV') {
  assertKnownOptions(options, ['strategy', 'trigger']);
  const store = readStore(options);
  const { operations, keys, keyBytes } = readOperations(name, toBytes(csv, name));
  const config = createListConfig(unpackOperations(operations), keys, keyBytes);
  return {
    csv: name,
    operations: operations.ops.length,
    ...store,
    engine: 'fast' as const,
    ...reportStoreRun(store, config, 1),
  };
}

interface StoreChoice {
  readonly strategy: StoreName;
  readonly trigger?: number;
}

function readStore(options: RunCsvOptions): StoreChoice {
  const strategy = readChoice(options, 'strategy', STORE_NAMES) ?? 'leveled';
  if (options.trigger === undefined) return { strategy };
  if (strategy !== 'universal')
    throw new BadInput('`trigger` applies only if `strategy` is universal.');
  const trigger = readInteger(options, 'trigger', 0, { min: 2, max: MAX_UNIVERSAL_TRIGGER });
  return { strategy, trigger };
}

function reportStoreRun({ strategy, trigger }: StoreChoice, config: SimConfig, seed: number) {
  const options = { ...config.options, universalTrigger: trigger };
  return createRunReport(runStore(strategy, { ...config, options }, seed));
}

/**
 * Parses a CSV file of operations. A separate function, so that the text can be freed before the
 * run.
 */
function readOperations(file: string, bytes: Uint8Array): CsvWorkload {
  try {
    assertSize(bytes.length, operationsGrammar);
  } catch (error) {
    throw error instanceof Unreadable ? new BadInput(`${file}: ${error.message}`) : error;
  }
  const { workload, errors } = runToEnd(parseCsv(cleanText(decodeText(bytes, file)).lines));
  const [error] = errors;
  if (error) throw new BadInput(`${file}, line ${error.line}: ${error.message}.`);
  if (workload.keys === 0) throw new BadInput(`${file} has no operation in it.`);
  return workload;
}

function computeFinalState(scenario: AnyScenario, seed: number): SimState {
  return computeFrames(scenario, createMainRun(scenario, seed)).at(-1)!.state as SimState;
}

function createRunReport({ counters, version }: Pick<FastResult, 'counters' | 'version'>) {
  const { userBytes, walBytes, flushBytes, ...otherCounters } = counters;
  return {
    counters: { user: userBytes, wal: walBytes, flush: flushBytes, ...otherCounters },
    diskPeak: counters.peakBytes,
    amplification: {
      write: writeAmplification(counters),
      writeWithLog: writeAmplificationWithLog(counters),
      space: spaceAmplification(counters),
      read: readAmplification(counters),
    },
    levels: version.levels.map((files) => ({ files: files.length, bytes: sumFileBytes(files) })),
  };
}

function withOperationCount(config: SimConfig, options: RunOptions): SimConfig {
  if (options.operations === undefined) return config;
  const { workload } = config;
  const operations = readInteger(options, 'operations', 0, { min: 1, max: 10_000_000 });
  if (workload.kind !== 'list') return { ...config, workload: { ...workload, operations } };
  if (operations > workload.operations.length) {
    throw new BadInput(`This scenario has only ${workload.operations.length} operations.`);
  }
  return {
    ...config,
    workload: { ...workload, operations: workload.operations.slice(0, operations) },
  };
}
