import { runInSlices, type SlicedTask } from '../slices.ts';
import { Service } from '../worker-service.ts';
import type { CheckProgress, CheckResult } from './packed/breadth-first.ts';

interface ElapsedTime {
  /** Time since the search started. */
  readonly seconds: number;
}
export type TimedCheck<Action = unknown> = CheckResult<Action> & ElapsedTime;
export type TimedProgress = CheckProgress & ElapsedTime;

/** Base of services that run an exhaustive state search, in a worker or on the page in slices. */
export class SearchService extends Service {
  /** Runs a search, cancelling the previous one. Reports progress about 16 times a second. */
  protected async search<Action>(
    work: SlicedTask<CheckProgress, CheckResult<Action>>,
    onProgress: (progress: TimedProgress) => unknown,
  ): Promise<TimedCheck<Action>> {
    const isCancelled = this.beginTask();
    const startTime = performance.now();
    const seconds = () => (performance.now() - startTime) / 1000;
    const result = await runInSlices(work, {
      onProgress: (progress) => onProgress({ ...progress, seconds: seconds() }),
      isCancelled,
    });
    return { ...result, seconds: seconds() };
  }
}
