import { drawInt, type RandomState, seedRandom } from '../../../../lab/random.ts';
import { runToEnd, type SlicedTask } from '../../../../lab/slices.ts';
import type { Id } from '../algorithm.ts';
import { FastText } from '../fast/document.ts';
import { fugue } from '../fast/fugue.ts';
import type { RunOperation } from '../fast/operations.ts';
import { HUT_BOOK, type Passage } from './hut-book.ts';
import type { TraceFile, TraceTransaction } from './trace.ts';

const SEED = 2023;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
const BACKSPACE = '\b';

/** Asked one after the other; the same answers every time. */
class Chance {
  #state: RandomState;

  constructor(seed: number) {
    this.#state = seedRandom(seed);
  }

  /** From `low` to `high`, both included. */
  roll(low: number, high: number): number {
    const [value, next] = drawInt(this.#state, low, high);
    this.#state = next;
    return value;
  }

  /** True so many times in a hundred. */
  is(percent: number): boolean {
    return this.roll(1, 100) <= percent;
  }
}

/** A transaction, and the last one by the other that its author knew of. */
interface Made {
  readonly t: number;
  readonly knew: number;
}

const NONE: Made = { t: -1, knew: -1 };

/** Somebody who writes: a text, a cursor in it, and keys that the fingers are about to press. */
class Writer {
  readonly agent: number;
  readonly text: FastText;
  readonly #sent: RunOperation[] = [];
  readonly #passages: Passage[] = [];
  #cursor: Id | null = null;
  #keys: string[] = [];
  /** The last transaction made here, and the last of the other that was here by then. */
  #last = NONE;
  /** The last of the other that is here, and the last of ours that was there by then. */
  #heard = NONE;

  constructor(agent: number) {
    this.agent = agent;
    this.text = new FastText(fugue, agent, (operation) => this.#sent.push(operation));
  }

  /** A keystroke, as the transaction of this number. */
  write(t: number, chance: Chance): TraceTransaction {
    const parents = this.#parents();
    const patches = [this.#press(chance)];
    this.#last = { t, knew: this.#heard.t };
    return { agent: this.agent, parents, patches };
  }

  /** Gets all that the other has written since the last time. */
  hear(other: Writer): void {
    for (const operation of other.#sent.splice(0)) this.text.apply(operation);
    this.#heard = other.#last;
  }

  /** The last transactions of both, unless one of them follows the other. */
  #parents(): readonly number[] {
    const [ours, theirs] = [this.#last, this.#heard];
    if (theirs.t <= ours.knew) return ours === NONE ? [] : [ours.t];
    return ours.t <= theirs.knew ? [theirs.t] : [ours.t, theirs.t];
  }

  get idle(): boolean {
    return this.#passages.length + this.#keys.length === 0;
  }

  plan(passages: readonly Passage[]): void {
    this.#passages.push(...passages);
  }

  #press(chance: Chance): TraceTransaction['patches'][number] {
    if (this.#keys.length === 0) this.#begin(this.#passages.shift()!, chance);
    const at = this.text.indexBehind(this.#cursor);
    let key = this.#keys.shift()!;
    // The other may have deleted all that there was to delete.
    if (key === BACKSPACE && at === 0) key = ' ';
    if (key === BACKSPACE) this.text.delete(at - 1, 1);
    else this.text.insert(at, key);
    const now = key === BACKSPACE ? at - 1 : at + 1;
    this.#cursor = this.text.anchorAt(now);
    return key === BACKSPACE ? [now, 1, ''] : [at, 0, key];
  }

  /** Goes where a passage is to stand, and knows what to press for it. */
  #begin({ text, behind, instead, last }: Passage, chance: Chance): void {
    const words = behind ?? instead;
    if (words || last) {
      const found = words ? this.text.text().indexOf(words) : -1;
      const end = found < 0 ? this.text.length : found + words!.length;
      this.#cursor = this.text.anchorAt(end);
      if (instead && found >= 0) this.#keys.push(...instead.replaceAll(/./g, BACKSPACE));
    }
    this.#keys.push(...text.split(/(?<=\s)/).flatMap((word) => typing(word, chance)));
  }
}

/** A word as it is typed: now and then a wrong letter, seen a little later. */
function typing(word: string, chance: Chance): readonly string[] {
  if (word.length < 3 || !chance.is(18)) return [...word];
  const wrong = chance.roll(0, word.length - 2);
  const seen = Math.min(word.length, wrong + chance.roll(1, 3));
  const slip = LETTERS[chance.roll(0, LETTERS.length - 1)]!;
  return [
    ...word.slice(0, wrong),
    slip,
    ...word.slice(wrong + 1, seen),
    ...new Array<string>(seen - wrong).fill(BACKSPACE),
    ...word.slice(wrong),
  ];
}

/**
 * Two friends write a hut’s book, a few thousand keystrokes long, for pages and benchmarks that
 * have no recorded session. They mistype and correct, come back to mend a sentence, and hear of each
 * other within a few keystrokes; or of nothing while they are offline. Unlike in published traces,
 * both then type at the same place, so the ending depends on the algorithm: `endContent` is
 * Fugue's. It is the same every time.
 */
export const sample = (): TraceFile => runToEnd(writeSample());

/** The same in pieces: reports how many keystrokes there are. */
export function* writeSample(): SlicedTask<number, TraceFile> {
  const chance = new Chance(SEED);
  const [ana, ben] = [new Writer(0), new Writer(1)];
  const txns: TraceTransaction[] = [];
  for (const chapter of HUT_BOOK) {
    ana.plan(chapter.ana);
    ben.plan(chapter.ben);
    while (!ana.idle || !ben.idle) {
      for (const writer of [ana, ben]) {
        for (let i = chance.roll(0, 4); i > 0 && !writer.idle; i--) {
          txns.push(writer.write(txns.length, chance));
        }
      }
      if (!chapter.offline) {
        ana.hear(ben);
        ben.hear(ana);
      }
      yield txns.length;
    }
    ana.hear(ben);
    ben.hear(ana);
  }
  return { endContent: ana.text.text(), numAgents: 2, txns };
}
