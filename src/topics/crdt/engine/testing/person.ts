import { textOf } from '../algorithm.ts';
import type { Edit } from '../session/editing.ts';
import { sessionEngine } from '../session/engine.ts';
import { editOf, type Input, joined } from '../session/input.ts';
import { copyOf } from '../session/places.ts';
import type { AlgorithmId, SessionAction, SessionState } from '../session/types.ts';
import type { Dice, Editors } from './histories.ts';

/** What somebody does at a keyboard without a pause; places are in the text that the author sees. */
export type Deed =
  | { readonly kind: 'keys'; readonly author: number; readonly inputs: readonly Input[] }
  | { readonly kind: 'undo' | 'redo'; readonly author: number }
  | { readonly kind: 'online'; readonly author: number; readonly online: boolean };

/** Two people’s texts, to be written in by the browser’s input events. */
export interface Desk {
  take(deed: Deed): void;
  text(author: number): string;
}

/** Our own session, fed as the page feeds it. */
export class SessionDesk implements Desk {
  #state: SessionState;

  constructor(algorithm: AlgorithmId, online = [true, true]) {
    const authors = ['Ada', 'Ben'];
    const config = {
      authors,
      order: [0, 1],
      algorithms: [algorithm],
      featured: 1,
      online,
    } as const;
    this.#state = sessionEngine.init({ ...config, detail: 'edits' }, 1);
  }

  take(deed: Deed): void {
    if (deed.kind !== 'keys') {
      if (sessionEngine.refusalReason(this.#state, actionOf(deed)) === null)
        this.#step(actionOf(deed));
      return;
    }
    let before = this.#state;
    let last: Edit | null = null;
    for (const input of deed.inputs) {
      const next = editOf(this.#state, 0, deed.author, input);
      const longer: Edit | null = last && joined(this.#state, last, next);
      if (last && !longer) throw new Error(`A burst was broken at “${input.text}”.`);
      if (longer) this.#state = before;
      else before = this.#state;
      last = longer ?? next;
      this.#step(last);
    }
  }

  #step(action: SessionAction): void {
    this.#state = sessionEngine.step(this.#state, action).state;
    for (let next = this.#state.queue[0]; next; next = this.#state.queue[0]) {
      const deliver = { type: 'deliver', from: next[0], to: next[1] } as const;
      const arrives = sessionEngine.refusalReason(this.#state, deliver) === null;
      this.#state = arrives
        ? sessionEngine.step(this.#state, deliver).state
        : { ...this.#state, queue: this.#state.queue.slice(1) };
    }
  }

  text(author: number): string {
    return textOf(copyOf(this.#state, 0, author).doc);
  }
}

const actionOf = (deed: Exclude<Deed, { kind: 'keys' }>): SessionAction =>
  deed.kind === 'online'
    ? { type: 'online', author: deed.author, online: deed.online }
    : { type: deed.kind, author: deed.author };

/** Letters typed and deleted in one go. Each letter occurs once in a whole run. */
interface Done {
  readonly typed: readonly string[];
  readonly deleted: readonly string[];
}

/**
 * The same in a library, which says where each letter stands. No library brings a deleted letter
 * back, so with `undo` a deletion is a mark beside the letter, which can be taken away.
 */
export class LibraryDesk implements Desk {
  readonly #editors: Editors;
  readonly #undo: boolean;
  readonly #online = [true, true];
  /** By author: marks seen, each a letter with +1 or -1, by a number of its own. */
  readonly #marks = [new Map<number, readonly [string, number]>(), new Map()] as const;
  readonly #done: readonly Record<'undo' | 'redo', Done[]>[] = [
    { undo: [], redo: [] },
    { undo: [], redo: [] },
  ];
  #count = 0;

  constructor(editors: Editors, undo: boolean) {
    this.#editors = editors;
    this.#undo = undo;
  }

  #all = (author: number) => [...this.#editors.text(author)];

  #deletions(author: number): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    for (const [letter, more] of this.#marks[author]!.values()) {
      counts.set(letter, (counts.get(letter) ?? 0) + more);
    }
    return counts;
  }

  text(author: number): string {
    const deletions = this.#deletions(author);
    return this.#all(author)
      .filter((letter) => !deletions.get(letter))
      .join('');
  }

  #mark(author: number, letter: string, more: number): void {
    this.#count += 1;
    this.#marks[author]!.set(this.#count, [letter, more]);
    this.#editors.tick?.(author);
  }

  take(deed: Deed): void {
    const { author } = deed;
    if (deed.kind === 'online') this.#online[author] = deed.online;
    else if (deed.kind === 'keys') this.#type(author, deed.inputs);
    else this.#revert(author, deed.kind);
    if (!this.#online.every(Boolean)) return;
    for (const [from, to] of [
      [author, 1 - author],
      [1 - author, author],
    ] as const) {
      this.#editors.send(from, to);
      for (const [id, mark] of this.#marks[from]!) this.#marks[to]!.set(id, mark);
    }
  }

  #type(author: number, inputs: readonly Input[]): void {
    const [typed, deleted]: [string[], string[]] = [[], []];
    for (const { from, to, text } of inputs) {
      const gone = [...this.text(author)].slice(from, to);
      deleted.push(...gone);
      for (const letter of gone) {
        if (this.#undo) this.#mark(author, letter, 1);
        else this.#editors.erase(author, from);
      }
      const before = this.text(author)[from - 1];
      let at = before ? this.#all(author).indexOf(before) + 1 : 0;
      // To the library, a letter with a mark is no tombstone.
      const deletions = this.#deletions(author);
      while (this.#editors.past && deletions.get(this.#all(author)[at]!)) at += 1;
      for (const letter of text) this.#editors.insert(author, at++, letter);
      typed.push(...text);
    }
    this.#done[author]!.undo.push({ typed, deleted });
    this.#done[author]!.redo.length = 0;
  }

  /** One burst, and before it those that nobody sees any more. */
  #revert(author: number, how: 'undo' | 'redo'): void {
    const { [how]: from, [how === 'undo' ? 'redo' : 'undo']: to } = this.#done[author]!;
    const before = this.text(author);
    const marks = new Map(this.#marks[author]);
    const tried: Done[] = [];
    while (this.text(author) === before) {
      const last = from.pop();
      if (!last) {
        from.push(...tried.toReversed());
        this.#marks[author]!.clear();
        for (const [id, mark] of marks) this.#marks[author]!.set(id, mark);
        return;
      }
      tried.push(last);
      for (const letter of last.typed) this.#mark(author, letter, how === 'undo' ? 1 : -1);
      for (const letter of last.deleted) this.#mark(author, letter, how === 'undo' ? -1 : 1);
    }
    to.push(...tried);
  }
}

const range = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, i) => String.fromCharCode(from + i));
/** Each letter of a run is another one, so that all can be told apart. */
const LETTERS = [
  ...range(0x41, 0x5a),
  ...range(0x61, 0x7a),
  ...range(0xc0, 0xd6),
  ...range(0xd8, 0xf6),
  ...range(0x100, 0x17f),
];

/** How many letters a deed has typed. */
export const lettersOf = (deed: Deed): number =>
  deed.kind === 'keys' ? deed.inputs.reduce((sum, { text }) => sum + text.length, 0) : 0;

/** A random person’s next deed, at a text that is seen. */
export function nextDeed(dice: Dice, desk: Desk, typed: number, undo: boolean): Deed {
  const author = dice.roll(0, 1);
  const { length } = desk.text(author);
  const letters = (count: number) => LETTERS.slice(typed, typed + count);
  const kind = dice.roll(1, 100);
  if (kind <= 16) return { kind: 'online', author, online: dice.chance(50) };
  if (undo && kind <= 40) return { kind: dice.chance(60) ? 'undo' : 'redo', author };
  const from = dice.chance(30) ? length : dice.roll(0, length);
  const to = Math.min(length, from + dice.roll(1, 5));
  if (kind <= 50 && length > 0) {
    // A word that is deleted, or Backspace pressed a few times.
    if (dice.chance(50) && to > from)
      return { kind: 'keys', author, inputs: [{ from, to, text: '' }] };
    const times = Math.min(from, dice.roll(1, 3));
    const inputs = Array.from({ length: times }, (_, i) => ({
      from: from - i - 1,
      to: from - i,
      text: '',
    }));
    if (times > 0) return { kind: 'keys', author, inputs };
  }
  if (kind <= 60) {
    return {
      kind: 'keys',
      author,
      inputs: [{ from, to: from, text: letters(dice.roll(2, 6)).join('') }],
    };
  }
  const over = kind <= 75 ? to : from;
  const inputs = letters(dice.roll(1, 4)).map((text, i) =>
    i === 0 ? { from, to: over, text } : { from: from + i, to: from + i, text },
  );
  return { kind: 'keys', author, inputs };
}
