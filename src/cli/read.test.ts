import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { runCaptured } from './testing/run-captured.ts';

const REPORTS = 'src/topics/raft/paste/testing/pastes/reports';
const read = async (file: string) => JSON.parse((await runCaptured(['read', file])).stdout);

test('the output has the verdict, what was checked and what was assumed', async () => {
  expect(await read(`${REPORTS}/hashkv-differs.txt`)).toMatchObject({
    kind: 'raft',
    verdict: expect.stringContaining('hashes differ'),
    checked: [expect.stringContaining('3 members')],
    assumptions: [expect.stringContaining('compacted')],
  });
});

test('a known error alone identifies the kind of a text', async () => {
  expect(await read(`${REPORTS}/readindex.txt`)).toMatchObject({ kind: 'raft' });
});

test('an unexplained complaint leaves no verdict', async () => {
  expect(await read(`${REPORTS}/key-missing-prose.txt`)).toMatchObject({
    verdict: null,
  });
});

test('an empty input is reported as empty', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'empty-')), 'app.log');
  writeFileSync(file, '');
  expect(await read(file)).toMatchObject({
    verdict: null,
    missing: [expect.stringContaining('empty')],
  });
});

test('an error outside the formats has its page, or else is quoted with a search', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'errors-'));
  const file = join(folder, 'app.log');
  writeFileSync(file, 'starting\nError: connect EADDRNOTAVAIL 10.0.0.7:443');
  expect(await read(file)).toMatchObject({ kind: null, pages: ['/pieces/tcp-time-wait/'] });
  writeFileSync(file, 'starting\nERROR: bent widget');
  expect(await read(file)).toMatchObject({
    verdict: null,
    missing: [expect.stringContaining('bent widget')],
    unknownError: { line: 2, search: '/search/#q=bent%20widget' },
  });
  rmSync(folder, { recursive: true });
});

describe('the steps of a handler', () => {
  const HANDLER = 'src/topics/once/paste/testing/pastes/reports/next-route.txt';
  const folder = mkdtempSync(join(tmpdir(), 'steps-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  function passBack(json: unknown): ReturnType<typeof runCaptured> {
    writeFileSync(join(folder, 'steps.json'), JSON.stringify(json));
    return runCaptured(['read', HANDLER, '--model', join(folder, 'steps.json')]);
  }

  test('are printed, and are taken back alone or in the whole output', async () => {
    const output = await read(HANDLER);
    const steps = output.model.steps.value;
    expect(steps[0]).toMatchObject({ idempotent: 'no', guessed: 'store idempotent' });
    expect(JSON.parse((await passBack(output)).stdout).facts).toEqual(output.facts);
    const { status, stdout } = await passBack({
      steps: steps.with(0, { ...steps[0], idempotent: 'yes' }),
    });
    expect([status, JSON.parse(stdout).verdict]).toEqual([0, expect.stringMatching(/^No problem/)]);
  });

  test.each([
    [{ steps: [{ action: 'dance' }] }],
    [{ steps: [{ step: 1 }] }],
    [[]],
    [{ other: 'x' }],
    [{ steps: 'x' }],
    [null],
  ])('are bad input as %j', async (json) => expect((await passBack(json)).status).toBe(2));
});

test('SQL gets its all-clear only after its model was passed back', async ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [sql, model] = [join(folder, 'order.sql'), join(folder, 'model.json')];
  writeFileSync(sql, 'BEGIN;\nUPDATE items SET stock = stock - 1 WHERE id = 7;\nCOMMIT;');
  const assumptions = expect.arrayContaining([expect.stringContaining('unique on id')]);
  const first = await runCaptured(['read', sql]);
  expect(JSON.parse(first.stdout)).toMatchObject({ verdict: null, assumptions });
  writeFileSync(model, first.stdout);
  const second = await runCaptured(['read', sql, '--model', model]);
  expect(JSON.parse(second.stdout).verdict).toMatch(/^No problem/);
  const asked = await runCaptured(['isolation', 'ask', sql]);
  expect(JSON.parse(asked.stdout)).toMatchObject({ harm: null, verdict: null, assumptions });
  expect([first.status, second.status, asked.status]).toEqual([0, 0, 0]);
});
