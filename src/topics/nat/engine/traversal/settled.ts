import { isSettled } from '../connect.ts';
import type { NetState } from '../net/types.ts';

/** Whether the run has settled by success while tasks are still queued. */
export const areBothConnected = (net: NetState): boolean => net.queue.length > 0 && isSettled(net);
