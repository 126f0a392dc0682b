import { type AnyChallenge, assertWon, getGameStatus } from '../challenge.ts';
import { runToEnd } from '../slices.ts';
import { computeFrames, createMainRun } from '../timeline.ts';

/** Solves a challenge, verifies the solution by its rules, and returns the number of moves. */
export async function searchPar(challenge: AnyChallenge): Promise<number> {
  const { scenario } = challenge;
  const run = createMainRun(scenario);
  const solve = await challenge.loadSolver();
  const actions = runToEnd(solve(computeFrames(scenario, run)[0]!.state));
  if (!actions) throw new Error(`${challenge.id} cannot be won.`);
  const frames = computeFrames(scenario, {
    ...run,
    deviations: actions.map((action, at) => ({ at, action })),
  });
  assertWon(challenge, frames);
  return getGameStatus(challenge, frames).moves;
}
