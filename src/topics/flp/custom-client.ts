import { connectWorker, proxyCallback } from '../../lab/worker-service.ts';
import type { CheckResult, CustomProtocolService } from './custom-service.ts';
import type { ClassifyProgress } from './engine/classify.ts';

/**
 * Maximum time without progress. The interpreter cannot be interrupted within one long string
 * search.
 */
const WATCHDOG_MS = 8_000;

/**
 * Searches for a counterexample in a disposable worker, or on the main thread if workers are
 * unavailable.
 */
export async function checkProtocolSource(
  text: string,
  limit: number,
  onProgress: (progress: ClassifyProgress) => void,
  signal: AbortSignal,
): Promise<CheckResult> {
  const connection = await connectWorker<CustomProtocolService>(
    () => new Worker(new URL('./custom.worker.ts', import.meta.url), { type: 'module' }),
    async () => new (await import('./custom-service.ts')).CustomProtocolService(),
  );
  await connection.api.load();
  let lastHeartbeat = performance.now();
  let watchdog: ReturnType<typeof setInterval> | undefined;
  const interruption = new Promise<CheckResult>((resolve, reject) => {
    signal.throwIfAborted();
    signal.addEventListener('abort', () => reject(signal.reason), { once: true });
    watchdog = setInterval(() => {
      if (performance.now() - lastHeartbeat < WATCHDOG_MS) return;
      resolve({
        fault: `This step does not come to an end within ${WATCHDOG_MS / 1000} seconds.`,
        line: null,
      });
    }, 100);
  });
  const report = (progress: ClassifyProgress) => {
    lastHeartbeat = performance.now();
    onProgress(progress);
  };
  try {
    return await Promise.race([
      connection.api.check(text, proxyCallback(connection, report), limit),
      interruption,
    ]);
  } finally {
    clearInterval(watchdog);
    connection.api.cancel();
    connection.close();
  }
}
