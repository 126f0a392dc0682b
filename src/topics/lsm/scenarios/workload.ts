import type { AnyScenario } from '#core/engine.ts';
import { createWorkloadPreset, WORKLOAD_KEYS } from '../engine/sim/presets.ts';
import { defineSimScenario } from './define.ts';

type GeneratedWorkload = Parameters<typeof createWorkloadPreset>[0];

interface WorkloadVariant {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly workload: GeneratedWorkload;
  /** Frames at most, and client operations in each. */
  readonly frames?: number;
  readonly batch?: number;
}

const writes = (
  distribution: 'zipf-like' | 'clustered' | 'uniform',
  deletes: number,
): GeneratedWorkload => ({
  kind: 'writes',
  distribution,
  deletes,
  operations: 6_000,
  valueBytes: 0,
});
const ycsb = (workload: 'A' | 'B' | 'C' | 'D' | 'E' | 'F'): GeneratedWorkload => ({
  kind: 'ycsb',
  workload,
  operations: 6_000,
  valueBytes: 0,
});
const bench = (
  benchmark: 'fillseq' | 'fillrandom' | 'overwrite',
  operations = 6_000,
): GeneratedWorkload => ({
  kind: 'db_bench',
  benchmark,
  operations,
  valueBytes: 0,
});

/** The published workloads, each as its source defines it, over 400 keys. */
const VARIANTS: readonly WorkloadVariant[] = [
  {
    id: 'zipf-like',
    title: 'Writes to a few hot keys',
    summary: 'Half of the writes go to a sixteenth of the keys.',
    workload: writes('zipf-like', 0),
  },
  {
    id: 'deletes',
    title: '30% deletes',
    summary: 'Three writes in ten are deletes, spread over all keys.',
    workload: writes('uniform', 0.3),
  },
  {
    id: 'clustered',
    title: 'Writes in clusters',
    summary: 'Bursts of writes to one narrow key range after another.',
    workload: writes('clustered', 0),
  },
  {
    id: 'ycsb-b',
    title: 'YCSB B: mostly reads',
    summary: '95% reads, 5% updates, a few keys hot.',
    workload: ycsb('B'),
    batch: 1,
  },
  {
    id: 'ycsb-c',
    title: 'YCSB C: reads only',
    summary: 'Nothing but reads after the load, a few keys hot.',
    workload: ycsb('C'),
    batch: 1,
  },
  {
    id: 'ycsb-d',
    title: 'YCSB D: reads of recent keys',
    summary: '95% reads of what was inserted last, 5% inserts.',
    workload: ycsb('D'),
    batch: 1,
  },
  {
    id: 'ycsb-e',
    title: 'YCSB E: short scans',
    summary: '95% scans of up to 100 keys, 5% inserts.',
    workload: ycsb('E'),
    batch: 1,
  },
  {
    id: 'ycsb-f',
    title: 'YCSB F: read, modify, write',
    summary: 'Half reads, half reads followed by a write of the same key.',
    workload: ycsb('F'),
    batch: 1,
  },
  {
    id: 'fillseq',
    title: 'db_bench fillseq',
    summary: 'Keys in order: SSTables never overlap, so nothing is compacted.',
    workload: bench('fillseq', WORKLOAD_KEYS),
  },
  {
    id: 'fillrandom',
    title: 'db_bench fillrandom',
    summary: 'Random keys into an empty store.',
    workload: bench('fillrandom'),
  },
  {
    id: 'overwrite',
    title: 'db_bench overwrite',
    summary: 'Random keys over a full store, one operation per frame, for 2,000 frames.',
    workload: bench('overwrite'),
    frames: 2_000,
    batch: 1,
  },
];

const DEFAULT_MAX_FRAMES = 240;
const DEFAULT_OPERATIONS_PER_FRAME = 5;
/** Far enough into a run for every level to have something in it. */
const POSTER_FRAME = 100;

const FIGURES = ['KeyMap', 'Decision'];

export const workloadScenarios: readonly AnyScenario[] = VARIANTS.map(
  ({
    id,
    title,
    summary,
    workload,
    frames = DEFAULT_MAX_FRAMES,
    batch = DEFAULT_OPERATIONS_PER_FRAME,
  }) =>
    defineSimScenario({
      ...createWorkloadPreset(workload, frames, batch),
      id,
      title,
      summary,
      figures: FIGURES,
      isVariant: true,
      poster: POSTER_FRAME,
    }),
);
