import { type Connection, connectWorker } from '../../../../lab/worker-service.ts';
import type { ReplayService } from './replay-service.ts';

/** The replay service: in a worker where there can be one, else here. */
export function connectReplay(): Promise<Connection<ReplayService>> {
  return connectWorker<ReplayService>(
    () => new Worker(new URL('./replay.worker.ts', import.meta.url), { type: 'module' }),
    async () => new (await import('./replay-service.ts')).ReplayService(),
  );
}
