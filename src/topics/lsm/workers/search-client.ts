import { type Connection, connectWorker } from '#core/worker-service.ts';
import type { SearchService } from './search-service.ts';

/** Connects to the search service in a worker, or on the main thread as a fallback. */
export function connectSearch(): Promise<Connection<SearchService>> {
  return connectWorker<SearchService>(
    () => new Worker(new URL('./search.worker.ts', import.meta.url), { type: 'module' }),
    async () => new (await import('./search-service.ts')).SearchService(),
  );
}
