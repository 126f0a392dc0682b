import { parentPort } from 'node:worker_threads';
import { CustomProtocolService } from '../custom-service.ts';

/** A small limit reaches every stage of the search quickly. */
const CONFIGURATION_LIMIT = 3_000;

/**
 * Checks protocol sources in a thread that can be terminated like the page's worker. `null` is a
 * heartbeat.
 */
parentPort!.on('message', async (text: string) => {
  const sendHeartbeat = () => parentPort!.postMessage(null);
  parentPort!.postMessage(
    await new CustomProtocolService().check(text, sendHeartbeat, CONFIGURATION_LIMIT),
  );
});
