import type { NetState } from '../net/types.ts';
import type { PeerId } from '../pair.ts';
import type { IceState } from './types.ts';

export function getIceAgents(state: NetState): Readonly<Record<PeerId, IceState>> {
  const { a, b } = state.agents;
  if (a?.is !== 'ice' || b?.is !== 'ice') throw new Error('There are no two ICE agents here.');
  return { a, b };
}

const PENDING_STATES = ['Frozen', 'Waiting', 'In-Progress'];
const IN_FLIGHT_TASKS = ['emit', 'cross', 'leave', 'enter', 'signal'];

/** Whether an agent has come to its end, or can only wait for what the other does. */
const isIdle = ({ checklist, pairs, requests, triggeredQueue }: IceState): boolean =>
  checklist === 'Completed' ||
  checklist === 'Failed' ||
  (checklist === 'Running' &&
    requests.length + triggeredQueue.length === 0 &&
    !pairs.some(({ removed, state }) => !removed && PENDING_STATES.includes(state)));

/** Whether the outcome of both agents can no longer change. */
export function isIceSettled(state: NetState): boolean {
  if (state.queue.length === 0) return true;
  const agents = Object.values(getIceAgents(state));
  if (agents.every(({ checklist }) => checklist === 'Completed')) return true;
  // A controlled agent would wait forever for a nomination from a peer that has failed.
  return agents.every(isIdle) && !state.queue.some((task) => IN_FLIGHT_TASKS.includes(task.kind));
}
