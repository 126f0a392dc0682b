import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadGrammars } from '#catalog/grammars.ts';
import { decodeText } from '#core/decode-text.ts';
import { withCustomConfig } from '#core/engine.ts';
import { roundTripRun } from '#core/testing/round-trip.ts';
import { createMainRun } from '#core/timeline.ts';
import { readText } from '#paste/read-text.ts';
import { recogniseKind } from '#paste/recognise.ts';
import { expectHeading } from '#paste/testing/heading.ts';
import { cleanText } from '#paste/text.ts';
import { exploreAll } from '../engine/exploration/engine.ts';
import type { Exploration } from '../engine/exploration/setup.ts';
import { customScenarios } from '../scenarios/custom.ts';
import { reading } from './grammar.ts';
import { detectSystem } from './sql/detect-system.ts';

const getAnswer = async (text: string) => (await readText(text, reading)).answer;

const COUPON = `\`\`\`sql
BEGIN;
SELECT used, most FROM coupons WHERE code = 'A';
-- if used < most:
UPDATE coupons
   SET used = used + 1 WHERE code = 'A';
COMMIT;
\`\`\``;

test('the answer annotates each line and links to all interleavings', async () => {
  const answer = await getAnswer(COUPON);
  expectHeading(answer);
  expect(answer.summary).toContain('in 18 of 20 interleavings');
  expect(answer.lines.map(({ line, meaning }) => `${line} ${meaning}`)).toEqual([
    '2 begins the transaction',
    '3 reads coupons',
    '4 a condition of the program',
    '5 changes coupons',
    '6 the same statement',
    '7 ends the transaction',
  ]);
  expect(answer.assumptions![0]).toContain('PostgreSQL');
  expect(answer.visualization).toMatchObject({
    scenario: 'yours',
    config: { system: 'postgresql-15' },
  });
  const scenario = withCustomConfig(
    customScenarios.find(({ id }) => id === 'yours')!,
    answer.visualization!.config,
  );
  const run = createMainRun(scenario);
  expect(exploreAll(answer.visualization!.config as Exploration).tally.wrong.state).toBe(18);
  expect(await roundTripRun(scenario, run)).toEqual(run);
});

test('an unsupported statement is named and stops the analysis', async () => {
  const answer = await getAnswer(COUPON.replace('UPDATE coupons', 'MERGE INTO coupons'));
  expectHeading(answer);
  expect(answer.verdict).toBe('Line 5 is not supported.');
  expect(answer.summary).toContain('“MERGE INTO coupons');
  expect(answer.lines.find(({ line }) => line === 5)).toMatchObject({ status: 'unknown' });
  expect([answer.visualization, answer.advice]).toEqual([null, []]);
});

test.each([
  ['mysql> begin;', 'mysql-9'],
  ['MariaDB [shop]> begin;', 'mariadb-10.11'],
  ['update `items` set n = 1', 'mysql-9'],
  ['sqlite> begin;', 'sqlite-3'],
  ['shop=# begin;', 'postgresql-15'],
  ['update items set n = $1', 'postgresql-15'],
  ['update items set n = 1', null],
])('%s comes from %s', (text, system) => {
  expect(detectSystem(text)).toBe(system);
});

const FOLDER = join(import.meta.dirname, 'testing/pastes');
const texts = readdirSync(FOLDER).filter(
  (name) => name.endsWith('.txt') && !name.startsWith('beyond-orm'),
);

describe('pasted transactions are recognised', () => {
  test.each(texts)('%s', async (name) => {
    const text = cleanText(decodeText(readFileSync(join(FOLDER, name))));
    expect(recogniseKind(text, await loadGrammars()).dominantKind).toBe('isolation');
  });
});
