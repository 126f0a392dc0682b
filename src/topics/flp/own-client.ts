import { connectWorker, proxyCallback } from '../../lab/worker-service.ts';
import type { ClassifyProgress } from './engine/classify.ts';
import type { Answer, OwnService } from './own-service.ts';

/** Milliseconds without a sign of life. The interpreter cannot be stopped within one long search of a text. */
const SILENT = 2_500;

/** Judges a protocol in a worker of its own, which ends with it; or on the page, where there is none. */
export async function judgeText(
  text: string,
  onProgress: (progress: ClassifyProgress) => void,
  signal: AbortSignal,
): Promise<Answer> {
  const connection = await connectWorker<OwnService>(
    () => new Worker(new URL('./own.worker.ts', import.meta.url), { type: 'module' }),
    async () => new (await import('./own-service.ts')).OwnService(),
  );
  await connection.api.load();
  let heard = performance.now();
  let watch: ReturnType<typeof setInterval> | undefined;
  const given = new Promise<Answer>((resolve, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason), { once: true });
    watch = setInterval(() => {
      if (performance.now() - heard < SILENT) return;
      resolve({ fault: 'This step does not come to an end.', line: null });
    }, 100);
  });
  const report = (progress: ClassifyProgress) => {
    heard = performance.now();
    onProgress(progress);
  };
  try {
    return await Promise.race([
      connection.api.judge(text, proxyCallback(connection, report)),
      given,
    ]);
  } finally {
    clearInterval(watch);
    connection.api.cancel();
    connection.close();
  }
}
