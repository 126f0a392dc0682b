import { expect, test } from 'vitest';
import { recordSample } from '../engine/trace/sample-recording.ts';
import { createCurve, getMetadataBytesPerCharacter } from './trace-view.ts';

test('the sample has a curve, and some bytes for each letter', async () => {
  const { snapshots } = await recordSample();
  const box = { width: 100, height: 40, maxValue: 4000 };
  const curve = createCurve(snapshots, ({ length }) => length, snapshots.length - 1, box);
  expect(curve.currentPoint.x).toBe(100);
  expect(curve.d.match(/L/g)!.length).toBeGreaterThan(40);
  expect(curve.d.endsWith(`L${curve.currentPoint.x} ${curve.currentPoint.y}`)).toBe(true);
  expect(getMetadataBytesPerCharacter(snapshots, snapshots.length - 1)).toBeGreaterThan(0.2);
});
