import type { Call } from './calls.ts';
import {
  type Arrivals,
  countAcks,
  getDiskImage,
  listCrashStatesAt,
  type Persistence,
} from './crash-states.ts';
import type { FileSystemId } from './file-systems.ts';
import { type Image, listFiles } from './image.ts';
import {
  type Analysis,
  analyze,
  groupStates,
  judge,
  type Outcome,
  type Save,
  type Verdict,
} from './verdict.ts';

export interface SaveConfig extends Save {
  readonly fileSystem: FileSystemId;
  /** Index of the first call that another process makes; absent if there is none. */
  readonly otherProcessFrom?: number;
}

export interface SaveState {
  readonly config: SaveConfig;
  readonly fileSystem: FileSystemId;
  /** Number of calls that have returned. */
  readonly callCount: number;
  /** Operations that were written back without a sync, by index. */
  readonly arrivals: Arrivals;
  /** Arrivals without the selected crash state, while another selection can still replace it. */
  readonly beforeSelection?: Arrivals;
  /** `listed`: after the cut, with the disks of all cuts in view. */
  readonly phase: 'running' | 'cut' | 'listed';
}

/** Parts of a file, in the order in which the normal run writes them back. */
export const PARTS = ['block-1', 'block-2', 'inode', 'entry'] as const;

/** Part of one file in the page cache. */
export interface Item {
  readonly inode: number;
  readonly part: (typeof PARTS)[number];
}

export type SaveEvent =
  | { readonly kind: 'call'; readonly name: Call[0] }
  | { readonly kind: 'arrival'; readonly op: number; readonly extent: Persistence }
  | ({ readonly kind: 'write-back'; readonly others: readonly Item[] } & Item)
  | { readonly kind: 'cut' | 'list' | 'file-system' | 'crash-state' | 'edit' | 'restart' };

const analyses = new WeakMap<Save, Partial<Record<FileSystemId, Analysis>>>();

/** Analyses a save on a file system, once for each configuration. */
export function getAnalysis({
  config,
  fileSystem,
}: {
  readonly config: Save;
  readonly fileSystem: FileSystemId;
}): Analysis {
  const known = analyses.get(config) ?? {};
  analyses.set(config, known);
  known[fileSystem] ??= analyze(config, fileSystem);
  return known[fileSystem];
}

/** Returns the persistence of each operation issued so far. */
export const getPersistence = (state: SaveState): readonly Persistence[] =>
  getAnalysis(state)
    .execution.ops.filter(({ call }) => call < state.callCount)
    .map(({ durableAfter }, i) =>
      durableAfter < state.callCount ? 'whole' : (state.arrivals[i] ?? 'none'),
    );

export const getDisk = (state: SaveState): Image =>
  getDiskImage(getAnalysis(state).execution, getPersistence(state));

/** Replaces the arrivals with ones that no later selection can undo. */
export const withArrivals = (
  { beforeSelection: _, ...state }: SaveState,
  arrivals: Arrivals,
): SaveState => ({ ...state, arrivals });

export const clearSelection = (state: SaveState): SaveState =>
  withArrivals(state, state.beforeSelection ?? state.arrivals);

/** Lists the outcomes of a power failure after the calls and writeback so far; once listed, at any time. */
export function getOutcomes(state: SaveState): readonly Outcome[] {
  const { execution, outcomes } = getAnalysis(state);
  if (state.phase === 'listed') return outcomes;
  const states = listCrashStatesAt(execution, state.callCount, clearSelection(state).arrivals);
  const distinct = new Map(states.map((each) => [JSON.stringify(each.files), each]));
  return groupStates(state.config, execution, [...distinct.values()]).outcomes;
}

/** Judges the disk as it is now. */
export function getVerdict(state: SaveState): Verdict {
  const { execution } = getAnalysis(state);
  const ackCount = countAcks(execution, state.callCount);
  return judge(state.config, execution, { files: listFiles(getDisk(state)), ackCount });
}
