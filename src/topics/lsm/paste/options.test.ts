import { expect, test } from 'vitest';
import { readAnyText } from '#catalog/grammars.ts';
import type { Answer } from '#paste/reading.ts';
import { loadReport } from '#paste/testing/cases.ts';
import { expectHeading } from '#paste/testing/heading.ts';
import { getAllText } from '#paste/testing/signatures.ts';

async function read(text: string): Promise<Answer> {
  const { kind, answer } = (await readAnyText(text)).analysis!;
  expect(kind).toBe('lsm');
  expectHeading(answer);
  return answer;
}

const toLog = (...bodies: readonly string[]): string =>
  bodies.map((body, i) => `2026/04/08-12:00:${10 + i}.000000 4411 ${body}`).join('\n');
const summarize = (files: number, family = 'default'): string =>
  `[${family}] Increasing compaction threads because we have ${files} level-0 files`;

const DISABLED = loadReport('lsm', 'compactions-disabled');
const OFF = 'Options.disable_auto_compactions: 1';
const ON = 'Options.disable_auto_compactions: 0';
const LEVEL_0_STOP = '[default] Stopping writes because we have 36 level-0 files';
const MEMTABLE_STOP =
  '[default] Stopping writes because we have 2 immutable memtables (waiting for flush), max_write_buffer_number is set to 2';
const FAMILIES = [
  'Options for column family [bulk]:',
  OFF,
  'Options for column family [default]:',
  ON,
];

test.each([
  ['in the LOG', DISABLED],
  ['in an OPTIONS file', `${toLog(summarize(140))}\n  disable_auto_compactions=true`],
  ['by the style', toLog('Options.compaction_style: kCompactionStyleNone', summarize(140))],
  ['in one column family', toLog(...FAMILIES, summarize(140, 'bulk'))],
  [
    'beside statistics',
    `${toLog(OFF)}\nL0   140/0   2.1 GB  35.0  0.0 0.0 0.0 5 5 0 1.0 0.0 90 50`,
  ],
])('compactions that are disabled %s explain the peak of level 0', async (_, text) => {
  const answer = await read(text);
  expect(answer.verdict).toContain('disabled');
  expect(answer.summary).toContain('140');
  expect(answer.advice.join()).toMatch(/CompactRange|kCompactionStyleLevel; FIFO would delete/);
  expect(getAllText(answer)).not.toMatch(/raise max_background|grep.*disable_auto/i);
});

test.each([
  ['of another column family', toLog(...FAMILIES, summarize(140))],
  [
    'that SetOptions has changed',
    `${DISABLED}${toLog('SetOptions() on column family [default], inputs:', 'disable_auto_compactions: false')}`,
  ],
  // RocksDB does not stall on level 0 while automatic compactions are disabled.
  ['that a stall contradicts', toLog(OFF, LEVEL_0_STOP)],
  ['in a comment', `${toLog(summarize(140))}\n// options.disable_auto_compactions = true;`],
])('an option %s is not blamed', async (_, text) => {
  expect((await read(text)).verdict).toMatch(/backlog|stall/);
});

test('a backlog has its peak and the configured limit, and asks only for other options', async () => {
  const trigger = 'Options.level0_slowdown_writes_trigger: 500';
  const { summary, missing } = await read(
    toLog(ON, trigger, ...[25, 90, 30].map((files) => summarize(files))),
  );
  expect(summary).toMatch(/90 files.*500/);
  expect(missing.join()).toContain('compaction_style');
  expect(missing.join()).not.toMatch(/trigger|disable_auto/);
});

test('FIFO compaction keeps all files in level 0', async () => {
  const text = DISABLED.replace(OFF, ON).replace('StyleLevel', 'StyleFIFO');
  expect(await read(text)).toMatchObject({ verdict: expect.stringContaining('FIFO'), advice: [] });
});

// The rule is that of GetBGJobLimits in RocksDB's db/db_impl/db_impl_compaction_flush.cc.
test.each([
  [8, -1, LEVEL_0_STOP, 'compactions'],
  [-1, 4, LEVEL_0_STOP, 'compactions'],
  [-1, 4, MEMTABLE_STOP, 'flushes'],
  [8, -1, summarize(8), 'compactions'],
  [8, -1, summarize(80), 'compactions'],
  [-1, -1, LEVEL_0_STOP, 'jobs'],
  [-1, -1, MEMTABLE_STOP, 'jobs'],
])(
  'with %i flushes and %i compactions, “%s” needs more %s',
  async (flushes, compactions, line, option) => {
    const { advice } = await read(
      toLog(
        'Options.max_background_jobs: 6',
        `Options.max_background_flushes: ${flushes}`,
        `Options.max_background_compactions: ${compactions}`,
        line,
      ),
    );
    expect(advice.join().match(/(?<=raise max_background_)\w+/gi)).toEqual([option]);
    expect(advice.join()).not.toContain('2 by default');
  },
);

test('a stall on level 0 names max_subcompactions with its value', async () => {
  const { advice } = await read(toLog('Options.max_subcompactions: 3', LEVEL_0_STOP));
  expect(advice.join()).toMatch(/max_subcompactions \(3/);
});

test('a backlog without compactions outranks a stall on memtables', async () => {
  const { verdict, summary } = await read(DISABLED + toLog(MEMTABLE_STOP));
  expect(verdict).toContain('disabled');
  expect(summary).toContain('memtables');
});

test('the statistics that RocksDB prints at the start say nothing about later writes', async () => {
  const start =
    'Uptime(secs): 0.0 total, 0.0 interval\nCumulative stall: 00:00:0.000 H:M:S, 0.0 percent';
  expect((await read(`${start}\n${DISABLED}`)).summary).not.toContain('0.0 percent');
});
