import { Cancelled, runInSlices } from '#core/slices.ts';
import { type Connection, connectWorker, proxyCallback } from '#core/worker-service.ts';
import type { Analysis } from '../engine/analysis.ts';
import type { ClassifyProgress } from '../engine/classify.ts';
import { unpackAnalysis } from '../engine/packed.ts';
import type { ProtocolSpec } from '../engine/protocols/index.ts';
import type { ClassifyService, InputSelection } from './classify-service.ts';

type ProgressCallback = (progress: ClassifyProgress) => unknown;

let connection: Promise<Connection<ClassifyService>> | null = null;
let lastJobId = 0;

/** Connects to the page's one shared service: in a worker if available, else on the main thread. */
function connectClassify(): Promise<Connection<ClassifyService>> {
  connection ??= connectWorker<ClassifyService>(
    () => new Worker(new URL('./classify.worker.ts', import.meta.url), { type: 'module' }),
    async () => new (await import('./classify-service.ts')).ClassifyService(),
  );
  return connection;
}

/**
 * Analyses a protocol in the background, including `reachableIfStopped`. `null` inputs mean all
 * input vectors. Rejects with `Cancelled` once the signal aborts, and with an error if the
 * configuration limit is exceeded.
 */
export async function analyseInWorker(
  spec: ProtocolSpec,
  inputs: InputSelection,
  onProgress: ProgressCallback = () => {},
  signal?: AbortSignal,
): Promise<Analysis> {
  const packed = await runJob(
    ({ api }, jobId, report) => api.analyse(jobId, spec, inputs, report),
    onProgress,
    signal,
  );
  return runInSlices(unpackAnalysis(packed), { isCancelled: () => signal?.aborted ?? false });
}

async function runJob<Result>(
  call: (
    connected: Connection<ClassifyService>,
    jobId: number,
    report: ProgressCallback,
  ) => Promise<Result>,
  onProgress: ProgressCallback,
  signal?: AbortSignal,
): Promise<Result> {
  const connected = await connectClassify();
  if (signal?.aborted) throw new Cancelled();
  lastJobId += 1;
  const jobId = lastJobId;
  const cancel = () => void connected.api.cancel(jobId);
  signal?.addEventListener('abort', cancel, { once: true });
  try {
    return await call(connected, jobId, proxyCallback(connected, onProgress));
  } catch (error) {
    // An error thrown in a worker loses its class.
    throw signal?.aborted ? new Cancelled() : error;
  } finally {
    signal?.removeEventListener('abort', cancel);
  }
}
