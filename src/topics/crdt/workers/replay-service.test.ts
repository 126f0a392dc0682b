import { gzipSync, strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { Cancelled } from '#core/slices.ts';
import type { ReplayProgress } from '../engine/replay/replay.ts';
import { createSampleTrace } from '../engine/replay/sample.ts';
import { connectReplay } from './replay-client.ts';
import { ReplayService } from './replay-service.ts';

const toBuffer = (bytes: Uint8Array): ArrayBuffer => bytes.slice().buffer as ArrayBuffer;

/** Returns a clock that advances by 5 ms at each reading, so that a short replay has many slices. */
function createFastClock(): () => number {
  let now = 0;
  return () => (now += 5);
}

/** Returns a trace that is long enough for several progress reports by the fast clock. */
function longTrace(): ArrayBuffer {
  const txns = Array.from({ length: 5_000 }, (_, i) => ({
    patches: [[(i * 7919) % (i + 1), 0, 'x']],
  }));
  return toBuffer(strToU8(JSON.stringify({ endContent: 'x'.repeat(5_000), txns })));
}

test('the sample is replayed, and so is a file of it, gzipped or not', async () => {
  const service = new ReplayService();
  const expected = { operations: createSampleTrace().txns.length, matches: true };
  expect(await service.replay('sample', { algorithm: 'fugue' })).toMatchObject(expected);
  const json = strToU8(JSON.stringify(createSampleTrace()));
  const file = new File([toBuffer(gzipSync(json))], 'sample.json.gz');
  const report = await service.replay(file, { algorithm: 'fugue', plain: true });
  expect(report).toMatchObject(expected);
  const other = await service.replay(toBuffer(json), { algorithm: 'causal-tree' });
  expect(other).toMatchObject({ operations: expected.operations, matches: false });
  expect(other.metadataBytes).toBeLessThan(report.metadataBytes);
});

test('progress is reported as it goes, and the time is that of the work alone', async () => {
  const reports: ReplayProgress[] = [];
  const now = createFastClock();
  const startMs = now();
  const options = { algorithm: 'yata' } as const;
  const report = await new ReplayService(now).replay(longTrace(), options, (progress) =>
    reports.push(progress),
  );
  expect(report).toMatchObject({ operations: 5_000, length: 5_000, matches: true });
  expect(report.milliseconds).toBeLessThan(now() - startMs);
  expect(reports.length).toBeGreaterThan(1);
  expect(reports.every(({ done, total }) => total === 5_000 && done <= total)).toBe(true);
});

test('a replay can be cancelled, and another begun in its place', async () => {
  const service = new ReplayService(createFastClock());
  const first = service.replay(longTrace(), { algorithm: 'yata' }, () => service.cancel());
  await expect(first).rejects.toBeInstanceOf(Cancelled);
  const second = service.replay(longTrace(), { algorithm: 'yata' }, () => {
    third ??= service.replay('sample', { algorithm: 'fugue' });
  });
  let third: ReturnType<ReplayService['replay']> | null = null;
  await expect(second).rejects.toBeInstanceOf(Cancelled);
  expect(await third!).toMatchObject({ matches: true });
});

test('an invalid trace is rejected with a message', async () => {
  const replayed = new ReplayService().replay(toBuffer(strToU8('[]')), { algorithm: 'fugue' });
  await expect(replayed).rejects.toThrow('The trace is not an object.');
});

test('where no worker can be started, the page replays', async () => {
  const { api, thread } = await connectReplay();
  expect(thread).toBe('page');
  expect(await api.replay('sample', { algorithm: 'fugue' })).toMatchObject({ matches: true });
});
