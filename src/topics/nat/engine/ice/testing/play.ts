import type { Payload } from '../../net/payloads.ts';
import { createNetState } from '../../net/start.ts';
import { advance } from '../../net/step.ts';
import type { NetState, ScheduledTask } from '../../net/types.ts';
import { buildIceTopology, type IcePairConfig } from '../pair.ts';
import { isIceSettled } from '../run.ts';
import type { IceFrame } from './run.ts';

/** Returns the payload inside TURN Send and Data indications. */
export const unwrapTurn = (payload: Payload): Payload =>
  payload.is === 'turn-send' || payload.is === 'turn-data' ? unwrapTurn(payload.payload) : payload;

/** The payload of a task that moves a packet; `null` for any other. */
export const getTaskPayload = (task: ScheduledTask): Payload | null =>
  'packet' in task ? unwrapTurn(task.packet.payload) : null;

/** Runs ICE to its end; `interfere` may alter the state before each step. */
export function runWithInterference(
  config: IcePairConfig,
  seed: number,
  interfere: (state: NetState) => NetState,
): readonly IceFrame[] {
  let state = createNetState(buildIceTopology(config), seed);
  const frames: IceFrame[] = [{ state, events: [] }];
  while (!isIceSettled(state)) {
    const stepped = advance(interfere(state));
    state = stepped.state;
    frames.push(stepped);
  }
  return frames;
}

/** Creates an interference that removes all matching packets from the queue. */
export const createPacketDropper =
  (shouldDrop: (payload: Payload, by: string) => boolean) =>
  (state: NetState): NetState => {
    const queue = state.queue.filter((task) => {
      const payload = getTaskPayload(task);
      return !payload || !('packet' in task) || !shouldDrop(payload, task.packet.by);
    });
    return queue.length === state.queue.length ? state : { ...state, queue };
  };
