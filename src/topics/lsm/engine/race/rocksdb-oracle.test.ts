import { least } from 'd3-array';
import { expect, test } from 'vitest';
import { serializeComparison } from '#core/testing/comparison.ts';
import { loadRecording } from '#core/testing/recorded.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { RECORDING, type Recording, SETTINGS, WORKLOADS } from '../../testing/rocksdb-cases.ts';
import { runStore } from '../others/stores.ts';

const { version, date, results } = loadRecording<Recording>(RECORDING);
const TOLERANCE = 0.15;

function compare(workload: string) {
  const config = WORKLOADS[workload]!();
  return Object.entries(SETTINGS).map(([setting, { style, trigger }]) => {
    const options = { ...config.options, universalTrigger: trigger };
    const ours = runStore(style, { ...config, options }, 1).writeAmplification!;
    const theirs = results[workload]![setting]!;
    const isClose = Math.abs(ours - theirs) <= TOLERANCE * theirs;
    return { name: `${workload}: ${setting}`, theirs, ours, isClose };
  });
}

test('a trigger of 12 writes the least, as in RocksDB, and no result is off by half', async () => {
  const workloads = Object.keys(WORKLOADS)
    .slice(0, THOROUGH ? undefined : 1)
    .map(compare);
  for (const rows of workloads)
    for (const system of ['ours', 'theirs'] as const)
      expect(least(rows, (row) => row[system])!.name).toContain('trigger 12');
  const rows = workloads.flat();
  for (const { ours, theirs } of rows) expect(Math.abs(ours / theirs - 1)).toBeLessThan(0.5);
  if (!THOROUGH) return;
  const comparison = {
    referenceSystem: `RocksDB ${version}`,
    date,
    agreed: rows.filter(({ isClose }) => isClose).length,
    total: rows.length,
    differing: rows.flatMap(({ isClose }, i) => (isClose ? [] : [i])),
    answers: rows.map(
      ({ name, theirs, ours }) => [name, theirs.toFixed(1), ours.toFixed(1)] as const,
    ),
  };
  await expect(serializeComparison(comparison)).toMatchFileSnapshot(
    '../../compared/write-amplification.json',
  );
}, 300_000);
