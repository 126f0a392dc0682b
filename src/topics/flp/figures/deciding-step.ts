import type { Analysis } from '../engine/analysis.ts';
import { getStateValency } from '../engine/run/analysis-queries.ts';
import { createSchedulerView, type EventOption, type FlpFrame } from './scheduler-view.ts';

/** The step that took a run from a bivalent to a univalent configuration. */
export interface DecidingStep {
  /** Index of the last bivalent frame. */
  readonly frameIndex: number;
  readonly event: EventOption;
  /** Event that would have given the opposite valency; `null` if no single event would. */
  readonly alternative: EventOption | null;
}

/** Searches backwards from frame `index`; `null` if the run was never bivalent or still is. */
export function findDecidingStep(
  frames: readonly FlpFrame[],
  index: number,
  analysis: Analysis,
): DecidingStep | null {
  const valencies = frames.slice(0, index + 1).map(({ state }) => getStateValency(analysis, state));
  const frameIndex = valencies.lastIndexOf('bivalent');
  const next = frames[frameIndex + 1];
  if (frameIndex < 0 || frameIndex === index || next?.action?.type !== 'step') return null;
  const { p, message, coins = '' } = next.action;
  const options = createSchedulerView(frames[frameIndex]!, analysis).rows.flatMap(
    (row) => row.options,
  );
  const event = options.find(
    (option) =>
      option.p === p && option.message === message && (option.action.coins ?? '') === coins,
  );
  if (!event) return null;
  const opposite = event.valency === 'zero' ? 'one' : 'zero';
  const alternatives = options.filter(({ valency }) => valency === opposite);
  return {
    frameIndex,
    event,
    alternative: alternatives.find((option) => option.p === p) ?? alternatives[0] ?? null,
  };
}
