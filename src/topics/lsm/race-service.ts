import { runInSlices } from '../../lab/slices.ts';
import { Service } from '../../lab/worker-service.ts';
import type { StoreName } from './engine/others/stores.ts';
import type { Race } from './engine/race/engine.ts';
import { type RaceLoad, raced } from './engine/race/record.ts';
import { type PackedOperations, unpack } from './operations/packed.ts';

/** Gives a reader's load to every store; in a worker, or on the page from one store to the next. */
export class RaceService extends Service {
  /** `own` takes the place of the load’s operations. Rejects with `Cancelled`. */
  race(
    load: RaceLoad,
    own: PackedOperations | null,
    onProgress: (done: StoreName) => unknown,
  ): Promise<Race> {
    const isCancelled = this.beginTask();
    const { workload } = load;
    const listed = own ? ({ kind: 'list', operations: unpack(own) } as const) : workload;
    return runInSlices(raced({ ...load, workload: listed }), { onProgress, isCancelled });
  }
}
