import { describe, expect, test } from 'vitest';
import { loadRecording } from '#core/testing/recorded.ts';
import { listInterleavings } from '../delivery/interleavings.ts';
import { FAULTS } from '../handler.ts';
import { type IsolationLevel, METHODS, raceKeys } from './concurrent-keys.ts';
import { JOB_PROGRAMS, runJob } from './job-table.ts';

const recording = loadRecording<Record<string, unknown>>(
  new URL('recordings/keys.json', import.meta.url),
);

describe('the same key in two transactions', () => {
  const LEVELS: readonly IsolationLevel[] = ['read committed', 'repeatable read', 'serializable'];
  const ORDERS = listInterleavings('000111');

  test.each(LEVELS)('every order at %s ends as on PostgreSQL', (level) => {
    for (const [name, method] of Object.entries(METHODS)) {
      const ours = ORDERS.map((order) => {
        const { paymentCount, responses, hasWaited } = raceKeys(level, method, order);
        return [order, paymentCount, responses.join(' '), hasWaited ? '~' : ''];
      });
      expect(ours, name).toEqual(recording[`${level}: ${name}`]);
    }
  });

  test.each([
    ['read committed', 'look, then insert, no constraint', 18, 0, 0],
    ['repeatable read', 'look, then insert, no constraint', 18, 0, 0],
    ['read committed', 'insert on conflict do nothing, then read', 0, 18, 0],
    ['repeatable read', 'insert on conflict do nothing, then read', 0, 18, 18],
    ['serializable', 'insert on conflict do nothing, then read', 0, 18, 18],
  ] as const)('%s, %s: %i pay twice, %i wait, %i fail with 40001', (level, name, ...counts) => {
    const races = ORDERS.map((order) => raceKeys(level, METHODS[name], order));
    expect([
      races.filter(({ paymentCount }) => paymentCount === 2).length,
      races.filter(({ hasWaited }) => hasWaited).length,
      races.filter(({ responses }) => responses.includes('40001')).length,
    ]).toEqual(counts);
  });
});

describe('a job table', () => {
  const listRuns = (name: keyof typeof JOB_PROGRAMS) =>
    [...JOB_PROGRAMS[name].keys()].flatMap((after) =>
      FAULTS.map((fault) => {
        const { runCount, status } = runJob(JOB_PROGRAMS[name], { after, fault });
        return [`${after}${fault}`, runCount, status] as const;
      }),
    );
  const COUNTS = [
    ['job locked while working', { total: 15, twice: 5, never: 0, stuck: 0 }],
    // One of the stuck jobs has not run: after a hang-up the worker still does the work.
    ['job marked as running first', { total: 9, twice: 0, never: 1, stuck: 4 }],
    ['job deleted first', { total: 6, twice: 0, never: 1, stuck: 0 }],
  ] as const;

  test.each(COUNTS)('%s: every cut ends as on PostgreSQL', (name) => {
    expect(listRuns(name)).toEqual(recording[name]);
  });

  test.each(COUNTS)('%s: %o', (name, counts) => {
    const runs = listRuns(name);
    expect({
      total: runs.length,
      twice: runs.filter(([, runCount]) => runCount === 2).length,
      never: runs.filter(([, runCount]) => runCount === 0).length,
      stuck: runs.filter(([, , status]) => status === 'running').length,
    }).toEqual(counts);
  });
});
