import { expect, test } from 'vitest';
import { ALGORITHM_IDS, type AlgorithmId } from './plain-text.ts';
import { replayTrace } from './replay.ts';
import { createReport } from './report.ts';
import { createSampleTrace } from './sample.ts';
import { compileTrace } from './trace.ts';

const SHA256 = '18a9d3e0ea1287d8c46881a94bc960cbd66ccc0a493f31239414e40ce6cfbdb5';

const trace = compileTrace(createSampleTrace());

async function runReplay(algorithm: AlgorithmId, plain: boolean, source = trace) {
  const work = replayTrace(source, { algorithm, plain });
  let next = work.next();
  while (!next.done) next = work.next();
  return { ...(await createReport(next.value, 1)), text: next.value.replicas[0]!.text() };
}

test('the sample is the same every time, and Fugue ends as it says', async () => {
  expect(createSampleTrace()).toEqual(createSampleTrace());
  for (const plain of [false, true]) {
    const { matches, sha256 } = await runReplay('fugue', plain);
    expect([matches, sha256]).toEqual([true, SHA256]);
  }
});

test('the sample has deletions and concurrent transactions', () => {
  const { txns } = createSampleTrace();
  const merges = txns.filter(({ parents }) => parents!.length > 1);
  const deletions = txns.filter(({ patches }) => patches[0]![1] > 0);
  expect(txns.length).toBeGreaterThan(2500);
  expect(merges.length).toBeGreaterThan(300);
  expect(deletions.length).toBeGreaterThan(200);
  expect(txns.every(({ patches }) => patches.length === 1)).toBe(true);
});

test('both type at one place in it, so that the ending depends on the algorithm', async () => {
  const texts = new Map<string, string>();
  for (const algorithm of ALGORITHM_IDS)
    texts.set(algorithm, (await runReplay(algorithm, true)).text);
  expect(texts.get('rga')).toBe(texts.get('causal-tree'));
  expect(new Set(texts.values()).size).toBeGreaterThan(1);
  expect(texts.get('causal-tree')).not.toBe(texts.get('fugue'));
});
