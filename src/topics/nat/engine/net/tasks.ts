import type { AgentEffect } from '../agents/types.ts';
import type { NetEvent, NetState, Packet, ScheduledTask, Task } from './types.ts';

export interface NetStep {
  readonly state: NetState;
  readonly events: readonly NetEvent[];
}

/** Queues a task `after` milliseconds from now, behind others of the same time. */
export function schedule(state: NetState, task: Task, after: number): NetState {
  const at = state.now + after;
  const item: ScheduledTask = { ...task, at, order: state.nextId, queuedAt: state.now };
  const { queue } = state;
  let place = queue.length;
  while (place > 0 && queue[place - 1]!.at > at) place -= 1;
  return { ...state, queue: queue.toSpliced(place, 0, item), nextId: state.nextId + 1 };
}

export function scheduleEffect(
  state: NetState,
  host: string,
  effect: Exclude<AgentEffect, { kind: 'note' }>,
): NetState {
  if (effect.kind === 'wake') {
    return schedule(state, { kind: 'wake', host, timer: effect.timer }, effect.after);
  }
  if (effect.kind === 'signal') {
    const { to, signal, after } = effect;
    return schedule(state, { kind: 'signal', from: host, to, signal }, after);
  }
  const { from, to, payload, protocol, after, short } = effect;
  const packet: Packet = {
    id: state.nextId,
    protocol,
    by: host,
    from,
    to,
    payload,
    sentAt: state.now + after,
    entered: [],
    ...(short ? { short } : {}),
  };
  return schedule({ ...state, nextId: state.nextId + 1 }, { kind: 'emit', packet, host }, after);
}
