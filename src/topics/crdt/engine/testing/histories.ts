import { drawInt, type RandomState, seedRandom } from '#core/random.ts';

/** Stateful seeded generator for tests, which need no immutable frames. */
export class SeededRandom {
  #state: RandomState;

  constructor(seed: number) {
    this.#state = seedRandom(seed);
  }

  /** Returns an integer from `low` to `high`, both included. */
  nextInt(low: number, high: number): number {
    const [value, next] = drawInt(this.#state, low, high);
    this.#state = next;
    return value;
  }

  /** Returns true with this probability. */
  chance(percent: number): boolean {
    return this.nextInt(1, 100) <= percent;
  }

  nextOtherReplica(replicas: number, excluded: number): number {
    return (excluded + this.nextInt(1, replicas - 1)) % replicas;
  }
}

/** Replicas of one text, in our engine or in a library; `r` is a replica index. */
export interface Editors {
  insert(r: number, at: number, value: string): void;
  erase(r: number, at: number): void;
  /** Delivers all operations that `from` has and `to` lacks. */
  send(from: number, to: number): void;
  text(r: number): string;
  /** Advances the Lamport clock without changing the text; only where the order depends on it. */
  tick?(r: number): void;
  /** Whether an insertion goes after the tombstones that follow the cursor. */
  readonly skipsTombstones?: true;
  /** Frees what a library holds outside of JavaScript. */
  close(): void;
}

/**
 * Edit at replica `r`, or a delivery. `place` is an index, taken modulo the number of valid ones.
 */
export type HistoryStep =
  | { readonly kind: 'insert'; readonly r: number; readonly place: number }
  | { readonly kind: 'erase'; readonly r: number; readonly place: number }
  | { readonly kind: 'send'; readonly from: number; readonly to: number };

export interface History {
  readonly replicas: number;
  readonly steps: readonly HistoryStep[];
}

export interface HistoryOptions {
  readonly replicas: number;
  readonly hasDeletions: boolean;
}

/** Generates arbitrary steps, with insertions close together so that they conflict. */
export function generateRandomHistory(
  seed: number,
  { replicas, hasDeletions }: HistoryOptions,
): History {
  const random = new SeededRandom(seed);
  const steps: HistoryStep[] = [];
  const count = random.nextInt(5, 13);
  while (steps.length < count) {
    const r = random.nextInt(0, replicas - 1);
    if (random.chance(35))
      steps.push({ kind: 'send', from: r, to: random.nextOtherReplica(replicas, r) });
    else if (hasDeletions && random.chance(30))
      steps.push({ kind: 'erase', r, place: random.nextInt(0, 9) });
    else
      steps.push({
        kind: 'insert',
        r,
        place: random.chance(60) ? random.nextInt(0, 2) : random.nextInt(0, 9),
      });
  }
  return { replicas, steps };
}

/** Generates insertions at the start at several replicas, which YATA may interleave. */
export function generatePrependedHistory(
  seed: number,
  { replicas, hasDeletions }: HistoryOptions,
): History {
  const random = new SeededRandom(seed);
  const steps: HistoryStep[] = [];
  const count = random.nextInt(5, 11);
  while (steps.length < count) {
    const r = random.nextInt(0, replicas - 1);
    if (random.chance(30))
      steps.push({ kind: 'send', from: r, to: random.nextOtherReplica(replicas, r) });
    else if (hasDeletions && random.chance(20))
      steps.push({ kind: 'erase', r, place: random.nextInt(0, 2) });
    else steps.push({ kind: 'insert', r, place: random.chance(90) ? 0 : 1 });
  }
  return { replicas, steps };
}

/** Generates concurrent edits of a shared word, so that insertions are adjacent to tombstones. */
export function generateEditedWordHistory(
  seed: number,
  { replicas, hasDeletions }: HistoryOptions,
): History {
  const random = new SeededRandom(seed);
  const steps: HistoryStep[] = [];
  for (let place = 0; place < 4; place++) steps.push({ kind: 'insert', r: 0, place });
  for (let to = 1; to < replicas; to++) steps.push({ kind: 'send', from: 0, to });
  for (let i = random.nextInt(4, 8); i > 0; i--) {
    const r = random.nextInt(0, replicas - 1);
    if (random.chance(25))
      steps.push({ kind: 'send', from: r, to: random.nextOtherReplica(replicas, r) });
    else if (hasDeletions && random.chance(50))
      steps.push({ kind: 'erase', r, place: random.nextInt(0, 5) });
    else steps.push({ kind: 'insert', r, place: random.nextInt(1, 5) });
  }
  return { replicas, steps };
}

/**
 * Generates variants of the Fugue paper's Figure 7. Each replica inserts a character, receives the
 * first and some others, and inserts after the first. This gives right siblings with different
 * right origins.
 */
export function generateFigure7History(
  seed: number,
  { replicas, hasDeletions }: HistoryOptions,
): History {
  const random = new SeededRandom(seed);
  const steps: HistoryStep[] = [];
  const allReplicas = Array.from({ length: replicas }, (_, r) => r);
  for (const r of allReplicas) if (random.chance(90)) steps.push({ kind: 'insert', r, place: 0 });
  for (const to of allReplicas.toReversed()) {
    if (to > 0) steps.push({ kind: 'send', from: 0, to });
    const from = random.nextOtherReplica(replicas, to);
    if (from > 0 && random.chance(70)) steps.push({ kind: 'send', from, to });
  }
  for (const r of allReplicas) {
    if (hasDeletions && random.chance(20))
      steps.push({ kind: 'erase', r, place: random.nextInt(0, 2) });
    if (random.chance(80)) steps.push({ kind: 'insert', r, place: random.chance(80) ? 1 : 0 });
    if (random.chance(20)) steps.push({ kind: 'insert', r, place: random.nextInt(1, 2) });
  }
  return { replicas, steps };
}

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

/** Runs a history on two implementations, and describes the first difference; `null` if none. */
export function findFirstDifference(
  history: History,
  ours: Editors,
  theirs: Editors,
): string | null {
  const { replicas, steps } = history;
  let typed = 0;
  const differ = (r: number, when: string) => {
    const [a, b] = [ours.text(r), theirs.text(r)];
    return a === b ? null : `${when}, replica ${r} shows “${a}” against “${b}”`;
  };
  for (const [i, step] of steps.entries()) {
    if (step.kind === 'send') {
      for (const editors of [ours, theirs]) editors.send(step.from, step.to);
      const difference = differ(step.to, `after move ${i + 1}`);
      if (difference) return difference;
      continue;
    }
    const { length } = ours.text(step.r);
    if (step.kind === 'insert') {
      const at = step.place % (length + 1);
      for (const editors of [ours, theirs]) editors.insert(step.r, at, LETTERS[typed]!);
      typed += 1;
    } else if (length > 0) {
      for (const editors of [ours, theirs]) editors.erase(step.r, step.place % length);
    }
  }
  const last = replicas - 1;
  for (const editors of [ours, theirs]) {
    for (let r = 0; r < last; r++) editors.send(r, last);
  }
  const difference = differ(last, 'in the end');
  if (difference) return difference;
  for (let r = 0; r < last; r++) {
    ours.send(last, r);
    if (ours.text(r) !== ours.text(last)) return `replicas ${r} and ${last} do not agree`;
  }
  return null;
}
