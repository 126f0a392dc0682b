import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BadInput, type CommandContext } from '#core/command.ts';
import { explore } from '../api/explore.ts';
import { run, runCsv } from '../api/run.ts';
import { explain } from '../api/store.ts';
import { commands } from './commands.ts';

const SAMPLE = new URL('../../../../public/samples/leveldb/', import.meta.url);
const store = Object.fromEntries(
  readdirSync(SAMPLE).map((name) => [name, readFileSync(new URL(name, SAMPLE))]),
);

test('explain reports a MANIFEST that is cut short, before its description', async () => {
  const name = Object.keys(store).find((each) => each.startsWith('MANIFEST'))!;
  const { problems, words } = await explain({ ...store, [name]: store[name]!.subarray(0, 4_000) });
  expect(problems).toMatchObject([{ file: name, reason: 'the file ends inside a record' }]);
  expect(words[0]).toContain('ends inside a record');
  expect(await explain(store)).not.toHaveProperty('problems');
});

test('explain reports a damaged record of the write-ahead log that it counts', async () => {
  const damaged = Uint8Array.of(1, 2, 3, 4, 2, 0, 1, 0, 0);
  const { contents, words } = await explain({ ...store, '999999.log': damaged }, { count: true });
  expect(contents).toMatchObject({ problems: [expect.stringContaining('999999.log at byte 0')] });
  expect(words.join()).toContain('999999.log');
});

test.each(['scenario', 'seed', 'operations'])('run --csv refuses --%s', async (option) => {
  const context = { readFile: async () => Buffer.from('put,a,1') } as unknown as CommandContext;
  const input = { arguments: {}, options: { csv: 'a.csv', [option]: '2' } };
  const command = commands.find(({ name }) => name === 'run')!;
  await expect(async () => command.run(input, context)).rejects.toThrow(`--${option}`);
});

test('universal compaction merges nothing below its trigger, which no other strategy takes', () => {
  // Each value fills a memtable of 4 MiB, so seven are flushed.
  const csv = Array.from({ length: 8 }, (_, i) => `put,${i},${4 << 20}`).join('\n');
  const countTables = (trigger: number) =>
    runCsv(csv, { strategy: 'universal', trigger }).levels[0]!.files;
  expect(countTables(8)).toBe(7);
  expect(countTables(7)).toBe(1);
  expect(() => countTables(20)).toThrow(/trigger.*2.*19/);
  expect(() => run({ scenario: 'uniform', trigger: 8 })).toThrow(/trigger.*universal/);
});

test('a CSV in a code page is refused, and a value past the limit is told that limit', () => {
  const accented = Buffer.from('put,Zoë,100\nput,Zoé,100', 'latin1');
  expect(() => runCsv(accented)).toThrow(BadInput);
  expect(() => runCsv(accented)).toThrow('UTF-8');
  expect(() => runCsv('put,a,5000000000')).toThrow(/line 1.*1 GiB/);
});

test('explore stops at a given limit with a partial result', () => {
  const large = { keys: 2, writes: 4 };
  expect(explore({ ...large, maxStates: 500 })).toMatchObject({ distinct: 500, complete: false });
  expect(explore({ ...large, maxMib: 1 }).stopped).toContain('1 MiB');
});
