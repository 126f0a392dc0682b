import { parentPort } from 'node:worker_threads';
import { CustomProtocolService } from '../custom-service.ts';

/**
 * Checks protocol sources in a thread that can be terminated like the page's worker. `null` is a
 * heartbeat.
 */
parentPort!.on('message', async (text: string) => {
  const sendHeartbeat = () => parentPort!.postMessage(null);
  parentPort!.postMessage(await new CustomProtocolService().check(text, sendHeartbeat));
});
