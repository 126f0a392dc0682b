export type Key = 'x' | 'y';
type Documents = Readonly<Record<Key, number>>;

/** Two operations of each transaction. `rxwy` reads x and then writes y. A commit follows. */
export type Programs = readonly string[];

export type Operation =
  { readonly kind: 'read' | 'write'; readonly key: Key } | { readonly kind: 'commit' };

export interface Step {
  readonly transaction: number;
  readonly operation: Operation;
  /** A write is refused if the other transaction's write is `uncommitted`, or `newer` than the snapshot. */
  readonly outcome: 'done' | 'uncommitted' | 'newer' | 'skipped';
  /** Value that a read returned. */
  readonly value?: number;
}

export interface Transaction {
  readonly status: 'idle' | 'open' | 'committed' | 'aborted';
  readonly snapshot: Documents | null;
  readonly writes: readonly Key[];
  readonly reads: readonly number[];
}

export interface History {
  readonly documents: Documents;
  readonly transactions: readonly Transaction[];
  readonly steps: readonly Step[];
}

export const STEPS_PER_TRANSACTION = 3;

/** All interleavings of the two transactions, as the transaction that takes each step. */
export const SCHEDULES: readonly (readonly number[])[] = Array.from({ length: 64 }, (_, bits) =>
  [...bits.toString(2).padStart(6, '0')].map(Number),
).filter((schedule) => schedule.filter(Boolean).length === STEPS_PER_TRANSACTION);

export function getOperation(program: string, index: number): Operation {
  const key = program[2 * index + 1] as Key | undefined;
  return key ? { kind: program[2 * index] === 'r' ? 'read' : 'write', key } : { kind: 'commit' };
}

const IDLE: Transaction = { status: 'idle', snapshot: null, writes: [], reads: [] };
export const EMPTY_HISTORY: History = {
  documents: { x: 0, y: 0 },
  transactions: [IDLE, IDLE],
  steps: [],
};

export const countSteps = ({ steps }: History, transaction: number): number =>
  steps.filter((step) => step.transaction === transaction).length;

/** Takes a transaction's next step under snapshot isolation. Transaction k writes the value k + 1. */
export function takeStep(
  programs: Programs,
  history: History,
  transaction: number,
  detectsConflicts = true,
): History {
  const { documents, transactions, steps } = history;
  const [own, other] = [transactions[transaction]!, transactions[1 - transaction]!];
  const operation = getOperation(programs[transaction]!, countSteps(history, transaction));
  const snapshot = own.snapshot ?? documents;
  const finish = (change: Partial<Transaction>, step: Partial<Step> = {}): History => ({
    documents,
    transactions: transactions.with(transaction, { ...own, status: 'open', snapshot, ...change }),
    steps: [...steps, { transaction, operation, outcome: 'done', ...step }],
  });

  if (own.status === 'aborted') return finish(own, { outcome: 'skipped' });
  if (operation.kind === 'commit') {
    const written = Object.fromEntries(own.writes.map((key) => [key, transaction + 1]));
    return { ...finish({ status: 'committed' }), documents: { ...documents, ...written } };
  }
  const { key } = operation;
  if (operation.kind === 'read') {
    const value = own.writes.includes(key) ? transaction + 1 : snapshot[key];
    return finish({ reads: [...own.reads, value] }, { value });
  }
  const isUncommitted = other.status === 'open' && other.writes.includes(key);
  // Each transaction writes a value of its own, so a commit after the snapshot changes the value.
  const isNewer = documents[key] !== snapshot[key];
  if (detectsConflicts && (isUncommitted || isNewer))
    return finish(
      { status: 'aborted', writes: [] },
      { outcome: isUncommitted ? 'uncommitted' : 'newer' },
    );
  return finish({ writes: [...own.writes, key] });
}

export const runSchedule = (
  programs: Programs,
  schedule: readonly number[],
  detectsConflicts = true,
) =>
  schedule.reduce(
    (history, transaction) => takeStep(programs, history, transaction, detectsConflicts),
    EMPTY_HISTORY,
  );

/** `skew`: both commit, although no serial order gives their result. */
export type Verdict = 'commits' | 'skew' | 'needless' | 'needed';

/** An abort is needless if, without it, a serial order would give the same reads and documents. */
export function judge(programs: Programs, schedule: readonly number[]): Verdict {
  const observe = (order: readonly number[]): string => {
    const { documents, transactions } = runSchedule(programs, order, false);
    return JSON.stringify([documents, transactions.map(({ reads }) => reads)]);
  };
  const isSerializable = [SCHEDULES[0]!, SCHEDULES.at(-1)!]
    .map(observe)
    .includes(observe(schedule));
  if (runSchedule(programs, schedule).transactions.some(({ status }) => status === 'aborted'))
    return isSerializable ? 'needless' : 'needed';
  return isSerializable ? 'commits' : 'skew';
}
