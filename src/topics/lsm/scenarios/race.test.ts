import { expect, test } from 'vitest';
import races from '../compared/races.json' with { type: 'json' };
import type { Race } from '../engine/race/engine.ts';
import { getLaneSnapshot } from '../engine/race/lane-snapshot.ts';
import { formatDecimalBytes } from '../engine/sizes.ts';
import { STORE_DESCRIPTIONS } from '../figures/race-view.ts';

test('the race of today’s strategies has the numbers that the article quotes', () => {
  const { lanes, bytes } = races.today;
  const results = lanes.map(({ store, counters }) => [
    store,
    `${(counters.written / bytes).toFixed(1)}× ${formatDecimalBytes(counters.peakBytes)}`,
  ]);
  expect(Object.fromEntries(results)).toMatchObject({
    'size-tiered': '2.6× 182 MB',
    incremental: '2.6× 150 MB',
    'unified-t4': '2.6× 141 MB',
    'unified-l10': '7.2× 107 MB',
  });
});

test('a lookup has fewer files to ask under L10 than under T4', () => {
  const { lanes, bytes } = races.today as Race;
  const countFiles = (store: 'unified-t4' | 'unified-l10'): number =>
    STORE_DESCRIPTIONS[store].countFilesPerLookup(
      getLaneSnapshot(lanes.find((lane) => lane.store === store)!, bytes),
    );
  expect(countFiles('unified-l10')).toBeLessThan(countFiles('unified-t4'));
  expect(countFiles('unified-l10')).toBeGreaterThan(0);
});
