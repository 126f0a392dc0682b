import { expect, test } from 'vitest';
import { THOROUGH } from '#core/testing/thorough.ts';
import { getTileSettings, MAP_LOADS, MAP_POLICY_IDS, MAP_STOPS, type MapPolicyId } from './map.ts';
import { countCohorts } from './measure.ts';
import { findRecoveryTime } from './outcome.ts';
import { recovers } from './recovery.ts';
import type { Settings } from './settings.ts';
import { simulate } from './simulation.ts';

const drawMap = (policy: MapPolicyId, judge: (settings: Settings) => boolean): string[] =>
  MAP_STOPS.map((stop) =>
    MAP_LOADS.map((load) => (judge(getTileSettings({ policy, load, stop })) ? '#' : '.')).join(''),
  );
const maps = Object.fromEntries(MAP_POLICY_IDS.map((id) => [id, drawMap(id, recovers)]));

test('the recorded maps are those of the simulation', async () => {
  await expect(`${JSON.stringify(maps, null, 2)}\n`).toMatchFileSnapshot('recorded-maps.json');
});

test('three retries give the 100 tiles of the reference model', () => {
  const recoveringLoads = [10, 10, 8, 7, 7, 6, 5, 4, 3, 3];
  expect(maps['three-retries']).toEqual(recoveringLoads.map((n) => '#'.repeat(n).padEnd(10, '.')));
});

test('one retry moves the left edge to 50 %, and two tiles of the slope', () => {
  const changedLoads = MAP_STOPS.flatMap((_, row) =>
    MAP_LOADS.filter((_, i) => maps['one-retry']![row]![i] !== maps['three-retries']![row]![i]),
  );
  expect(changedLoads.filter((load) => load >= 50)).toHaveLength(2);
  expect(maps['one-retry']!.at(-1)).toBe('#####.....');
});

test.each(['no-retries', 'newest-first'])('%s recovers on every tile', (policy) => {
  expect(maps[policy]!.join('')).toBe('#'.repeat(100));
});

if (THOROUGH)
  test.each(MAP_POLICY_IDS)('%s: early exit agrees with the full run', (policy) => {
    const hasRecoveryTime = (settings: Settings) =>
      findRecoveryTime(countCohorts(simulate(settings), 1000).slice(7)) !== null;
    expect(drawMap(policy, hasRecoveryTime)).toEqual(maps[policy]);
  });
