import { defineEngine } from '../../../../lab/engine.ts';
import { type Maker, OPTIONS_OF } from '../tree/options.ts';
import type { Version } from '../tree/types.ts';
import { applyChanges, versionDisorder } from '../tree/version.ts';
import type { CountedTable } from './census.ts';
import type { Judgement, RealDecision } from './judge.ts';
import type { ReplayState } from './replay.ts';
import {
  type ReplayAction,
  type ReplayEvent,
  replayActions,
  replayEvents,
  replayMarks,
} from './replay-marks.ts';
import { captionOf } from './replay-words.ts';
import type { RealFile, VersionEdit } from './version-edit.ts';

/** What a replay found out at an edit, without the tree and without what only the next edit needs. */
export interface RecordedOutcome
  extends Pick<ReplayState, 'index' | 'kind' | 'taken' | 'placement' | 'added' | 'totals'> {
  readonly decision: Pick<RealDecision, 'level' | 'scores' | 'expansion'> | null;
  readonly judgement: Pick<Judgement, 'verdict' | 'why'> | null;
  /** Not an edit of the store's, but what a merge of everything would do to it. */
  readonly byHand?: true;
  /** No edit either, but the newest tree: the tables that its next merge will take. */
  readonly upcoming?: readonly number[];
}

export interface RecordedStep {
  readonly edit: VersionEdit;
  readonly outcome: RecordedOutcome;
}

/**
 * A stretch of a replay that has already been worked out, small enough to send
 * to a page whatever the size of the store: the tree before it, and each edit
 * with what our picker said.
 */
export interface ReplayWindow {
  /** Where it was read from, in words. */
  readonly source: string;
  /** Edits in the whole MANIFEST. */
  readonly total: number;
  /** Whether the rules that are known here are those of the store. */
  readonly judged: boolean;
  readonly maker: Maker;
  readonly version: Version<RealFile>;
  readonly before: RecordedOutcome;
  readonly steps: readonly RecordedStep[];
  /** Of a reader's own store: what is in those of its tables that have been counted. */
  readonly counted?: Readonly<Record<number, CountedTable>>;
}

/** A frame of a window: the outcome at this edit and the tree after it. */
export interface WindowState extends RecordedOutcome {
  readonly window: ReplayWindow;
  /** Steps of the window taken. */
  readonly at: number;
  readonly version: Version<RealFile>;
}

function stateAt(
  window: ReplayWindow,
  at: number,
  version: Version<RealFile>,
  outcome: RecordedOutcome,
): WindowState {
  return { ...outcome, window, at, version };
}

/** Steps through a window. It asks nothing of the picker again, so a step is cheap. */
export const windowEngine = defineEngine<ReplayWindow, WindowState, ReplayAction, ReplayEvent>({
  actions: replayActions,
  init: (window) => stateAt(window, 0, window.version, window.before),
  enabled: ({ window, at }) => (at < window.steps.length ? [APPLY] : []),
  refusalReason({ window, at }) {
    if (at < window.steps.length) return null;
    const { index } = window.steps.at(-1)?.outcome ?? window.before;
    return `Only the edits up to ${index} of ${window.total} are loaded.`;
  },
  step(state) {
    const { edit, outcome } = state.window.steps[state.at]!;
    const version = applyChanges(state.version, edit);
    const next = stateAt(state.window, state.at + 1, version, outcome);
    return { state: next, events: replayEvents(next) };
  },
  caption: (state) => captionOf(state, OPTIONS_OF[state.window.maker]),
  describe: (state) => `Apply edit ${state.index + 1}`,
  invariants: {
    'levels are sorted and disjoint': ({ version, window }) =>
      window.judged ? versionDisorder(version) : null,
  },
  ...replayMarks,
});

/** A window of the newest edits with one more frame: the tree as it is, and what comes next. */
export function untilNow(window: ReplayWindow, upcoming: readonly number[]): ReplayWindow {
  const { index, totals } = window.steps.at(-1)?.outcome ?? window.before;
  const nothing = { taken: null, placement: null, added: [], decision: null, judgement: null };
  const outcome = { ...nothing, index, totals, kind: 'other', upcoming } as const;
  const now = { edit: { pointers: [], deleted: [], added: [] }, outcome };
  return { ...window, steps: [...window.steps, now] };
}

const APPLY: ReplayAction = { type: 'apply' };

/** A window's own course: every edit in it. */
export function windowCourse(state: WindowState): ReplayAction | null {
  return state.at < state.window.steps.length ? APPLY : null;
}
