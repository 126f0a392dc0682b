import type { SlicedTask } from '../../../../lab/slices.ts';
import type { Operation } from '../algorithm.ts';
import { causalTree } from '../fast/causal-tree.ts';
import { FastText } from '../fast/document.ts';
import { fugue } from '../fast/fugue.ts';
import type { RunOperation } from '../fast/operations.ts';
import type { Order } from '../fast/order.ts';
import { plainBytes } from '../fast/plain-bytes.ts';
import { metadataBytes } from '../fast/save.ts';
import type { Delivery } from '../replica.ts';
import { type AlgorithmId, PlainText } from './plain-text.ts';
import { BadTrace, type Trace } from './trace.ts';

/** Edits of a trace that have been replayed. */
export interface ReplayProgress {
  readonly done: number;
  readonly of: number;
}

/** All documents when a trace has been replayed, and they have got everything. */
export interface Replayed {
  readonly trace: Trace;
  readonly copies: readonly Ended[];
  /** What the first document takes when it is saved, besides the text that it shows. */
  metadataBytes(): number;
}

export interface Ended {
  readonly length: number;
  text(): string;
}

export interface ReplayOptions {
  readonly algorithm: AlgorithmId;
  /** By the plain rules, also where there is something faster. */
  readonly plain?: boolean;
  /** Told of the start and of each transaction: its author's document, and how many edits are done. */
  readonly watch?: (copy: Ended, agent: number, edits: number) => void;
}

const EDITS_BETWEEN_REPORTS = 200;

/** Algorithms that have a fast form. The others are replayed by the plain rules in any case. */
const FAST: Readonly<Partial<Record<AlgorithmId, Order>>> = { 'causal-tree': causalTree, fugue };

/** A document that people write in, one after the other, fast or plain. */
interface Copy<Sent> extends Ended {
  replica: number;
  insert(at: number, text: string): void;
  delete(at: number, count: number): void;
  apply(operation: Sent): Delivery;
}

type Send<Sent> = ((operation: Sent) => void) | null;

/**
 * Does again what a trace says, and compares the ending. There are as many documents as people
 * wrote at the same time. Each transaction is typed into one that has got what its author had got
 * by then; so all merging is done by the algorithm. Throws `BadTrace` where a transaction cannot be done.
 */
export function* replay(
  trace: Trace,
  { algorithm, plain = false, watch }: ReplayOptions,
): SlicedTask<ReplayProgress, Replayed> {
  const order = plain ? undefined : FAST[algorithm];
  if (order) {
    const copies = yield* replayWith<RunOperation, FastText>(
      trace,
      (r, send) => new FastText(order, r, send),
      watch,
    );
    return { trace, copies, metadataBytes: () => metadataBytes(copies[0]!) };
  }
  const copies = yield* replayWith<Operation, PlainText>(
    trace,
    (r, send) => new PlainText(algorithm, r, send),
    watch,
  );
  const bytes = () => plainBytes(copies[0]!.elements(), algorithm);
  return { trace, copies, metadataBytes: bytes };
}

function* replayWith<Sent, Made extends Copy<Sent>>(
  trace: Trace,
  make: (replica: number, send: Send<Sent>) => Made,
  watch: ReplayOptions['watch'],
): SlicedTask<ReplayProgress, readonly Made[]> {
  const crew = trace.parents.length > 0 ? new Crew(trace, make) : null;
  const alone = crew ? null : make(0, null);
  alone?.insert(0, trace.startContent);
  let next = 0;
  let edit = 0;
  watch?.(alone ?? crew!.first, 0, 0);
  for (let t = 0; t < trace.transactions; t++) {
    const copy = alone ?? crew!.begin(t);
    for (const end = trace.editEnds[t]!; edit < end; edit++) {
      doEdit(trace, t, edit, copy);
      if (edit < next) continue;
      yield { done: edit, of: trace.edits };
      next = edit + EDITS_BETWEEN_REPORTS;
    }
    watch?.(copy, trace.agentOf[t] ?? 0, edit);
  }
  return alone ? [alone] : crew!.gather();
}

function doEdit(trace: Trace, t: number, edit: number, copy: Copy<never>): void {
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
  if (to > from) copy.insert(at, trace.inserted.slice(from, to));
}

/** A document, and the transactions in it: the last one, and all that it follows. */
interface Line<Made> {
  readonly copy: Made;
  readonly has: Uint8Array;
  last: number;
}

/** Several people who write at the same time, and what each transaction sent. */
class Crew<Sent, Made extends Copy<Sent>> {
  readonly #trace: Trace;
  readonly #make: () => Made;
  readonly #lines: Line<Made>[] = [];
  /** By transaction. */
  readonly #sent: Sent[][] = [];
  /** By agent: the transaction made last. */
  readonly #made: Int32Array;
  /** The text that a trace starts with. Who typed it is not known; all have it. */
  readonly #start: readonly Sent[];
  #current: Sent[] = [];

  constructor(trace: Trace, make: (replica: number, send: Send<Sent>) => Made) {
    this.#trace = trace;
    this.#make = () => make(0, (operation) => this.#current.push(operation));
    this.#made = new Int32Array(trace.agents).fill(-1);
    this.#start = this.#current;
    this.#open().copy.insert(0, trace.startContent);
  }

  get first(): Made {
    return this.#lines[0]!.copy;
  }

  /** A document as a transaction's author had it. */
  begin(t: number): Made {
    const agent = this.#trace.agentOf[t]!;
    const { line, unseen } = this.#lineFor(t);
    const before = this.#made[agent]!;
    if (before >= 0 && line.has[before] === 0 && !unseen.includes(before)) {
      throw new BadTrace(
        `Transaction ${t}: it does not follow ${before}, which agent ${agent} made before it.`,
      );
    }
    this.#deliver(line, unseen);
    line.has[t] = 1;
    line.last = t;
    this.#made[agent] = t;
    line.copy.replica = agent;
    this.#current = [];
    this.#sent.push(this.#current);
    return line.copy;
  }

  /** All documents, when each has got everything. */
  gather(): readonly Made[] {
    for (const line of this.#lines) {
      this.#deliver(
        line,
        [...line.has.keys()].filter((t) => line.has[t] === 0),
      );
    }
    return this.#lines.map(({ copy }) => copy);
  }

  #open(): Line<Made> {
    const line = { copy: this.#make(), has: new Uint8Array(this.#trace.transactions), last: -1 };
    if (this.#lines.length > 0) for (const operation of this.#start) line.copy.apply(operation);
    this.#lines.push(line);
    return line;
  }

  /** The document that a transaction goes on from, or another with nothing that it does not follow. */
  #lineFor(t: number): { readonly line: Line<Made>; readonly unseen: readonly number[] } {
    const parents = this.#trace.parents[t]!;
    const nearest = this.#lines.toSorted(
      (a, b) => Number(parents.includes(b.last)) - Number(parents.includes(a.last)),
    );
    for (const line of nearest) {
      const unseen = this.#unseen(line, t);
      if (unseen) return { line, unseen };
    }
    const line = this.#open();
    return { line, unseen: this.#unseen(line, t)! };
  }

  /**
   * What a transaction follows and a document has yet to get, each behind what it follows itself;
   * nothing where the document has more than that.
   */
  #unseen({ has, last }: Line<Made>, t: number): readonly number[] | null {
    const { parents } = this.#trace;
    const found = new Set<number>();
    const stack = [...parents[t]!];
    let follows = last < 0;
    for (let ancestor = stack.pop(); ancestor !== undefined; ancestor = stack.pop()) {
      if (ancestor === last) follows = true;
      if (has[ancestor] === 1 || found.has(ancestor)) continue;
      found.add(ancestor);
      for (const parent of parents[ancestor]!) stack.push(parent);
    }
    return follows ? [...found].sort((a, b) => a - b) : null;
  }

  #deliver({ copy, has }: Line<Made>, transactions: readonly number[]): void {
    for (const t of transactions) {
      has[t] = 1;
      for (const operation of this.#sent[t]!) {
        const delivery = copy.apply(operation);
        if (delivery !== 'applied') throw new Error(`Transaction ${t} came ${delivery}.`);
      }
    }
  }
}
