import { act, bookAny, runScript, type Script, type ScriptStep } from './script.ts';
import { createState } from './state.ts';
import { createConfig, type Settings } from './systems.ts';
import type { ClientId } from './types.ts';

export const BOTH_OFFLINE: Script = [...act(0, 'offline'), ...act(1, 'offline')];

/** Both users book any seat, and their phones reconnect one after the other. */
export const bookAndReconnect = (first: ClientId): Script => [
  ...[bookAny(0), bookAny(1)],
  ...act(first, 'online'),
  'settle',
  ...act(first === 0 ? 1 : 0, 'online'),
  'settle',
];

/** Runs two offline bookings in a system. */
export const runTwoBookings = (settings: Settings, first: ClientId): readonly ScriptStep[] =>
  runScript(createState(createConfig(settings)), [...BOTH_OFFLINE, ...bookAndReconnect(first)]);
