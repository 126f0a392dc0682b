import { createEngineTables } from '#core/engine-tables.ts';
import { runToEnd, type SlicedTask } from '#core/slices.ts';
import { UNIFORM_OVERWRITES } from '../sim/presets.ts';
import type { SimConfig } from '../sim/types.ts';
import { formatStepCaption } from './captions.ts';
import { runFastStore, runSimStore } from './snapshots.ts';
import { type TraceStep, traceEntry } from './trace.ts';

export interface WriteCostConfig {
  /** Size of the key space. */
  readonly keys: number;
  /** Key whose first put after the warm-up is traced. */
  readonly key: number;
  /**
   * If set, the store is that of the scenario `uniform`, and the frames are this many of its flushes
   * and compactions. Otherwise each frame is an event of the traced entry.
   */
  readonly tableWriteCount?: number;
}

/** Position in the trace of one entry. The store runs once, before the first frame. */
export interface WriteCostState {
  readonly config: WriteCostConfig;
  readonly steps: readonly TraceStep[];
  readonly index: number;
}

type WriteCostEvent = { readonly kind: 'flush' | 'merge' | 'log' | 'average' };

const { engine } = createEngineTables<WriteCostConfig, WriteCostState, WriteCostEvent>();

export const getCurrentStep = ({ steps, index }: WriteCostState): TraceStep => steps[index]!;

export const isLastStep = ({ steps, index }: WriteCostState): boolean => index === steps.length - 1;

/** Operations for each key: before the trace, and in all. A key is put and overwritten far sooner. */
const OPERATIONS_PER_KEY = { warmUp: 4, total: 40 };

/** Returns the store of the scenario `uniform` over another number of keys. */
export function createStoreConfig(keys: number): SimConfig {
  const { config } = UNIFORM_OVERWRITES;
  const { warmUp, total } = OPERATIONS_PER_KEY;
  const workload = { ...config.workload, operations: total * keys } as SimConfig['workload'];
  return { ...config, keys, workload, warmUpOperations: warmUp * keys };
}

function* initSliced(config: WriteCostConfig, seed: number): SlicedTask<void, WriteCostState> {
  const { keys, key, tableWriteCount } = config;
  const snapshots =
    tableWriteCount === undefined
      ? runFastStore(createStoreConfig(keys), seed, key)
      : runSimStore({ ...UNIFORM_OVERWRITES.config, grain: 'compaction' }, seed, key);
  return { config, steps: yield* traceEntry(snapshots, key, tableWriteCount), index: 0 };
}

function getEventKind({ kind, tableWrite }: TraceStep): WriteCostEvent['kind'] {
  if (tableWrite === null) return kind === 'log' ? 'log' : 'average';
  return tableWrite.upperInputs.length > 0 ? 'merge' : 'flush';
}

export const writeCostEngine = engine({
  init: (config, seed) => runToEnd(initSliced(config, seed)),
  initSliced,
  actions: {
    write: {
      label: () => 'Keep writing',
      refusal: (state) => (isLastStep(state) ? 'The run is over.' : null),
      apply(before) {
        const state = { ...before, index: before.index + 1 };
        return { state, events: [{ kind: getEventKind(getCurrentStep(state)) }] };
      },
    },
  },
  events: { merge: { mark: ['Compaction', 'active'] } },
  isLinear: true,
  caption: (state) => formatStepCaption(getCurrentStep(state), state.config.keys, state.config.key),
});
