import { registerAgent } from './registry.ts';

/** Passive host, whose packets an engine schedules directly. */
export interface ManualHostConfig {
  readonly is: 'hand';
}

export type ManualHostState = ManualHostConfig;

registerAgent<ManualHostConfig, ManualHostState>(['hand'], {
  init: () => ({ is: 'hand' }),
  react: (_config, _addresses, agent, _input, _now, random) => ({ agent, effects: [], random }),
});
