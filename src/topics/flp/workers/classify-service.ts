import { transfer } from 'comlink';
import { runInSlices } from '#core/slices.ts';
import {
  analyseWithCrashes,
  type ClassifyProgress,
  MAX_CLASSIFIED_CONFIGURATIONS,
} from '../engine/classify.ts';
import type { GraphOptions } from '../engine/graph.ts';
import { listTransferables, type PackedAnalysis, packAnalysis } from '../engine/packed.ts';
import type { Bit, Protocol } from '../engine/protocol.ts';
import { createProtocol, type ProtocolSpec } from '../engine/protocols/index.ts';

/** Input bit of each process; `null` selects all input vectors. */
export type InputSelection = readonly Bit[] | null;

type ProgressCallback = (progress: ClassifyProgress) => unknown;
type ClassifyTask<Result> = Generator<ClassifyProgress, Result, void>;

/**
 * Analyses protocols in a worker, or in slices on the main thread. Concurrent jobs are interleaved.
 * The caller chooses the job IDs.
 */
export class ClassifyService {
  readonly #running = new Set<number>();
  readonly #maxConfigurations: number;

  constructor(maxConfigurations = MAX_CLASSIFIED_CONFIGURATIONS) {
    this.#maxConfigurations = maxConfigurations;
  }

  ready(): true {
    return true;
  }

  cancel(jobId: number): void {
    this.#running.delete(jobId);
  }

  /**
   * Computes the valency of every configuration, reporting progress about 16 times a second.
   * Rejects with `Cancelled`, with `ConfigurationLimitError`, or with `RangeError` for an invalid
   * spec.
   */
  async analyse(
    jobId: number,
    spec: ProtocolSpec,
    inputs: InputSelection,
    onProgress: ProgressCallback,
  ): Promise<PackedAnalysis> {
    const options = {
      maxConfigurations: this.#maxConfigurations,
      ...(inputs && { inputs: [inputs] }),
    };
    const packed = await this.#run(jobId, analysePacked(spec, options), onProgress);
    return transfer(packed, listTransferables(packed));
  }

  async #run<Result>(
    jobId: number,
    work: ClassifyTask<Result>,
    onProgress: ProgressCallback,
  ): Promise<Result> {
    this.#running.add(jobId);
    try {
      const isCancelled = () => !this.#running.has(jobId);
      return await runInSlices(work, { onProgress, isCancelled });
    } finally {
      this.#running.delete(jobId);
    }
  }
}

function* analysePacked(spec: ProtocolSpec, options: GraphOptions): ClassifyTask<PackedAnalysis> {
  const protocol: Protocol = createProtocol(spec);
  const analysis = yield* analyseWithCrashes(protocol, options);
  const configurations = analysis.graph.keys.length;
  const packing = packAnalysis(analysis, spec);
  let next = packing.next();
  for (; !next.done; next = packing.next()) {
    yield { stage: 'pack', configurations, done: 0 };
  }
  return next.value;
}
