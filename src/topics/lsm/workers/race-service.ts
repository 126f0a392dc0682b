import { runInSlices } from '#core/slices.ts';
import { Service } from '#core/worker-service.ts';
import type { StoreName } from '../engine/others/stores.ts';
import type { Race } from '../engine/race/engine.ts';
import { type RaceSpec, runRace } from '../engine/race/record.ts';
import { type PackedOperations, unpackOperations } from '../paste/operations/packed.ts';

/** Runs a custom workload on several stores, yielding between stores. */
export class RaceService extends Service {
  /** `csvOperations`, if present, replace the workload of `load`. Rejects with `Cancelled`. */
  race(
    load: RaceSpec,
    csvOperations: PackedOperations | null,
    onProgress: (done: StoreName) => unknown,
  ): Promise<Race> {
    const isCancelled = this.beginTask();
    const { workload } = load;
    const listed = csvOperations
      ? ({ kind: 'list', operations: unpackOperations(csvOperations) } as const)
      : workload;
    return runInSlices(runRace({ ...load, workload: listed }), { onProgress, isCancelled });
  }
}
