import { sum } from 'd3-array';
import type { Cohort } from './measure.ts';

/** Share of a second's requests that a recovered service answers, and for how many in a row. */
const RECOVERED_SHARE = 0.95;
const RECOVERED_SECONDS = 5;

/**
 * Returns the time to recovery in whole seconds, given one cohort for each second since the end of
 * a disturbance; `null` if the service does not recover within them.
 */
export function findRecoveryTime(cohorts: readonly Cohort[]): number | null {
  let streak = 0;
  for (const [second, { arrived, answered }] of cohorts.entries()) {
    streak = answered >= RECOVERED_SHARE * arrived ? streak + 1 : 0;
    if (streak === RECOVERED_SECONDS) return second + 1 - streak;
  }
  return null;
}

export const sumCohorts = (cohorts: readonly Cohort[]): Cohort => ({
  arrived: sum(cohorts, ({ arrived }) => arrived),
  answered: sum(cohorts, ({ answered }) => answered),
});
