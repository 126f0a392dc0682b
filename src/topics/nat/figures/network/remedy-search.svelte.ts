import { type AnyScenario, withCustomConfig } from '#core/engine.ts';
import { runInSlices } from '#core/slices.ts';
import type { StageController } from '#player/stage.ts';
import type { RemedyReport, RemedyResult } from '../../engine/remedies/evaluate.ts';
import type { traversalEngine } from '../../engine/traversal/engine.ts';
import type { TraversalConfig, TraversalState } from '../../engine/traversal/types.ts';

/** Remedy report with the run that it is for; kept while its remedies are played. */
interface RemedyEvaluation {
  readonly report: RemedyReport;
  readonly scenario: AnyScenario;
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
    const isEvaluated = config === this.active?.config || config === this.#evaluation?.config;
    return isEvaluated ? this.#evaluation!.report : null;
  }

  async start(scenario: AnyScenario, { config, seed }: TraversalState): Promise<void> {
    this.status = 'running';
    try {
      const { evaluateRemediesSliced } = await import('../../engine/remedies/evaluate.ts');
      const report = await runInSlices(evaluateRemediesSliced(config, seed));
      this.active = null;
      this.#evaluation = { report, scenario, config };
      this.status = 'idle';
    } catch {
      this.status = 'failed';
    }
  }

  /** Plays the evaluated pair with a remedy, or unchanged for `null`. */
  async play(
    controller: StageController<typeof traversalEngine>,
    result: RemedyResult | null,
  ): Promise<void> {
    const { scenario, config: original } = this.#evaluation!;
    if (result) {
      const config = { ...result.config, until: original.until };
      this.active = { result, config };
      await controller.open(withCustomConfig(scenario, config));
    } else {
      await controller.open(scenario);
      controller.configure?.(original);
    }
    controller.playToEnd('through');
  }
}
