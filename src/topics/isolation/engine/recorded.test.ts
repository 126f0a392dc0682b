import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Comparison } from '#core/comparison.ts';
import { serializeComparison } from '#core/testing/comparison.ts';
import { SYSTEMS, type SystemInfo } from './systems/levels.ts';
import {
  createCaseConfig,
  createReplayer,
  LEVEL_BY_FILE,
  loadRuns,
  type RecordedRun,
} from './testing/recorded.ts';

/** Cases on the proof page: the fewest that show each system's specific behaviour. */
const SHOWN_CASES: Readonly<Record<SystemInfo['id'], readonly string[]>> = {
  'postgresql-15': ['doctors', 'moving-rows', 'fifty-plus-ten', 'read-only', 'insert-strangers'],
  'mariadb-10.11': ['moving-rows', 'fifty-plus-ten', 'lost-update', 'booking-for-update'],
  'mysql-9': ['fifty-plus-ten'],
  'sqlite-3': ['lost-update', 'read-only'],
  'duckdb-1.5': ['moving-rows', 'booking-unique', 'deadlock'],
};
const RECORDED_RUN_COUNTS: Readonly<Record<SystemInfo['id'], number>> = {
  'postgresql-15': 3321,
  'mariadb-10.11': 4485,
  'mysql-9': 3588,
  'sqlite-3': 1414,
  'duckdb-1.5': 707,
};

const formatRun = ([, trace, left, verdict]: RecordedRun) => `${trace} | ${left} | ${verdict}`;

describe.each(SYSTEMS)('$title', ({ id, levels }) => {
  const name = id.split('-')[0]!;
  const file = join(import.meta.dirname, `../compared/${name}.json`);
  const getLevelTitle = (level: string) => levels.find((each) => each.id === level)!.title;

  test('matches the real database on the interleavings of the proof page', () => {
    const { answers }: Comparison = JSON.parse(readFileSync(file, 'utf8'));
    expect(answers.length).toBeGreaterThan(40);
    for (const [label, theirs] of answers) {
      const [title, caseId, order] = label.split(', ');
      const level = levels.find((each) => each.title === title)!;
      const ours = createReplayer(createCaseConfig(caseId!, id, level.id))(order!);
      expect(`${label}: ${formatRun(ours)}`).toBe(`${label}: ${theirs}`);
    }
  });

  test('matches the real database on all recorded interleavings', async () => {
    const all = Object.entries(LEVEL_BY_FILE[id]).map(
      ([each, level]) => [level, loadRuns(each)] as const,
    );
    const answers: Comparison['answers'][number][] = [];
    let total = 0;
    const mismatches: string[] = [];
    for (const [level, records] of all) {
      for (const [caseId, runs] of Object.entries(records.cases)) {
        const ours = createReplayer(createCaseConfig(caseId, id, level));
        for (const run of runs) {
          const label = `${getLevelTitle(level)}, ${caseId}, ${run[0]}`;
          const both = [formatRun(run), formatRun(ours(run[0]))] as const;
          total += 1;
          if (both[0] !== both[1]) mismatches.push(`${label}: ${both.join(' and here ')}`);
          if (SHOWN_CASES[id].includes(caseId)) answers.push([label, ...both]);
        }
      }
    }
    expect(mismatches).toEqual([]);
    expect(total).toBe(RECORDED_RUN_COUNTS[id]);
    const { system, version } = all[0]![1];
    const referenceSystem = `${system} ${version}`;
    await expect(
      serializeComparison({ referenceSystem, agreed: total, total, answers }),
    ).toMatchFileSnapshot(file);
  });
});
