import * as v from 'valibot';
import { integerBetween } from '#core/action.ts';
import type { Settings } from './settings.ts';
import { simulate } from './simulation.ts';

const MAX_COUNT = 10_000;
const time = v.pipe(v.number(), v.finite(), v.minValue(0));
const count = (min: number) => integerBetween(min, MAX_COUNT);

/** Case with given arrivals and service times, as `lab overload run` reads it. Times are in ms. */
export const givenCaseSchema = v.object({
  config: v.strictObject({
    workers: count(1),
    servers: v.optional(count(1), 1),
    order: v.optional(v.picklist(['fifo', 'lifo']), 'fifo'),
    retries: v.optional(v.pipe(count(0), v.maxValue(100)), 0),
    timeout: v.optional(time),
    pause: v.nullish(v.strictObject({ at: time, for: time })),
    hedge: v.optional(time),
    cancel: v.optional(v.boolean()),
    end: v.optional(time),
  }),
  requests: v.array(
    v.strictObject({ at: time, work: v.array(time), server: v.optional(v.array(count(0))) }),
  ),
});

type GivenCase = v.InferOutput<typeof givenCaseSchema>;

/** Time of each request's answer, or `null` if it got none, and the number of its tries. */
export interface GivenOutcome {
  readonly answered: readonly (number | null)[];
  readonly tries: readonly number[];
}

/** Returns what is inconsistent in a case, worded for the reader; `null` if nothing is. */
export function findCaseFault({ config, requests }: GivenCase): string | null {
  for (const [i, { at, server = [] }] of requests.entries()) {
    if (at < (requests[i - 1]?.at ?? 0)) return `requests.${i} arrives before the one above it.`;
    if (server.some((index) => index >= config.servers))
      return `requests.${i} names a server that is not among the ${config.servers}, which count from 0.`;
  }
  return null;
}

/** Simulates a case. Throws a `RangeError` worded for the reader if a try has no service time. */
export function runGivenCase({ config, requests }: GivenCase): GivenOutcome {
  const { workers, servers, order, retries, timeout, pause, hedge, cancel, end } = config;
  const settings: Settings = {
    ...{ workers, servers, order, retries, requests, rate: 0, until: 0 },
    work: { mean: 0, shape: 'fixed' },
    disturbances: pause ? [{ kind: 'stop', at: pause.at, duration: pause.for }] : [],
    ...(timeout !== undefined && { timeout }),
    ...(end !== undefined && { end }),
    ...(hedge !== undefined && { hedge: { after: hedge } }),
    ...(cancel && { cancel: 'queued' }),
  };
  const simulated = simulate(settings).requests;
  const tries = requests.map((_, i) => simulated[i]?.attempts.length ?? 0);
  const short = requests.findIndex(
    ({ work, server = [] }, i) =>
      work.length < tries[i]! || (servers > 1 && server.length < tries[i]!),
  );
  if (short >= 0)
    throw new RangeError(
      `requests.${short} is sent ${tries[short]} times, and needs “work”${servers > 1 ? ' and “server”' : ''} for each.`,
    );
  const answered = requests.map((_, i) =>
    simulated[i]?.isAnswered ? Number(simulated[i].endedAt.toFixed(6)) : null,
  );
  return { answered, tries };
}
