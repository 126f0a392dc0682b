import { runInSlices, type SlicedTask } from '#core/slices.ts';
import { Service } from '#core/worker-service.ts';
import { type ReplayOptions, type ReplayProgress, replayTrace } from '../engine/replay/replay.ts';
import { createReport, measureTask, type ReplayReport } from '../engine/replay/report.ts';
import { createSampleTrace } from '../engine/replay/sample.ts';
import { compileTrace, type Trace } from '../engine/replay/trace.ts';
import { parseTrace } from '../engine/replay/trace-file.ts';
import { type Recording, recordTrace } from '../engine/trace/record.ts';

/** Trace file, gzipped or not, or the generated sample. */
export type TraceSource = File | ArrayBuffer | 'sample';

/** A recording, and how long the replay took without the pauses in it. */
export interface TimedRecording {
  readonly recording: Recording;
  readonly milliseconds: number;
}

/**
 * Replays traces, one at a time. Lives in a worker, or on the page where there is
 * none; it yields between slices in both.
 */
export class ReplayService extends Service {
  readonly #now: () => number;

  /** `now` is in milliseconds from any fixed point. */
  constructor(now: () => number = () => performance.now()) {
    super();
    this.#now = now;
  }

  /**
   * Replays a trace from its beginning; whatever was being replayed stops. Rejects
   * with `Cancelled`, or with `BadTrace`, whose message is for the reader.
   */
  async replay(
    source: TraceSource,
    options: ReplayOptions,
    onProgress: (progress: ReplayProgress) => unknown = () => {},
  ): Promise<ReplayReport> {
    const { result, milliseconds } = await this.#run(
      async () => measureTask(replayTrace(await loadTrace(source), options), this.#now),
      onProgress,
    );
    return createReport(result, milliseconds);
  }

  /** Like `replay`, with the same rejections, but keeps snapshots for the figure. */
  async record(
    source: TraceSource,
    name: string,
    algorithm: Recording['algorithm'],
    onProgress: (progress: ReplayProgress) => unknown = () => {},
  ): Promise<TimedRecording> {
    const { result, milliseconds } = await this.#run(
      async () => measureTask(recordTrace(name, await loadTrace(source), algorithm), this.#now),
      onProgress,
    );
    return { recording: result, milliseconds };
  }

  async #run<Result>(
    createTask: () => Promise<SlicedTask<ReplayProgress, Result>>,
    onProgress: (progress: ReplayProgress) => unknown,
  ): Promise<Result> {
    const isCancelled = this.beginTask();
    return runInSlices(await createTask(), { isCancelled, onProgress, now: this.#now });
  }
}

async function loadTrace(source: TraceSource): Promise<Trace> {
  if (source === 'sample') return compileTrace(createSampleTrace());
  const bytes = source instanceof ArrayBuffer ? source : await source.arrayBuffer();
  return parseTrace(new Uint8Array(bytes));
}
