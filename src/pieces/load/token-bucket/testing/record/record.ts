/** Records the token bucket of the npm package limiter. Pass a directory in which it is installed. */
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { BURSTS, LIMIT, listRequests, SCAN_COSTS } from '../../model.ts';

const { exports, version } = loadReference<{
  TokenBucket: new (options: object) => { content: number; tryRemoveTokens(n: number): boolean };
}>('limiter');

let now = 0;
performance.now = () => now;

const runs = [];
for (const burst of BURSTS)
  for (const scanCost of SCAN_COSTS)
    for (const pauses of [[], [1250, 1725]]) {
      now = 0;
      // Amounts are in thousandths, which the package adds without rounding errors.
      const bucket = new exports.TokenBucket({
        bucketSize: 1000 * burst,
        tokensPerInterval: 1000 * LIMIT,
        interval: 'second',
      });
      bucket.content = 1000 * burst;
      const decisions = listRequests(scanCost, pauses).map(({ at, cost }) => {
        now = at;
        return Number(bucket.tryRemoveTokens(1000 * cost));
      });
      runs.push({ burst, scanCost, pauses, decisions: decisions.join('') });
    }
writeRecording(new URL('../recordings/limiter.json', import.meta.url), version, runs);
