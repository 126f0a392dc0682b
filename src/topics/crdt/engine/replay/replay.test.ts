import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { locateExternalData } from '#core/testing/recorded.ts';
import { ALGORITHM_IDS, type AlgorithmId } from './plain-text.ts';
import { replayTrace } from './replay.ts';
import { createReport, measureTask, type ReplayReport } from './report.ts';
import { compileTrace, type Trace, type TraceTransaction } from './trace.ts';
import { parseTrace } from './trace-file.ts';

async function runReplay(trace: Trace, algorithm: AlgorithmId, plain: boolean) {
  const clock = () => performance.now();
  const { result, milliseconds } = runToEnd(
    measureTask(replayTrace(trace, { algorithm, plain }), clock),
  );
  const report = await createReport(result, milliseconds);
  return { ...report, text: result.replicas[0]!.text() };
}

/** Every plain algorithm, and the two fast ones. */
const IMPLEMENTATIONS: readonly (readonly [AlgorithmId, 'plain' | 'fast'])[] = [
  ...ALGORITHM_IDS.map((id) => [id, 'plain'] as const),
  ['causal-tree', 'fast'],
  ['fugue', 'fast'],
];

interface ExpectedReport extends Partial<ReplayReport> {
  readonly name: string;
}

const EXPECTED_REPORTS: readonly ExpectedReport[] = [
  {
    name: 'automerge-paper',
    operations: 259_778,
    length: 104_852,
    sha256: 'a489e9022976c14e46627aea174d07797edcb3fd17df42605956d4cf01bf9039',
  },
  { name: 'sveltecomponent', operations: 19_749, length: 18_451 },
  {
    name: 'friendsforever',
    operations: 26_078,
    length: 21_362,
    sha256: expect.stringMatching(/^4720ec33/),
  },
];

for (const { name, ...expected } of EXPECTED_REPORTS) {
  const { url, isMissing, skipReason } = locateExternalData(
    `editing-traces/${name}.json.gz`,
    'a trace of josephg/editing-traces',
  );

  describe(`the recorded trace ${name}`, () => {
    let trace: Trace | undefined;
    test.for(IMPLEMENTATIONS)(
      'ends as it says by %s, %s',
      async ([algorithm, variant], { skip }) => {
        skip(isMissing, skipReason);
        trace ??= parseTrace(new Uint8Array(readFileSync(url)));
        const report = await runReplay(trace, algorithm, variant === 'plain');
        expect(report).toMatchObject({ ...expected, matches: true });
      },
    );
  });
}

test('two hundred agents on two branches need two replicas', () => {
  // Each transaction follows the one before the previous; the last merges both branches.
  const txns = Array.from({ length: 2000 }, (_, t) => ({
    agent: t % 200,
    parents: t < 2 ? [] : t === 1999 ? [t - 2, t - 1] : [t - 2],
    patches: [[t === 1999 ? t : Math.floor(t / 2), 0, 'ab'[t % 2]]],
  }));
  const endContent = 'a'.repeat(1000) + 'b'.repeat(1000);
  const { replicas } = runToEnd(
    replayTrace(compileTrace({ endContent, numAgents: 200, txns }), { algorithm: 'fugue' }),
  );
  expect(replicas.map((copy) => copy.text())).toEqual([endContent, endContent]);
});

const sequentialTrace = (...patches: TraceTransaction['patches'][]) =>
  compileTrace({
    startContent: 'ab🧵',
    endContent: '',
    txns: patches.map((each) => ({ patches: each })),
  });

const concurrentTrace = (numAgents: number, txns: readonly TraceTransaction[], startContent = '') =>
  compileTrace({ startContent, endContent: '', numAgents, txns });

const transaction = (
  agent: number,
  parents: readonly number[],
  ...patches: TraceTransaction['patches']
): TraceTransaction => ({ agent, parents, patches });

describe.each(IMPLEMENTATIONS)('%s, %s', (algorithm, variant) => {
  const replayToText = async (trace: Trace) =>
    (await runReplay(trace, algorithm, variant === 'plain')).text;

  test('an edit deletes first, then inserts at the same place, in code points', async () => {
    expect(await replayToText(sequentialTrace([[0, 1, 'xy🪡']], [[3, 1, '']], [[4, 0, '!']]))).toBe(
      'xy🪡🧵!',
    );
  });

  test('a transaction is applied after its ancestors are delivered', async () => {
    const trace = concurrentTrace(
      2,
      [
        transaction(0, [], [5, 0, 'and bread']),
        transaction(1, [], [0, 4, 'eggs']),
        transaction(1, [1], [4, 0, ',']),
        transaction(0, [0, 1], [9, 0, 'fresh ']),
        transaction(1, [2, 3], [0, 1, 'E']),
      ],
      // Without the space, a Yjs text could put the eggs behind the bread.
      'milk ',
    );
    expect(await replayToText(trace)).toBe('Eggs, and fresh bread');
  });

  test('unmerged branches are merged at the end', async () => {
    const { text, matches } = await runReplay(
      {
        ...concurrentTrace(3, [transaction(2, [], [0, 0, 'c']), transaction(1, [], [0, 0, 'b'])]),
        endContent: 'bc',
      },
      algorithm,
      variant === 'plain',
    );
    expect([...text].sort().join('')).toBe('bc');
    expect(matches).toBe(text === 'bc');
  });

  test('a transaction that cannot be done is named', () => {
    const work = (trace: Trace) => () =>
      runToEnd(replayTrace(trace, { algorithm, plain: variant === 'plain' }));
    expect(work(sequentialTrace([[0, 0, 'x']], [[5, 0, 'y']]))).toThrow(
      'Transaction 1: It inserts at 5, and the text has 4.',
    );
    expect(work(sequentialTrace([[2, 2, '']]))).toThrow(
      'Transaction 0: It deletes 2 characters at 2, and the text has 3.',
    );
    // Agent 1 has not got the first transaction, and so not its letter.
    expect(
      work(concurrentTrace(2, [transaction(0, [], [0, 0, 'x']), transaction(1, [], [1, 0, 'y'])])),
    ).toThrow('Transaction 1: It inserts at 1, and the text has 0.');
    expect(
      work(concurrentTrace(2, [transaction(0, [], [0, 0, 'x']), transaction(0, [], [0, 0, 'y'])])),
    ).toThrow('Transaction 1: it does not follow 0, which agent 0 made before it.');
  });
});

test('concurrent letters at one place are merged by the algorithm', async () => {
  const word = (agent: number, letters: string, first: number) =>
    [...letters]
      .reverse()
      .map((letter, i) => transaction(agent, i === 0 ? [] : [first + i - 1], [0, 0, letter]));
  const trace = concurrentTrace(2, [...word(0, 'bread', 0), ...word(1, 'cakes', 5)]);
  for (const plain of [true, false]) {
    expect((await runReplay(trace, 'causal-tree', plain)).text).toBe('cbarkeeasd');
    expect((await runReplay(trace, 'fugue', plain)).text).toBe('breadcakes');
  }
});

test('a replay reports how far it is, and what it took', async () => {
  const txns = Array.from({ length: 1000 }, (_, i) => ({ patches: [[i, 0, 'x']] }));
  const trace = compileTrace({ endContent: 'x'.repeat(1000), txns });
  const work = measureTask(replayTrace(trace, { algorithm: 'fugue' }), () => performance.now());
  const progress: number[] = [];
  let next = work.next();
  for (; !next.done; next = work.next()) {
    expect(next.value.total).toBe(1000);
    progress.push(next.value.done);
  }
  expect(progress.length).toBeGreaterThan(3);
  expect(progress).toEqual([...progress].sort((a, b) => a - b));
  const report = await createReport(next.value.result, 250);
  expect(report).toMatchObject({ operations: 1000, operationsPerSecond: 4000, length: 1000 });
  expect(report.matches).toBe(true);
  expect(report.metadataBytes).toBeLessThan(20);
});
