/** Records binomial probabilities from the npm package below. Pass a directory that has it. */
import { loadReference, writeRecording } from '#core/testing/recorder.ts';

const { exports: cdf, version } = loadReference<(k: number, n: number, p: number) => number>(
  '@stdlib/stats-base-dists-binomial-cdf',
);

const REQUESTS = [10, 100, 250, 500, 1000];
/** Most errors that pass in each step: 1% of all requests, or of the canary's. */
const ALLOWED = { service: [10, 10, 10, 10, 10], canary: [0, 1, 2, 5, 10] };

const runs = Object.entries(ALLOWED).flatMap(([scope, allowed]) =>
  [0.002, 0.02, 0.03, 0.1].map((faultRate) => ({
    scope,
    faultRate,
    passes: REQUESTS.map((requests, step) => cdf(allowed[step]!, requests, faultRate)),
  })),
);
writeRecording(new URL('../recordings/binomial.json', import.meta.url), version, runs);
