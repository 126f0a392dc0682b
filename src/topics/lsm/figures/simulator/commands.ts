import { getRefusalReason } from '../../engine/sim/action-rules.ts';
import { isWriteStalled } from '../../engine/sim/client.ts';
import { getPendingAction } from '../../engine/sim/manual.ts';
import { listKeyNames } from '../../engine/sim/names.ts';
import { readSettings } from '../../engine/sim/settings.ts';
import {
  type Command,
  MAX_VALUE,
  type SimAction,
  type SimConfig,
  type SimState,
} from '../../engine/sim/types.ts';
import type { SimFrame } from '../sim-view.ts';

/** From a press in the simulator to the frames that it plays. */

/** Returns the key that a text names exactly; `null` if the store has none. */
export function findKey(config: SimConfig, text: string): number | null {
  const key = listKeyNames(config).indexOf(text.trim());
  return key < 0 ? null : key;
}

/** Value of a put for which the reader has typed none. It grows, so that newer is larger. */
export const getNextValue = ({ seq }: SimState): number => (seq + 1) % (MAX_VALUE + 1);

export type ButtonKind = Exclude<Command['kind'], 'scan'>;

/** Returns the command of a button; `null` if the key field has to be parsed as a list. */
export function createButtonCommand(
  state: SimState,
  kind: ButtonKind,
  field: string,
): Command | null {
  if (kind === 'random-writes') return { kind, usesAllKeys: true };
  if (kind !== 'put' && kind !== 'get' && kind !== 'delete') return { kind };
  const key = findKey(state.config, field);
  if (key === null) return null;
  if (kind !== 'put') return { kind, key };
  return state.config.valueNames?.includes('') ? null : { kind, key, value: getNextValue(state) };
}

/** Returns the index of the frame that is shown, or while a list is playing, that of its last command. */
export function findLatestCommand(
  frames: readonly SimFrame[],
  index: number,
  controller?: { readonly isPlaying?: boolean; readonly isRunning?: boolean },
): number {
  if (!controller?.isPlaying || controller.isRunning) return index;
  return Math.max(
    index,
    frames.findLastIndex(({ action }) => action?.type === 'manual'),
  );
}

/** Whether the frame after `index` continues the work in progress. */
export function hasPendingFrame(frames: readonly SimFrame[], index: number): boolean {
  const [{ state }, next] = [frames[index]!, frames[index + 1]];
  if (!next || state.isCrashed || next.state.isCrashed) return false;
  return next.action!.type !== 'manual' && getPendingAction(state) !== null;
}

/**
 * Tests whether a command can overlap the work of the previous one. A write that may fill the
 * memtable cannot, so that the SSTables do not depend on how fast the reader types.
 */
function canOverlap({ manual, memtable, config }: SimState, { kind }: Command): boolean {
  if (!manual || ['get', 'crash', 'snapshot', 'release'].includes(kind)) return true;
  if (manual.command === 'random-writes' || manual.command === 'compact-all') return false;
  const hasRoom = memtable.entries.length + 1 < readSettings(config).memtableEntries;
  return hasRoom && (kind === 'put' || kind === 'delete');
}

/** Returns the frame at which a command is given: the one that is shown, unless it has to wait. */
export function findStartFrame(
  frames: readonly SimFrame[],
  index: number,
  command: Command,
): number {
  const action: SimAction = { type: 'manual', command };
  const mustWait = ({ state }: SimFrame): boolean =>
    !canOverlap(state, command) || getRefusalReason(state, action) !== null;
  let start = index;
  while (hasPendingFrame(frames, start) && mustWait(frames[start]!)) start += 1;
  return start;
}

const DISPLAY_MS = {
  entry: 650,
  betweenRandomWrites: 600,
  step: 1100,
  pick: 1600,
  scannedKey: 1400,
  tombstone: 2600,
} as const;

export function getDisplayMs({ state, events }: SimFrame): number {
  const merged = events.find((event) => event.kind === 'merged');
  if (merged?.last.entry.type === 'delete') return DISPLAY_MS.tombstone;
  if (merged) return DISPLAY_MS.entry;
  if (state.manual?.scan) return DISPLAY_MS.scannedKey;
  if (events.at(-1)?.kind === 'picked') return DISPLAY_MS.pick;
  return state.manual?.command === 'random-writes'
    ? DISPLAY_MS.betweenRandomWrites
    : DISPLAY_MS.step;
}

/**
 * Plans the playback of the work in progress. It stops when the store is idle, or at the end of a
 * compaction that has dropped a tombstone.
 */
export function planPlayback(
  frames: readonly SimFrame[],
  index: number,
): { readonly to: number; readonly durationsMs: Readonly<Record<number, number>> } {
  const durationsMs: Record<number, number> = {};
  let to = index;
  while (hasPendingFrame(frames, to)) {
    const { job } = frames[to]!.state;
    durationsMs[to] = getDisplayMs(frames[to]!);
    to += 1;
    if (job?.kind === 'compaction' && job.dropped.tombstones > 0 && !frames[to]!.state.job) break;
  }
  return { to, durationsMs };
}

/** A command ends a preset's workload, except for a get while the workload's write is waiting. */
export function createAction(state: SimState, command: Command): SimAction {
  return command.kind === 'get' && !state.manual && isWriteStalled(state)
    ? { type: 'get', key: command.key }
    : { type: 'manual', command };
}
