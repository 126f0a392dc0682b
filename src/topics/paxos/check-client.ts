import { type Connection, connectWorker } from '../../lab/worker-service.ts';
import type { CheckService } from './check-service.ts';
import type { Harm } from './engine/game/harm.ts';
import type { GameState } from './engine/game/types.ts';

/** The check service: in a worker where there can be one, else here. */
export function connectCheck(): Promise<Connection<CheckService>> {
  return connectWorker<CheckService>(
    () => new Worker(new URL('./check.worker.ts', import.meta.url), { type: 'module' }),
    async () => new (await import('./check-service.ts')).CheckService(),
  );
}

/** What can come of a position in a game while everybody keeps to the rules. */
export async function harmFrom(state: GameState): Promise<Harm> {
  const { api, close } = await connectCheck();
  try {
    return await api.harm(state);
  } finally {
    close();
  }
}
