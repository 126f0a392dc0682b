import type { AnyScenario } from '../engine.ts';
import { encodeRun, openRunText } from '../link.ts';
import { getBranch, type Run } from '../timeline.ts';

/** Encodes a run as a link does, and returns the run that the link opens. */
export async function roundTripRun(scenario: AnyScenario, run: Run): Promise<Run> {
  const { timeline, branch } = await openRunText(scenario, encodeRun(run), '0');
  return getBranch(timeline, branch).run;
}
