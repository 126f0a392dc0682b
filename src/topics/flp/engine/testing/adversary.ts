import { type AdversaryStage, playStage } from '../adversary.ts';
import type { Analysis } from '../analysis.ts';
import type { ExactConfiguration } from '../exact-configuration.ts';

/**
 * Yields the stages of the proof's scheduler (Fischer, Lynch, Paterson 1985, Theorem 1): the head
 * of a process queue receives its oldest message, then moves to the tail. The run is fair and never
 * decides. Returns only if Lemma 3 fails, with the process at the head.
 */
export function* runAdversary(
  analysis: Analysis,
  start: ExactConfiguration,
  order: readonly number[] = start.localStates.map((_, p) => p),
): Generator<AdversaryStage, number, void> {
  let configuration = start;
  for (let turn = 0; ; turn = (turn + 1) % order.length) {
    const stage = playStage(analysis, configuration, order[turn]!);
    if (!stage) return order[turn]!;
    configuration = stage.configuration;
    yield stage;
  }
}
