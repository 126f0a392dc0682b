import type { AnyScenario } from '../engine.ts';
import { encodeRun, openRunText } from '../link.ts';
import { getBranch, type Run, type Timeline } from '../timeline.ts';

/**
 * Encodes a run as a link does, and returns the run that the link opens. `base` is the timeline of
 * the main line, if it is already computed.
 */
export async function roundTripRun(scenario: AnyScenario, run: Run, base?: Timeline): Promise<Run> {
  const { timeline, branch } = await openRunText(scenario, encodeRun(run), '0', base && { base });
  return getBranch(timeline, branch).run;
}
