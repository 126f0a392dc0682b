import { runInSlices } from '#core/slices.ts';
import { isSameValue } from '#core/timeline.ts';
import type { StageController } from '#player/stage.ts';
import type { RemedyReport, RemedyResult } from '../../engine/remedies/evaluate.ts';
import type { traversalEngine } from '../../engine/traversal/engine.ts';
import type { TraversalConfig, TraversalState } from '../../engine/traversal/types.ts';

/** Remedy report with the run that it is for; kept while its remedies are played. */
interface RemedyEvaluation {
  readonly report: RemedyReport;
  readonly config: TraversalConfig;
}
interface ActiveRemedy {
  readonly result: RemedyResult;
  readonly config: TraversalConfig;
}

/** Search for the remedies of a failed pair, and playback of one of them. */
export class RemedySearch {
  status = $state<'idle' | 'running' | 'failed'>('idle');
  /** The remedy that was played last; `null` before the first. */
  active = $state.raw<ActiveRemedy | null>(null);
  #evaluation = $state.raw<RemedyEvaluation | null>(null);

  /** Returns the report for an evaluated pair, also with a remedy applied; otherwise `null`. */
  getReport(config: TraversalConfig): RemedyReport | null {
    const isEvaluated = [this.active?.config, this.#evaluation?.config].some((each) =>
      isSameValue(each, config),
    );
    return isEvaluated ? this.#evaluation!.report : null;
  }

  async start({ config, seed }: TraversalState): Promise<void> {
    this.status = 'running';
    try {
      const { evaluateRemediesSliced } = await import('../../engine/remedies/evaluate.ts');
      const report = await runInSlices(evaluateRemediesSliced(config, seed));
      this.active = null;
      this.#evaluation = { report, config };
      this.status = 'idle';
    } catch {
      this.status = 'failed';
    }
  }

  /** Plays the evaluated pair with a remedy, or unchanged for `null`. */
  play(controller: StageController<typeof traversalEngine>, result: RemedyResult | null): void {
    const original = this.#evaluation!.config;
    const config = result ? { ...result.config, until: original.until } : original;
    if (result) this.active = { result, config };
    controller.configure?.(config, { pace: 'through' });
  }
}
