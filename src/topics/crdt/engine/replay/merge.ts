import { type Doc, getText, toKey } from '../algorithm.ts';
import { listConcurrentElements, measureInterleaving } from '../interleaving.ts';
import { assertIndex, type Message, type VersionVector } from '../replica.ts';
import { playScript, type Script } from '../script.ts';
import { PairCounter } from './pair-counter.ts';
import { type AlgorithmId, PlainText } from './plain-text.ts';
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

/** Mutable replica of a script. */
class Editor {
  readonly text: PlainText;
  readonly pairs: PairCounter;
  readonly log: Message[] = [];
  readonly versionVector: number[];
  /** Length of each other editor's log when it last sent to this one. */
  readonly #received = new Map<Editor, number>();

  constructor(algorithm: AlgorithmId, replica: number, replicas: number) {
    this.versionVector = new Array<number>(replicas).fill(0);
    this.text = new PlainText(algorithm, replica, (operation) =>
      this.#record({ operation, dependencies: [...this.versionVector] }),
    );
    this.pairs = new PairCounter(this.text.list);
  }

  receiveFrom(sender: Editor): void {
    for (const message of sender.log.slice(this.#received.get(sender)))
      if (this.text.apply(message.operation) === 'applied') this.#record(message);
    this.#received.set(sender, sender.log.length);
  }

  #record(message: Message): void {
    const { operation } = message;
    this.log.push(message);
    this.versionVector[operation.id.replica] = operation.id.counter;
    if (operation.kind === 'insert') this.pairs.add(operation);
  }
}

/**
 * Runs a script and measures the result. Broken pairs are counted in every intermediate list,
 * tombstones included: a pair may be broken when half a word has arrived, and excused in the end.
 * Throws with the number of an illegal step.
 */
export function mergeScript(algorithm: AlgorithmId, script: Script): MergeReport {
  const editors = script.replicas.map((_, r, { length }) => new Editor(algorithm, r, length));
  playScript(script, {
    getText: (r) => editors[r]!.text.text(),
    countIn: (r, length) => editors[r]!.text.countIn(length),
    insert(r, at, grapheme) {
      const { text } = editors[r]!;
      assertIndex('inserted', at, text.length);
      text.insert(at, [grapheme]);
    },
    delete(r, at) {
      const { text } = editors[r]!;
      assertIndex('deleted', at, text.length);
      text.delete(at, 1);
    },
    send: (from, to) => editors[to]!.receiveFrom(editors[from]!),
  });
  const replicas = editors.map(({ text, log, versionVector }) => ({
    doc: text.elements(),
    log,
    versionVector,
  }));
  const { doc, log } = replicas.reduce((a, b) => (b.log.length > a.log.length ? b : a));
  return {
    texts: Object.fromEntries(script.replicas.map((name, r) => [name, getText(replicas[r]!.doc)])),
    converged: hasConverged(replicas),
    tree: formatTree(doc),
    switches: measureInterleaving(listConcurrentElements(doc, log)).switches,
    brokenAdjacencies: Math.max(...editors.map(({ pairs }) => pairs.highest)),
  };
}

/** Whether all replicas with equal version vectors have the same list. */
export function hasConverged(
  replicas: readonly { readonly doc: Doc; readonly versionVector: VersionVector }[],
): boolean {
  const lists = new Map<string, string>();
  return replicas.every(({ versionVector, doc }) => {
    const list = doc.map(({ id, deleted }) => `${toKey(id)}${deleted ? '†' : ''}`).join(' ');
    const other = lists.get(`${versionVector}`) ?? list;
    lists.set(`${versionVector}`, list);
    return other === list;
  });
}
