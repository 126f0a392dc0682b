import { describe, expect, test } from 'vitest';
import { loadRecording } from '#core/testing/recorded.ts';
import { toConfig } from '../../../engine/exploration/setup.ts';
import { createRowId } from '../../../engine/queries.ts';
import {
  createInitialState,
  type Execution,
  isAbortToken,
  runInterleaving,
} from '../../../engine/scheduler.ts';
import type { Setup } from '../../../engine/simulator/setup.ts';
import { listCommittedRows } from '../../../engine/state.ts';
import { SYSTEMS, type SystemInfo } from '../../../engine/systems/levels.ts';
import { parseEditedSql } from '../../../figures/edited-sql.ts';
import { CASES, TABLES } from './testing/cases.ts';
import { RECORDING, type Recording } from './testing/recorded.ts';

const recording = loadRecording<Recording>(RECORDING);

/** A simulator that shows the recorder's tables. */
function createSetup({ id: system, defaultLevel: level }: SystemInfo): Setup {
  const entries = Object.entries(TABLES);
  const tables = entries.map(([name, [row]]) => ({ name, key: Object.keys(row!).slice(0, 1) }));
  const rows = entries.flatMap(([name, values]) =>
    values.map((value) => ({
      ...createRowId(name, Object.values(value).slice(0, 1)),
      value,
      times: 1,
    })),
  );
  const own = { texts: [], start: {}, txns: [], script: { tables, rows, program: [] } };
  return { id: 'own', own, system, level, again: false };
}

const toRecordedRows = (rows: string): string =>
  rows
    .replace(/^(?:none|null)$/, '')
    .replaceAll('true', '1')
    .replaceAll('false', '0')
    .split('|')
    .sort()
    .join('|');

const toRecordedToken = (token: string): string =>
  token.replace('*', '!duplicate').replace(/(?<==).*/, toRecordedRows);

/** Leaves out what a session sends after the engine has aborted it, which the final rows cover. */
function cutAtAborts(trace: readonly string[], { trace: ours }: Execution): readonly string[] {
  const ended = new Set<string>();
  return trace.filter((token) => {
    if (ended.has(token[0]!)) return false;
    if (isAbortToken(token) && ours.includes(token)) ended.add(token[0]!);
    return true;
  });
}

describe.each(SYSTEMS)('typed SQL on $title', (system) => {
  const { cases } = recording[system.id]!;
  const refusedThoughValid: string[] = [];

  test.each(Object.entries(CASES))('%s', async (name, { texts, order }) => {
    const real = cases[name]!;
    const isRejected = real.trace.find(isAbortToken)?.endsWith('!error') ?? false;
    const setup = await parseEditedSql(texts, createSetup(system));
    if ('message' in setup) {
      if (isRejected) return;
      expect(setup.message).not.toMatch(/ rejects | has no FOR/);
      refusedThoughValid.push(name);
      return;
    }
    const schedule = [...order].map((digit) => Number(digit) - 1);
    const run = runInterleaving(createInitialState(toConfig(setup)), schedule);
    const trace = run.trace.map(toRecordedToken);
    if (run.state.stop) {
      expect(real.trace.slice(0, trace.length - 1)).toEqual(trace.slice(0, -1));
      expect(isAbortToken(real.trace[trace.length - 1]!)).toBe(true);
      return;
    }
    expect(trace).toEqual(cutAtAborts(real.trace, run));
    for (const { name: table } of run.state.tables) {
      const rows = listCommittedRows(run.state).filter((row) => row.table === table);
      const text = rows.map(({ value }) => Object.values(value).join()).join('|');
      expect(toRecordedRows(text)).toBe(real.rows[table]);
    }
  });

  test('at most one case in seven is refused although the database runs it', () => {
    expect(refusedThoughValid.length).toBeLessThanOrEqual(Object.keys(CASES).length / 7);
  });
});
