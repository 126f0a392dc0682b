/**
 * Records seeded random histories on real servers, on loopback and in a temporary folder. It
 * needs Debian's PostgreSQL 15, and root to run the servers as the user `postgres`. The arguments
 * are the first seed and the count:
 *
 *     node record.ts 1 30 | gzip -9n > ../recordings/postgres-seeded.ndjson.gz
 */

import { createTemplate } from '#core/testing/servers/postgres.ts';
import type { Observation } from '../../engine/history.ts';
import { drawHistory } from './random-history.ts';
import { RealCluster } from './real-cluster.ts';

const [firstSeed = 1, count = 30] = process.argv.slice(2).map(Number);
// An explicit exit runs the handlers that stop the servers and remove their folder.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
const template = await createTemplate();

for (let seed = firstSeed; seed < firstSeed + count; seed++) {
  const { config, actions } = drawHistory(seed);
  const cluster = new RealCluster(template, config);
  const steps: Observation[] = [];
  try {
    await cluster.start();
    for (const action of actions) steps.push(await cluster.perform(action));
    const lost = await cluster.findLostWrites();
    const { version } = template;
    console.log(JSON.stringify({ id: `seed-${seed}`, version, config, actions, steps, lost }));
  } catch (error) {
    process.exitCode = 1;
    console.error(
      `Seed ${seed} failed after`,
      JSON.stringify(actions.slice(0, steps.length + 1)),
      error,
    );
    for (const { server } of Object.values(cluster.members))
      console.error(server.output.slice(-600));
  } finally {
    await cluster.stop();
  }
}
