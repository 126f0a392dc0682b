import { getEdit } from './edits.ts';
import { type ReplayState, replayNext } from './replay.ts';
import type { RecordedOutcome, RecordedStep, ReplayWindow } from './window.ts';

function toRecordedOutcome(state: ReplayState): RecordedOutcome {
  const { index, kind, taken, placement, added, totals, decision, judgement } = state;
  return {
    index,
    kind,
    taken,
    placement,
    added,
    totals,
    decision: decision && {
      level: decision.level,
      scores: decision.scores,
      expansion: decision.expansion,
    },
    judgement: judgement && { verdict: judgement.verdict, why: judgement.why },
  };
}

/**
 * Replays and records up to `count` edits after `start`. `source` is the MANIFEST's name, `total`
 * its number of edits.
 */
export function recordWindow(
  source: string,
  start: ReplayState,
  total: number,
  count: number,
): ReplayWindow {
  const steps: RecordedStep[] = [];
  let state = start;
  while (steps.length < count && state.index < total) {
    const edit = getEdit(state.config.edits, state.index);
    state = replayNext(state);
    steps.push({ edit, outcome: toRecordedOutcome(state) });
  }
  const { isComparable = true, implementation = 'LevelDB' } = start.config;
  const before = toRecordedOutcome(start);
  return {
    source,
    total,
    judged: isComparable,
    maker: implementation,
    version: start.version,
    before,
    steps,
  };
}
