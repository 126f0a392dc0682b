import { registerAgent } from './registry.ts';

/** Passive host, whose packets an engine schedules directly. */
export interface ManualHostConfig {
  readonly is: 'manual-host';
}

export type ManualHostState = ManualHostConfig;

registerAgent<ManualHostConfig, ManualHostState>(['manual-host'], {
  init: () => ({ is: 'manual-host' }),
  react: (_config, _addresses, agent, _input, _now, random) => ({ agent, effects: [], random }),
});
