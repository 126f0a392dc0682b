import { sum } from 'd3-array';
import type { DisabledRules, StoreImplementation, TreeOptions } from '../tree/options.ts';
import { pickFlushLevel } from '../tree/placement.ts';
import type { CompactPointers, Version } from '../tree/types.ts';
import { NUM_LEVELS } from '../tree/types.ts';
import { applyChanges, createEmptyVersion, getKeyRange } from '../tree/version.ts';
import { type CompactionHistory, findCompaction } from './compaction-history.ts';
import {
  type BoundaryRule,
  comparePick,
  type PickComparison,
  type RealPick,
} from './compare-pick.ts';
import {
  type CompactionInputs,
  classifyEdit,
  countEdits,
  type EditKind,
  type EditSource,
  getCompactionInputs,
  getEdit,
  restrictToDefaultFamily,
} from './edits.ts';
import type { RealFile, VersionEdit } from './version-edit.ts';

export interface ReplayConfig {
  readonly edits: EditSource;
  readonly history: CompactionHistory;
  readonly options: TreeOptions;
  /** Picker rules to disable, in order to provoke disagreements. */
  readonly rules: DisabledRules;
  /** Defaults to LevelDB. */
  readonly implementation?: StoreImplementation;
  /** Whether the store's picks can be compared with our picker's; `true` by default. */
  readonly isComparable?: boolean;
}

/** Sums over the edits so far; sizes in bytes. */
export interface ReplayTotals {
  readonly flushes: number;
  readonly compactions: number;
  readonly moves: number;
  /** Numbers of compactions and moves by `PickVerdict`; all 0 for RocksDB. */
  readonly agree: number;
  readonly seek: number;
  readonly manual: number;
  readonly disagree: number;
  /**
   * Numbers of flushes whose level matches our placement rule, and of those whose level does not.
   */
  readonly placed: number;
  readonly misplaced: number;
  readonly flushBytes: number;
  readonly readBytes: number;
  readonly writtenBytes: number;
}

/** File number and actual level of a flushed table. */
export interface FlushPlacement {
  readonly file: number;
  readonly level: number;
  /** Level that our placement rule chooses. */
  readonly ours: number;
}

export interface ReplayState {
  readonly config: ReplayConfig;
  /** Edits applied so far; the last of them is edit number `index`, counted from 1. */
  readonly index: number;
  readonly version: Version<RealFile>;
  /** Compact pointers from the MANIFEST; the picker's are checked against them. */
  readonly pointers: CompactPointers<string>;
  readonly kind: EditKind | null;
  /** Our picker's choice on the version before the edit. */
  readonly decision: RealPick | null;
  /** Actual inputs of the store; `null` unless the edit is a compaction or move. */
  readonly taken: CompactionInputs | null;
  readonly judgement: PickComparison | null;
  readonly placement: FlushPlacement | null;
  /** Numbers of the files that the edit added. */
  readonly added: readonly number[];
  /** Consecutive flushes up to this edit. */
  readonly recentFlushes: readonly { readonly level: number; readonly number: number }[];
  /** Index in `history.compactions` of the last matched compaction; -1 before the first. */
  readonly lastCompactionIndex: number;
  readonly boundary: BoundaryRule;
  readonly totals: ReplayTotals;
}

const NO_TOTALS: ReplayTotals = {
  flushes: 0,
  compactions: 0,
  moves: 0,
  agree: 0,
  seek: 0,
  manual: 0,
  disagree: 0,
  placed: 0,
  misplaced: 0,
  flushBytes: 0,
  readBytes: 0,
  writtenBytes: 0,
};

export function startReplay(config: ReplayConfig): ReplayState {
  return {
    config,
    index: 0,
    version: createEmptyVersion(),
    pointers: Array.from({ length: NUM_LEVELS }, () => null),
    kind: null,
    decision: null,
    taken: null,
    judgement: null,
    placement: null,
    added: [],
    recentFlushes: [],
    lastCompactionIndex: -1,
    boundary: 'unknown',
    totals: NO_TOTALS,
  };
}

/** The state after the next edit. Throws `RangeError` when there are no more. */
export function replayNext(state: ReplayState): ReplayState {
  const edit = restrictToDefaultFamily(getEdit(state.config.edits, state.index));
  const { history, implementation } = state.config;
  const kind = classifyEdit(edit, state.index, history, implementation);
  const next: ReplayState = {
    ...state,
    index: state.index + 1,
    version: applyChanges(state.version, edit),
    pointers: applyRecordedPointers(state.pointers, edit),
    kind,
    decision: null,
    taken: null,
    judgement: null,
    placement: null,
    added: edit.added.map(({ file }) => file.number),
    recentFlushes: [],
  };
  if (kind === 'flush') return { ...next, ...replayFlush(state, edit) };
  if (kind === 'opening') return { ...next, totals: withFlushBytes(state.totals, edit) };
  if (kind === 'compaction' || kind === 'move')
    return { ...next, ...replayCompaction(state, edit, kind) };
  return next;
}

/** Every state from the first to the last, the first included. */
export function* replayStates(config: ReplayConfig): Generator<ReplayState, void, void> {
  let state = startReplay(config);
  yield state;
  const count = countEdits(config.edits);
  while (state.index < count) {
    state = replayNext(state);
    yield state;
  }
}

/** LevelDB writes the pointer into the edit of each compaction, so that it survives a restart. */
function applyRecordedPointers(
  pointers: CompactPointers<string>,
  edit: VersionEdit,
): CompactPointers<string> {
  if (edit.pointers.length === 0) return pointers;
  return pointers.map(
    (old, level) => edit.pointers.findLast((each) => each.level === level)?.key ?? old,
  );
}

function replayFlush(state: ReplayState, edit: VersionEdit): Partial<ReplayState> {
  const { level, file } = edit.added[0]!;
  // Decided after the table is built, on the tree as the flush found it: no
  // other edit comes between, as one thread does all of them.
  const { options } = state.config;
  const ours = pickFlushLevel(state.version, file.smallest.user, file.largest.user, options);
  const totals = withFlushBytes(state.totals, edit);
  return {
    recentFlushes: [...state.recentFlushes, { level, number: file.number }],
    placement: { file: file.number, level, ours },
    totals: {
      ...totals,
      placed: totals.placed + (ours === level ? 1 : 0),
      misplaced: totals.misplaced + (ours === level ? 0 : 1),
    },
  };
}

function withFlushBytes(totals: ReplayTotals, edit: VersionEdit): ReplayTotals {
  const bytes = sum(edit.added, ({ file }) => file.bytes);
  return {
    ...totals,
    flushes: totals.flushes + edit.added.length,
    flushBytes: totals.flushBytes + bytes,
  };
}

function replayCompaction(
  state: ReplayState,
  edit: VersionEdit,
  kind: 'compaction' | 'move',
): Partial<ReplayState> {
  const { history, options, rules, isComparable = true } = state.config;
  const actualInputs = getCompactionInputs(edit);
  if (!isComparable)
    return { taken: actualInputs, totals: addCompactionTotals(state, edit, kind, null) };
  const counts = [actualInputs.files[0].length, actualInputs.files[1].length] as const;
  const outputs = edit.added.map(({ file }) => file.number);
  const merge =
    kind === 'move'
      ? -1
      : findCompaction(history, outputs, actualInputs.level, counts, state.lastCompactionIndex);
  const judgement = comparePick({
    version: state.version,
    pointers: state.pointers,
    recentFlushes: state.recentFlushes,
    edit,
    actualInputs,
    isTrivialMove: kind === 'move',
    loggedCompaction: history.compactions[merge] ?? null,
    hasLog: history.hasEvents,
    boundary: state.boundary,
    options,
    rules,
  });
  return {
    taken: actualInputs,
    judgement,
    decision: judgement.decision,
    boundary: judgement.boundary,
    lastCompactionIndex: Math.max(state.lastCompactionIndex, merge),
    pointers: advancePointers(state, edit, actualInputs),
    totals: addCompactionTotals(state, edit, kind, judgement),
  };
}

/** Stores that record no pointer are followed by the rule: the largest key of the upper inputs. */
function advancePointers(
  state: ReplayState,
  edit: VersionEdit,
  taken: CompactionInputs,
): CompactPointers<string> {
  if (edit.pointers.length > 0) return applyRecordedPointers(state.pointers, edit);
  const numbers = new Set(taken.files[0]);
  const upper = (state.version.levels[taken.level] ?? []).filter((f) => numbers.has(f.number));
  if (upper.length === 0) return state.pointers;
  const largest = upper.find((f) => f.largest === getKeyRange(upper).largest)!.largest;
  return state.pointers.map((old, level) => (level === taken.level ? largest : old));
}

function addCompactionTotals(
  state: ReplayState,
  edit: VersionEdit,
  kind: 'compaction' | 'move',
  judgement: PickComparison | null,
): ReplayTotals {
  const { totals } = state;
  const verdict = judgement?.verdict;
  const counted = verdict ? { ...totals, [verdict]: totals[verdict] + 1 } : totals;
  if (kind === 'move') return { ...counted, moves: totals.moves + 1 };
  const written = sum(edit.added, ({ file }) => file.bytes);
  return {
    ...counted,
    compactions: totals.compactions + 1,
    readBytes: totals.readBytes + sumDeletedBytes(state.version, edit),
    writtenBytes: totals.writtenBytes + written,
  };
}

function sumDeletedBytes(version: Version<RealFile>, edit: VersionEdit): number {
  let sum = 0;
  for (const { level, number } of edit.deleted) {
    for (const file of version.levels[level] ?? []) if (file.number === number) sum += file.bytes;
  }
  return sum;
}
