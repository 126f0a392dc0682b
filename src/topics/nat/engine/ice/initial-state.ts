import type { IceConfig, IceState } from './types.ts';

export function createIceState({ role, tiebreaker }: IceConfig): IceState {
  return {
    is: 'ice',
    phase: 'idle',
    role,
    tiebreaker,
    isRoleConfirmed: false,
    foundations: [],
    local: [],
    remote: [],
    remoteDescription: null,
    earlyChecks: [],
    pairs: [],
    triggeredQueue: [],
    validList: [],
    checklist: null,
    nominationFailed: false,
    permissions: [],
    requests: [],
    transactions: [],
    lastTransactionAt: null,
    timers: {},
    nextId: 1,
    firstValidAt: null,
    concludedAt: null,
    roleSwitches: 0,
  };
}
