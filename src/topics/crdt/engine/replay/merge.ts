import { sum } from 'd3-array';
import { type Algorithm, getText, toKey } from '../algorithm.ts';
import { listConcurrentElements, measureInterleaving } from '../interleaving.ts';
import type { Network, Replica } from '../replica.ts';
import { runScript, type Script } from '../script.ts';
import { createPairCounter, liesBetweenOrigins } from './pair-counter.ts';
import { MAX_CHARACTERS } from './script-file.ts';
import { formatTree } from './tree-text.ts';

/** Output of `lab crdt merge`. */
export interface MergeReport {
  /** Final texts by replica name. */
  readonly texts: Readonly<Record<string, string>>;
  /** Whether all replicas with equal version vectors have the same list. */
  readonly converged: boolean;
  /** Tree of the first replica with the most operations, as `formatTree` prints it. */
  readonly tree: string;
  /** Number of author changes among that replica's concurrently inserted elements. */
  readonly switches: number;
  /**
   * Highest number of avoidably broken pairs (Fugue paper, Definition 4) at any replica and time.
   */
  readonly brokenAdjacencies: number;
}

/**
 * Runs a script with a plain algorithm and measures the result. Broken pairs are counted in every
 * intermediate list, tombstones included: a pair may be broken when half a word has arrived, and
 * excused in the end. Throws with the number of an illegal step.
 */
export function mergeScript(algorithm: Algorithm, script: Script): MergeReport {
  let broken = 0;
  const countBrokenPairs = createPairCounter(script.replicas.length, MAX_CHARACTERS);
  const instrumented: Algorithm = {
    ...algorithm,
    integrate(doc, insert) {
      const integrated = algorithm.integrate(doc, insert);
      if (!liesBetweenOrigins(integrated.doc, insert))
        broken = Math.max(broken, countBrokenPairs(integrated.doc));
      return integrated;
    },
  };
  const network = runScript(instrumented, script);
  const { replicas } = network;
  const { doc, log } = replicas.reduce((a, b) => (countOperations(b) > countOperations(a) ? b : a));
  return {
    texts: Object.fromEntries(script.replicas.map((name, r) => [name, getText(replicas[r]!.doc)])),
    converged: hasConverged(network),
    tree: formatTree(doc),
    switches: measureInterleaving(listConcurrentElements(doc, log)).switches,
    brokenAdjacencies: broken,
  };
}

const countOperations = ({ versionVector }: Replica) => sum(versionVector);

function hasConverged({ replicas }: Network): boolean {
  const lists = new Map<string, string>();
  return replicas.every(({ versionVector, doc }) => {
    const list = doc.map(({ id, deleted }) => `${toKey(id)}${deleted ? '†' : ''}`).join(' ');
    const other = lists.get(`${versionVector}`) ?? list;
    lists.set(`${versionVector}`, list);
    return other === list;
  });
}
