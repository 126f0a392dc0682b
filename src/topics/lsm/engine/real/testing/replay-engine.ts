import { assertLegal, type Engine, type LabelPredicate } from '#core/engine.ts';
import { checkVersionOrder } from '../../tree/version.ts';
import { formatReplayCaption } from '../captions.ts';
import { countEdits } from '../edits.ts';
import { type ReplayConfig, type ReplayState, replayNext, startReplay } from '../replay.ts';
import {
  deriveReplayEvents,
  outcomeLabels,
  type ReplayAction,
  type ReplayEvent,
  replayMarks,
} from '../replay-marks.ts';

/**
 * Engine that replays a MANIFEST edit by edit and runs our picker before each compaction. Ignores
 * the seed.
 */
export const replayEngine: Engine<ReplayConfig, ReplayState, ReplayAction, ReplayEvent> = {
  init: (config) => startReplay(config),
  enabled: (state) =>
    replayEngine.refusalReason(state, { type: 'apply' }) === null ? [APPLY] : [],
  refusalReason(state) {
    const count = countEdits(state.config.edits);
    return state.index < count
      ? null
      : `The MANIFEST has no more edits after the ${count} applied.`;
  },
  step(state, action) {
    assertLegal(replayEngine, state, action);
    const next = replayNext(state);
    return { state: next, events: deriveReplayEvents(next) };
  },
  caption: (state) => formatReplayCaption(state, state.config.options),
  describe: (state) => `Apply edit ${state.index + 1}`,
  invariants: {
    'levels are sorted and disjoint': (state) => checkVersionOrder(state.version),
    'the picker agrees with the store': ({ judgement }) =>
      judgement?.verdict === 'disagree' ? (judgement.why ?? 'It does not.') : null,
    'flushes are placed as our rule places them': ({ placement }) =>
      placement === null || placement.ours === placement.level
        ? null
        : `Table ${placement.file} went to level ${placement.level}, not ${placement.ours}.`,
  },
  ...replayMarks,
};

const APPLY: ReplayAction = { type: 'apply' };

/** Default next action: apply the next edit; `null` after the last. */
export function replayCourse(state: ReplayState): ReplayAction | null {
  return state.index < countEdits(state.config.edits) ? APPLY : null;
}

type ReplayLabel = LabelPredicate<ReplayState, ReplayAction, ReplayEvent>;

/** Frames that any replay is likely to have. */
export const replayLabels: Readonly<Record<string, ReplayLabel>> = {
  ...outcomeLabels,
  end: ({ state }) => state.index === countEdits(state.config.edits),
};
