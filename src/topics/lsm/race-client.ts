import { type Connection, connectWorker } from '../../lab/worker-service.ts';
import type { RaceService } from './race-service.ts';

/** The race service: in a worker where there can be one, else here. */
export function connectRace(): Promise<Connection<RaceService>> {
  return connectWorker<RaceService>(
    () => new Worker(new URL('./race.worker.ts', import.meta.url), { type: 'module' }),
    async () => new (await import('./race-service.ts')).RaceService(),
  );
}
