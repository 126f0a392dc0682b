import type { SlicedTask } from '#core/slices.ts';
import type { Operation } from '../algorithm.ts';
import { causalTree } from '../fast/causal-tree.ts';
import { FastText } from '../fast/document.ts';
import type { FastAlgorithm } from '../fast/fast-algorithm.ts';
import { fugue } from '../fast/fugue.ts';
import type { RunOperation } from '../fast/operations.ts';
import { countPlainMetadataBytes } from '../fast/plain-bytes.ts';
import { countMetadataBytes } from '../fast/save.ts';
import type { DeliveryStatus } from '../replica.ts';
import { type AlgorithmId, PlainText } from './plain-text.ts';
import { BadTrace, type Trace } from './trace.ts';

/** Progress of a replay, in edits. */
export interface ReplayProgress {
  readonly done: number;
  readonly total: number;
}

/** Replicas after a replay and a final sync. */
export interface ReplayResult {
  readonly trace: Trace;
  readonly replicas: readonly ReplayedText[];
  /** Returns the saved size of the first replica, without its visible text. */
  metadataBytes(): number;
}

export interface ReplayedText {
  readonly length: number;
  text(): string;
}

export interface ReplayOptions {
  readonly algorithm: AlgorithmId;
  /** Whether to use the plain algorithm even if there is a fast one. */
  readonly plain?: boolean;
  /**
   * Callback at the start and after each transaction, with its author's replica and the edits so
   * far.
   */
  readonly onTransaction?: (copy: ReplayedText, agent: number, edits: number) => void;
}

const EDITS_BETWEEN_REPORTS = 200;

/** Algorithms that have a fast form. The others are replayed by the plain rules in any case. */
const FAST_ALGORITHMS: Readonly<Partial<Record<AlgorithmId, FastAlgorithm>>> = {
  'causal-tree': causalTree,
  fugue,
};

/** Common interface of `FastText` and `PlainText`; `replica` is the current author. */
interface MutableReplica<Op> extends ReplayedText {
  replica: number;
  insert(at: number, text: string): void;
  delete(at: number, count: number): void;
  apply(operation: Op): DeliveryStatus;
}

type Send<Op> = ((operation: Op) => void) | null;

/**
 * Replays a trace with one replica per concurrent branch. Each transaction is applied to a replica
 * that contains exactly its ancestors, so the algorithm does all merging. Throws `BadTrace` for an
 * illegal transaction.
 */
export function* replayTrace(
  trace: Trace,
  { algorithm, plain = false, onTransaction }: ReplayOptions,
): SlicedTask<ReplayProgress, ReplayResult> {
  const fastAlgorithm = plain ? undefined : FAST_ALGORITHMS[algorithm];
  if (fastAlgorithm) {
    const replicas = yield* replayWith<RunOperation, FastText>(
      trace,
      (r, send) => new FastText(fastAlgorithm, r, send),
      onTransaction,
    );
    return { trace, replicas, metadataBytes: () => countMetadataBytes(replicas[0]!) };
  }
  const replicas = yield* replayWith<Operation, PlainText>(
    trace,
    (r, send) => new PlainText(algorithm, r, send),
    onTransaction,
  );
  const bytes = () => countPlainMetadataBytes(replicas[0]!.elements(), algorithm);
  return { trace, replicas, metadataBytes: bytes };
}

function* replayWith<Op, Text extends MutableReplica<Op>>(
  trace: Trace,
  make: (replica: number, send: Send<Op>) => Text,
  onTransaction: ReplayOptions['onTransaction'],
): SlicedTask<ReplayProgress, readonly Text[]> {
  const pool = trace.parents.length > 0 ? new ReplicaPool(trace, make) : null;
  const soleReplica = pool ? null : make(0, null);
  soleReplica?.insert(0, trace.startContent);
  let next = 0;
  let edit = 0;
  onTransaction?.(soleReplica ?? pool!.first, 0, 0);
  for (let t = 0; t < trace.transactionCount; t++) {
    const copy = soleReplica ?? pool!.checkOut(t);
    for (const end = trace.editEnds[t]!; edit < end; edit++) {
      applyEdit(trace, t, edit, copy);
      if (edit < next) continue;
      yield { done: edit, total: trace.editCount };
      next = edit + EDITS_BETWEEN_REPORTS;
    }
    onTransaction?.(copy, trace.transactionAgents[t] ?? 0, edit);
  }
  return soleReplica ? [soleReplica] : pool!.syncAll();
}

function applyEdit(trace: Trace, t: number, edit: number, copy: MutableReplica<never>): void {
  const at = trace.positions[edit]!;
  const count = trace.deletions[edit]!;
  const { length } = copy;
  if (at + count > length) {
    const what = count > 0 ? `It deletes ${count} characters` : 'It inserts';
    throw new BadTrace(`Transaction ${t}: ${what} at ${at}, and the text has ${length}.`);
  }
  if (count > 0) copy.delete(at, count);
  const from = edit === 0 ? 0 : trace.insertEnds[edit - 1]!;
  const to = trace.insertEnds[edit]!;
  if (to > from) copy.insert(at, trace.insertedText.slice(from, to));
}

/** Replica that contains transaction `last` and its ancestors, flagged by index in `isApplied`. */
interface ReplicaBranch<Text> {
  readonly copy: Text;
  readonly isApplied: Uint8Array;
  last: number;
}

/** Replicas for the branches of a concurrent trace, reused across agents. */
class ReplicaPool<Op, Text extends MutableReplica<Op>> {
  readonly #trace: Trace;
  readonly #createReplica: () => Text;
  readonly #branches: ReplicaBranch<Text>[] = [];
  /** Operations generated by each transaction. */
  readonly #operations: Op[][] = [];
  /** Index of each agent's last transaction, or -1. */
  readonly #lastByAgent: Int32Array;
  /**
   * Operations that insert the trace's initial text, which has no known author; all replicas get
   * them.
   */
  readonly #initialOperations: readonly Op[];
  #current: Op[] = [];

  constructor(trace: Trace, make: (replica: number, send: Send<Op>) => Text) {
    this.#trace = trace;
    this.#createReplica = () => make(0, (operation) => this.#current.push(operation));
    this.#lastByAgent = new Int32Array(trace.agentCount).fill(-1);
    this.#initialOperations = this.#current;
    this.#addBranch().copy.insert(0, trace.startContent);
  }

  get first(): Text {
    return this.#branches[0]!.copy;
  }

  /** Returns a replica at the version in which transaction `t` was made. */
  checkOut(t: number): Text {
    const agent = this.#trace.transactionAgents[t]!;
    const { branch, missing } = this.#findBranch(t);
    const before = this.#lastByAgent[agent]!;
    if (before >= 0 && branch.isApplied[before] === 0 && !missing.includes(before)) {
      throw new BadTrace(
        `Transaction ${t}: it does not follow ${before}, which agent ${agent} made before it.`,
      );
    }
    this.#deliver(branch, missing);
    branch.isApplied[t] = 1;
    branch.last = t;
    this.#lastByAgent[agent] = t;
    branch.copy.replica = agent;
    this.#current = [];
    this.#operations.push(this.#current);
    return branch.copy;
  }

  /** Delivers all transactions to all replicas, and returns these. */
  syncAll(): readonly Text[] {
    for (const branch of this.#branches) {
      this.#deliver(
        branch,
        [...branch.isApplied.keys()].filter((t) => branch.isApplied[t] === 0),
      );
    }
    return this.#branches.map(({ copy }) => copy);
  }

  #addBranch(): ReplicaBranch<Text> {
    const branch = {
      copy: this.#createReplica(),
      isApplied: new Uint8Array(this.#trace.transactionCount),
      last: -1,
    };
    if (this.#branches.length > 0)
      for (const operation of this.#initialOperations) branch.copy.apply(operation);
    this.#branches.push(branch);
    return branch;
  }

  /** Finds or creates a branch that contains only ancestors of `t`, preferring one at a parent. */
  #findBranch(t: number): {
    readonly branch: ReplicaBranch<Text>;
    readonly missing: readonly number[];
  } {
    const parents = this.#trace.parents[t]!;
    const nearest = this.#branches.toSorted(
      (a, b) => Number(parents.includes(b.last)) - Number(parents.includes(a.last)),
    );
    for (const branch of nearest) {
      const missing = this.#listMissing(branch, t);
      if (missing) return { branch, missing };
    }
    const branch = this.#addBranch();
    return { branch, missing: this.#listMissing(branch, t)! };
  }

  /**
   * Lists the ancestors of `t` that a branch lacks, in topological order; `null` if the branch
   * contains a non-ancestor.
   */
  #listMissing({ isApplied, last }: ReplicaBranch<Text>, t: number): readonly number[] | null {
    const { parents } = this.#trace;
    const ancestors = new Set<number>();
    const stack = [...parents[t]!];
    let follows = last < 0;
    for (let ancestor = stack.pop(); ancestor !== undefined; ancestor = stack.pop()) {
      if (ancestor === last) follows = true;
      if (isApplied[ancestor] === 1 || ancestors.has(ancestor)) continue;
      ancestors.add(ancestor);
      for (const parent of parents[ancestor]!) stack.push(parent);
    }
    return follows ? [...ancestors].sort((a, b) => a - b) : null;
  }

  #deliver({ copy, isApplied }: ReplicaBranch<Text>, transactions: readonly number[]): void {
    for (const t of transactions) {
      isApplied[t] = 1;
      for (const operation of this.#operations[t]!) {
        const delivery = copy.apply(operation);
        if (delivery !== 'applied') throw new Error(`Transaction ${t} came ${delivery}.`);
      }
    }
  }
}
