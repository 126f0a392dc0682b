import { type Connection, connectWorker } from '#core/worker-service.ts';
import type { RaceService } from './race-service.ts';

/** Connects to the race service in a worker, or on the main thread as a fallback. */
export function connectRace(): Promise<Connection<RaceService>> {
  return connectWorker<RaceService>(
    () => new Worker(new URL('./race.worker.ts', import.meta.url), { type: 'module' }),
    async () => new (await import('./race-service.ts')).RaceService(),
  );
}
