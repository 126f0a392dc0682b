import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Comparison } from '../../../lab/comparison.ts';
import { serializeComparison } from '../../../lab/testing/comparison.ts';
import { SYSTEMS, type SystemInfo } from './systems/levels.ts';
import {
  configOf,
  FILES,
  player,
  type Recorded,
  type Records,
  recordsIn,
  WITHOUT_RECORDS,
} from './testing/recorded.ts';

/** What of the records is in the repository: each system's own ways, in as few cases as show them. */
const KEPT: Readonly<Record<SystemInfo['id'], readonly string[]>> = {
  'postgresql-15': ['doctors', 'moving-rows', 'fifty-plus-ten', 'read-only', 'insert-strangers'],
  'mariadb-10.11': ['moving-rows', 'fifty-plus-ten', 'lost-update', 'booking-for-update'],
  'mysql-9': ['fifty-plus-ten'],
  'sqlite-3': ['lost-update', 'read-only'],
  'duckdb-1.5': ['moving-rows', 'booking-unique', 'deadlock'],
};
const FOUND: Readonly<Record<SystemInfo['id'], number>> = {
  'postgresql-15': 3321,
  'mariadb-10.11': 4485,
  'mysql-9': 3588,
  'sqlite-3': 1414,
  'duckdb-1.5': 707,
};

const inWords = ([, trace, left, verdict]: Recorded) => `${trace} | ${left} | ${verdict}`;

describe.each(SYSTEMS)('$title', ({ id, levels }) => {
  const name = id.split('-')[0]!;
  const file = join(import.meta.dirname, `../compared/${name}.json`);
  const titleOf = (level: string) => levels.find((each) => each.id === level)!.title;

  test('ends here as it did there, in the orders that are kept', () => {
    const { answers }: Comparison = JSON.parse(readFileSync(file, 'utf8'));
    expect(answers.length).toBeGreaterThan(40);
    for (const [asked, theirs] of answers) {
      const [title, inCase, order] = asked.split(', ');
      const level = levels.find((each) => each.title === title)!;
      const ours = player(configOf(inCase!, id, level.id))(order!);
      expect(`${asked}: ${inWords(ours)}`).toBe(`${asked}: ${theirs}`);
    }
  });

  const all = Object.entries(FILES[id]).map(([each, level]) => [level, recordsIn(each)] as const);
  const there = all.every(([, records]) => records);
  if (!there) console.warn(WITHOUT_RECORDS);

  test.skipIf(!there)('ends here as it did there, in every recorded order', async () => {
    const answers: Comparison['answers'][number][] = [];
    let total = 0;
    const differ: string[] = [];
    for (const [level, records] of all as readonly (readonly [string, Records])[]) {
      for (const [inCase, runs] of Object.entries(records.cases)) {
        const ours = player(configOf(inCase, id, level));
        for (const run of runs) {
          const asked = `${titleOf(level)}, ${inCase}, ${run[0]}`;
          const both = [inWords(run), inWords(ours(run[0]))] as const;
          total += 1;
          if (both[0] !== both[1]) differ.push(`${asked}: ${both.join(' and here ')}`);
          if (KEPT[id].includes(inCase)) answers.push([asked, ...both]);
        }
      }
    }
    expect(differ).toEqual([]);
    expect(total).toBe(FOUND[id]);
    const { system, version } = all[0]![1]!;
    const referenceSystem = `${system} ${version}`;
    await expect(
      serializeComparison({ referenceSystem, agreed: total, total, answers }),
    ).toMatchFileSnapshot(file);
  });
});
