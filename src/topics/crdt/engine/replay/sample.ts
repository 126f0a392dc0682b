import { drawInt, type RandomState, seedRandom } from '#core/random.ts';
import { runToEnd, type SlicedTask } from '#core/slices.ts';
import type { Id } from '../algorithm.ts';
import { FastText } from '../fast/document.ts';
import { fugue } from '../fast/fugue.ts';
import type { RunOperation } from '../fast/operations.ts';
import { HUT_BOOK, type Passage } from './hut-book.ts';
import type { TraceFile, TraceTransaction } from './trace.ts';

const SEED = 2023;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
const BACKSPACE = '\b';

/** Stateful, deterministic random generator. */
class SeededRandom {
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
}

/** Index of a transaction, and of the peer's last transaction among its ancestors; -1 for none. */
interface TransactionRef {
  readonly index: number;
  readonly peerIndex: number;
}

const NONE: TransactionRef = { index: -1, peerIndex: -1 };

/** Author of the sample, with a replica, a cursor and a queue of keystrokes. */
class SimulatedAuthor {
  readonly agent: number;
  readonly text: FastText;
  readonly #outbox: RunOperation[] = [];
  readonly #passages: Passage[] = [];
  #cursor: Id | null = null;
  #keys: string[] = [];
  /** Last local transaction. */
  #last = NONE;
  /** Last transaction received from the peer. */
  #lastReceived = NONE;

  constructor(agent: number) {
    this.agent = agent;
    this.text = new FastText(fugue, agent, (operation) => this.#outbox.push(operation));
  }

  /** Applies the next keystroke, and returns it as the transaction with this index. */
  write(index: number, random: SeededRandom): TraceTransaction {
    const parents = this.#parents();
    const patches = [this.#press(random)];
    this.#last = { index, peerIndex: this.#lastReceived.index };
    return { agent: this.agent, parents, patches };
  }

  /** Applies all of the peer's operations since the last call. */
  receiveFrom(other: SimulatedAuthor): void {
    for (const operation of other.#outbox.splice(0)) this.text.apply(operation);
    this.#lastReceived = other.#last;
  }

  /** The last transactions of both, unless one of them follows the other. */
  #parents(): readonly number[] {
    const [ours, theirs] = [this.#last, this.#lastReceived];
    if (theirs.index <= ours.peerIndex) return ours === NONE ? [] : [ours.index];
    return ours.index <= theirs.peerIndex ? [theirs.index] : [ours.index, theirs.index];
  }

  get isIdle(): boolean {
    return this.#passages.length + this.#keys.length === 0;
  }

  enqueue(passages: readonly Passage[]): void {
    this.#passages.push(...passages);
  }

  #press(random: SeededRandom): TraceTransaction['patches'][number] {
    if (this.#keys.length === 0) this.#startPassage(this.#passages.shift()!, random);
    const at = this.text.resolveAnchor(this.#cursor);
    let key = this.#keys.shift()!;
    // The other may have deleted all that there was to delete.
    if (key === BACKSPACE && at === 0) key = ' ';
    if (key === BACKSPACE) this.text.delete(at - 1, 1);
    else this.text.insert(at, key);
    const now = key === BACKSPACE ? at - 1 : at + 1;
    this.#cursor = this.text.getAnchor(now);
    return key === BACKSPACE ? [now, 1, ''] : [at, 0, key];
  }

  /** Moves the cursor to a passage's position, and queues its keystrokes. */
  #startPassage({ text, after, replaces, atEnd }: Passage, random: SeededRandom): void {
    const target = after ?? replaces;
    if (target || atEnd) {
      const targetIndex = target ? this.text.text().indexOf(target) : -1;
      const end = targetIndex < 0 ? this.text.length : targetIndex + target!.length;
      this.#cursor = this.text.getAnchor(end);
      if (replaces && targetIndex >= 0) this.#keys.push(...replaces.replaceAll(/./g, BACKSPACE));
    }
    this.#keys.push(...text.split(/(?<=\s)/).flatMap((word) => typeWithTypos(word, random)));
  }
}

/** Returns the keystrokes of a word, sometimes with a typo that is corrected a few keys later. */
function typeWithTypos(word: string, random: SeededRandom): readonly string[] {
  if (word.length < 3 || !random.chance(18)) return [...word];
  const wrong = random.nextInt(0, word.length - 2);
  const noticedAt = Math.min(word.length, wrong + random.nextInt(1, 3));
  const typo = LETTERS[random.nextInt(0, LETTERS.length - 1)]!;
  return [
    ...word.slice(0, wrong),
    typo,
    ...word.slice(wrong + 1, noticedAt),
    ...new Array<string>(noticedAt - wrong).fill(BACKSPACE),
    ...word.slice(wrong),
  ];
}

/**
 * Generates a deterministic trace of a few thousand keystrokes by two authors, for pages and
 * benchmarks without a recorded session. It has typos, later corrections, syncs every few
 * keystrokes, and offline periods. Unlike in published traces, both then type at the same position,
 * so the result depends on the algorithm: `endContent` is Fugue's.
 */
export const createSampleTrace = (): TraceFile => runToEnd(createSampleTraceSliced());

/** Sliced variant of `createSampleTrace`; yields the number of keystrokes so far. */
export function* createSampleTraceSliced(): SlicedTask<number, TraceFile> {
  const random = new SeededRandom(SEED);
  const [ana, ben] = [new SimulatedAuthor(0), new SimulatedAuthor(1)];
  const txns: TraceTransaction[] = [];
  for (const chapter of HUT_BOOK) {
    ana.enqueue(chapter.ana);
    ben.enqueue(chapter.ben);
    while (!ana.isIdle || !ben.isIdle) {
      for (const writer of [ana, ben]) {
        for (let i = random.nextInt(0, 4); i > 0 && !writer.isIdle; i--) {
          txns.push(writer.write(txns.length, random));
        }
      }
      if (!chapter.offline) {
        ana.receiveFrom(ben);
        ben.receiveFrom(ana);
      }
      yield txns.length;
    }
    ana.receiveFrom(ben);
    ben.receiveFrom(ana);
  }
  return { endContent: ana.text.text(), numAgents: 2, txns };
}
