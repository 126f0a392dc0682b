import { type SyncAction, syncEngine } from './engine.ts';
import { findNetworkAction } from './network.ts';
import type { ClientId, SyncEvent, SyncState } from './types.ts';

/** Actions that make sense in any system. `settle` lets the network run until nothing is left to do. */
export type Script = readonly (SyncAction | 'settle')[];

export const bookAny = (client: ClientId): SyncAction => ({ type: 'edit', client, op: 'any' });

export const book = (client: ClientId, seat: number): SyncAction => ({
  type: 'edit',
  client,
  op: 'book',
  seat,
});

export const act = (client: ClientId, ...types: Exclude<SyncAction['type'], 'edit'>[]): Script =>
  types.map((type) => ({ type, client }));

/** Whether an action is a user's press on a phone, and not a step of the sync engine or network. */
export const isUserAction = ({ type }: SyncAction): boolean =>
  type === 'edit' || type === 'offline' || type === 'online';

export interface ScriptStep {
  readonly action: SyncAction;
  readonly event: SyncEvent;
  readonly state: SyncState;
}

/** Runs a script, and skips each action that is illegal when its turn comes. */
export function runScript(start: SyncState, script: Script): readonly ScriptStep[] {
  const steps: ScriptStep[] = [];
  let state = start;
  const take = (action: SyncAction | undefined): boolean => {
    if (!action || syncEngine.refusalReason(state, action) !== null) return false;
    const step = syncEngine.step(state, action);
    state = step.state;
    steps.push({ action, event: step.events[0]!, state });
    return true;
  };
  for (const item of script) {
    if (item !== 'settle') take(item);
    else while (take(findNetworkAction(state)));
  }
  return steps;
}
