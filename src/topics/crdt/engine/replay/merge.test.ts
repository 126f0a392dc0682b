import { expect, test } from 'vitest';
import { createDraw } from '#core/random.ts';
import { getCpuTimeMs } from '#core/testing/cpu-time.ts';
import type { Algorithm } from '../algorithm.ts';
import { countAvoidableBrokenPairs } from '../broken-pairs.ts';
import { measureInterleaving } from '../interleaving.ts';
import { ALGORITHMS } from '../plain/index.ts';
import { getTexts, type Message } from '../replica.ts';
import { runScript, type Script, type ScriptStep } from '../script.ts';
import { PRESETS } from '../testing/presets.ts';
import { type MergeReport, mergeScript } from './merge.ts';
import { ALGORITHM_IDS, type AlgorithmId } from './plain-text.ts';
import { formatTree } from './tree-text.ts';

const NAMES = ['A', 'B', 'C', 'D', 'E'];

/** Edits near the start and one-way deliveries, so that many insertions share their origins. */
function generateScript(seed: number): Script {
  const draw = createDraw(seed);
  const pick = (): string => NAMES[draw(NAMES.length)]!;
  const steps: ScriptStep[] = [
    { replica: 'A', at: 0, insert: 'abcdefghijkl'.slice(0, 8 + draw(4)) },
    ...NAMES.map((name): ScriptStep => ({ send: ['A', name] })),
  ];
  for (let i = 0, deletions = 0; i < 50; i++) {
    const [kind, replica, at] = [draw(10), pick(), draw(5)];
    if (kind < 4) steps.push({ send: [replica, pick()] });
    else if (kind === 4 && deletions++ < 3) steps.push({ replica, at, delete: 1 });
    else if (kind === 5) steps.push({ replica, at, type: 'xy', backward: true });
    else steps.push({ replica, at, insert: String(i) });
  }
  return { replicas: NAMES, steps };
}

/** Computes the report from the plain algorithm and the definitions of the measures. */
function mergeByDefinition(algorithm: Algorithm, script: Script): MergeReport {
  let brokenAdjacencies = 0;
  const watching: Algorithm = {
    ...algorithm,
    // With a `remove` of its own, an algorithm integrates each character of a word separately.
    remove: (doc, target) => algorithm.remove(doc, target),
    integrate(doc, insert) {
      const result = algorithm.integrate(doc, insert);
      brokenAdjacencies = Math.max(brokenAdjacencies, countAvoidableBrokenPairs(result.doc));
      return result;
    },
  };
  const network = runScript(watching, script);
  const { doc, log } = network.replicas.toSorted((a, b) => b.log.length - a.log.length)[0]!;
  const inserts = log.filter(({ operation }) => operation.kind === 'insert');
  const hasSeen = ({ dependencies }: Message, { operation: { id } }: Message): boolean =>
    dependencies[id.replica]! >= id.counter;
  const concurrent = inserts
    .filter((a) => inserts.some((b) => a !== b && !hasSeen(a, b) && !hasSeen(b, a)))
    .map(({ operation }) => operation.id);
  return {
    texts: Object.fromEntries(getTexts(network).map((text, r) => [script.replicas[r], text])),
    converged: true,
    tree: formatTree(doc),
    switches: measureInterleaving(
      doc.filter(({ id, deleted }) => !deleted && concurrent.includes(id)),
    ).switches,
    brokenAdjacencies,
  };
}

test.each(ALGORITHMS)('the report of $id follows the definitions', (algorithm) => {
  const counts = new Set<number>();
  const random = Array.from({ length: 40 }, (_, seed) => generateScript(seed));
  for (const script of [...PRESETS.map((preset) => preset.script), ...random]) {
    const report = mergeScript(algorithm.id as AlgorithmId, script);
    expect(report, JSON.stringify(script)).toEqual(mergeByDefinition(algorithm, script));
    counts.add(report.brokenAdjacencies);
  }
  // FugueMax is maximally non-interleaving (Fugue paper, section 5).
  expect(counts.size === 1).toBe(algorithm.id === 'fugue-max');
});

test('a position “after” counts separately typed characters, although they form one grapheme', () => {
  const accent = '\u0301';
  const script: Script = {
    replicas: ['A'],
    steps: [
      { replica: 'A', at: 0, insert: `${'🧵'.repeat(600)}cafe!` },
      { replica: 'A', at: { after: 'cafe' }, insert: accent },
      { replica: 'A', at: 0, delete: 1 },
      { replica: 'A', at: { after: '!' }, insert: '?' },
    ],
  };
  const expected = `${'🧵'.repeat(599)}cafe${accent}!?`;
  expect(mergeScript('fugue', script).texts.A).toBe(expected);
  expect(getTexts(runScript(ALGORITHMS[0]!, script))).toEqual([expected]);
});

test.each(ALGORITHM_IDS)('%s merges long concurrent texts without scanning them', (algorithm) => {
  const type = 'x'.repeat(10_000);
  const steps: ScriptStep[] = [
    { replica: 'A', at: 0, type, backward: true },
    { replica: 'B', at: 0, type, backward: true },
    { sync: ['A', 'B'] },
  ];
  const startMs = getCpuTimeMs();
  const { texts } = mergeScript(algorithm, { replicas: ['A', 'B'], steps });
  expect(texts.A).toHaveLength(20_000);
  expect(getCpuTimeMs() - startMs).toBeLessThan(5_000);
});
