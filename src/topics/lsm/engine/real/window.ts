import { defineEngine } from '#core/engine.ts';
import { DEFAULT_OPTIONS, type StoreImplementation } from '../tree/options.ts';
import type { Version } from '../tree/types.ts';
import { applyChanges, checkVersionOrder } from '../tree/version.ts';
import { formatReplayCaption } from './captions.ts';
import type { PickComparison, RealPick } from './compare-pick.ts';
import { restrictToDefaultFamily } from './edits.ts';
import type { ReplayState } from './replay.ts';
import {
  deriveReplayEvents,
  type ReplayAction,
  type ReplayEvent,
  replayActions,
  replayMarks,
} from './replay-marks.ts';
import type { TableCounts } from './store-scanner.ts';
import type { RealFile, VersionEdit } from './version-edit.ts';

/**
 * Result of replaying one edit, without the version and the state that only the next edit needs.
 */
export interface RecordedOutcome
  extends Pick<ReplayState, 'index' | 'kind' | 'taken' | 'placement' | 'added' | 'totals'> {
  /** Our picker's choice; `null` if it made none. */
  readonly decision: Pick<RealPick, 'level' | 'scores' | 'expansion'> | null;
  /** Comparison with the store's actual inputs (`taken`); `null` if none was made. */
  readonly judgement: Pick<PickComparison, 'verdict' | 'why'> | null;
  /** Set on steps of a simulated full compaction, which are not in the MANIFEST. */
  readonly isSimulated?: true;
  /** File numbers that the next compaction will take; set only by `appendCurrentFrame`. */
  readonly nextInputs?: readonly number[];
}

export interface RecordedStep {
  readonly edit: VersionEdit;
  readonly outcome: RecordedOutcome;
}

/**
 * Precomputed range of a replay, small enough to send to the page whatever the store's size.
 * `compared/sample-replay.json` stores one.
 */
export interface ReplayWindow {
  /** Name of the MANIFEST file. */
  readonly source: string;
  /** Edits in the whole MANIFEST. */
  readonly total: number;
  /** Whether our picker and comparator apply to this store. */
  readonly judged: boolean;
  readonly maker: StoreImplementation;
  /** Version before the first step. */
  readonly version: Version<RealFile>;
  /** Outcome of the edit that precedes the first step. */
  readonly before: RecordedOutcome;
  readonly steps: readonly RecordedStep[];
  /** Counts of the scanned tables by file number; only for a store that the reader opened. */
  readonly tableCounts?: Readonly<Record<number, TableCounts>>;
}

/** A frame of a window: the outcome at this edit and the tree after it. */
export interface WindowState extends RecordedOutcome {
  readonly window: ReplayWindow;
  /** Number of the window's steps applied so far. */
  readonly stepIndex: number;
  readonly version: Version<RealFile>;
}

function createWindowState(
  window: ReplayWindow,
  stepIndex: number,
  version: Version<RealFile>,
  outcome: RecordedOutcome,
): WindowState {
  return { ...outcome, window, stepIndex, version };
}

/** Steps through a window without running the picker again, so a step is cheap. */
export const windowEngine = defineEngine<ReplayWindow, WindowState, ReplayAction, ReplayEvent>({
  actions: replayActions,
  init: (window) => createWindowState(window, 0, window.version, window.before),
  enabled: ({ window, stepIndex }) => (stepIndex < window.steps.length ? [APPLY] : []),
  refusalReason({ window, stepIndex }) {
    if (stepIndex < window.steps.length) return null;
    const { index } = window.steps.at(-1)?.outcome ?? window.before;
    return `Only the edits up to ${index} of ${window.total} are loaded.`;
  },
  step(state) {
    const { edit, outcome } = state.window.steps[state.stepIndex]!;
    const version = applyChanges(state.version, restrictToDefaultFamily(edit));
    const next = createWindowState(state.window, state.stepIndex + 1, version, outcome);
    return { state: next, events: deriveReplayEvents(next) };
  },
  caption: (state) => formatReplayCaption(state, DEFAULT_OPTIONS[state.window.maker]),
  describe: (state) => `Apply edit ${state.index + 1}`,
  invariants: {
    'levels are sorted and disjoint': ({ version, window }) =>
      window.judged ? checkVersionOrder(version) : null,
  },
  ...replayMarks,
});

/** Appends an empty step that shows the current tree and the inputs of its next compaction. */
export function appendCurrentFrame(
  window: ReplayWindow,
  nextInputs: readonly number[],
): ReplayWindow {
  const { index, totals } = window.steps.at(-1)?.outcome ?? window.before;
  const nothing = { taken: null, placement: null, added: [], decision: null, judgement: null };
  const outcome = { ...nothing, index, totals, kind: 'other', nextInputs } as const;
  const now = { edit: { pointers: [], deleted: [], added: [] }, outcome };
  return { ...window, steps: [...window.steps, now] };
}

const APPLY: ReplayAction = { type: 'apply' };

/** Default next action: apply the next edit; `null` at the end of the window. */
export function windowCourse(state: WindowState): ReplayAction | null {
  return state.stepIndex < state.window.steps.length ? APPLY : null;
}
