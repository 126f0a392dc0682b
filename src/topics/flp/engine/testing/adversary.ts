import { type AdversaryStage, playStage } from '../adversary.ts';
import type { Analysis } from '../analysis.ts';
import type { ExactConfiguration } from '../exact-configuration.ts';

/**
 * The proof's own scheduler (Fischer, Lynch, Paterson 1985, Theorem 1): a queue of
 * processes, of which the head takes a step with its oldest message in each stage
 * and then goes to the tail. Every process steps for ever and every message
 * arrives, and yet nothing is decided. It ends with the head of the queue for which
 * Lemma 3 fails, or never.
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
