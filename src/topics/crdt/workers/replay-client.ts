import { type Connection, connectWorker } from '#core/worker-service.ts';
import type { ReplayService } from './replay-service.ts';

/** Connects to the replay service in a worker; falls back to the calling thread. */
export function connectReplay(): Promise<Connection<ReplayService>> {
  return connectWorker<ReplayService>(
    () => new Worker(new URL('./replay.worker.ts', import.meta.url), { type: 'module' }),
    async () => new (await import('./replay-service.ts')).ReplayService(),
  );
}
