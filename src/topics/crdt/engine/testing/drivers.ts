import { getText } from '../algorithm.ts';
import type { EditAction } from '../session/editing.ts';
import { sessionEngine } from '../session/engine.ts';
import { coalesceEdits, createEditAction, type TextInput } from '../session/input.ts';
import { getReplica } from '../session/references.ts';
import type { AlgorithmId, SessionAction, SessionState } from '../session/types.ts';
import type { Editors, SeededRandom } from './histories.ts';

/** User action without a pause in it. Offsets refer to the author's visible text. */
export type TypingAction =
  | { readonly kind: 'keys'; readonly author: number; readonly inputs: readonly TextInput[] }
  | { readonly kind: 'undo' | 'redo'; readonly author: number }
  | { readonly kind: 'online'; readonly author: number; readonly online: boolean };

/** Texts of two authors in an implementation under test, driven by input events. */
export interface EditorDriver {
  perform(action: TypingAction): void;
  text(author: number): string;
}

/** Drives `sessionEngine` as the page does. */
export class SessionDriver implements EditorDriver {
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

  perform(action: TypingAction): void {
    if (action.kind !== 'keys') {
      if (sessionEngine.refusalReason(this.#state, toSessionAction(action)) === null)
        this.#step(toSessionAction(action));
      return;
    }
    let before = this.#state;
    let last: EditAction | null = null;
    for (const input of action.inputs) {
      const next = createEditAction(this.#state, 0, action.author, input);
      const longer: EditAction | null = last && coalesceEdits(this.#state, last, next);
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
    return getText(getReplica(this.#state, 0, author).doc);
  }
}

const toSessionAction = (action: Exclude<TypingAction, { kind: 'keys' }>): SessionAction =>
  action.kind === 'online'
    ? { type: 'online', author: action.author, online: action.online }
    : { type: action.kind, author: action.author };

/** Letters typed and deleted in one go. Each letter occurs once in a whole run. */
interface UndoEntry {
  readonly typed: readonly string[];
  readonly deleted: readonly string[];
}

/**
 * Drives a CRDT library. No library restores a deleted element, so with `undo` deletions are kept
 * outside it as removable marks, and the library only orders the characters.
 */
export class LibraryDriver implements EditorDriver {
  readonly #editors: Editors;
  readonly #undo: boolean;
  readonly #online = [true, true];
  /** Deletion marks that each author has received: a character with +1 or -1, by serial number. */
  readonly #marks = [new Map<number, readonly [string, number]>(), new Map()] as const;
  readonly #stacks: readonly Record<'undo' | 'redo', UndoEntry[]>[] = [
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
    for (const [letter, delta] of this.#marks[author]!.values()) {
      counts.set(letter, (counts.get(letter) ?? 0) + delta);
    }
    return counts;
  }

  text(author: number): string {
    const deletions = this.#deletions(author);
    return this.#all(author)
      .filter((letter) => !deletions.get(letter))
      .join('');
  }

  #mark(author: number, letter: string, delta: number): void {
    this.#count += 1;
    this.#marks[author]!.set(this.#count, [letter, delta]);
    this.#editors.tick?.(author);
  }

  perform(action: TypingAction): void {
    const { author } = action;
    if (action.kind === 'online') this.#online[author] = action.online;
    else if (action.kind === 'keys') this.#type(author, action.inputs);
    else this.#revert(author, action.kind);
    if (!this.#online.every(Boolean)) return;
    for (const [from, to] of [
      [author, 1 - author],
      [1 - author, author],
    ] as const) {
      this.#editors.send(from, to);
      for (const [id, mark] of this.#marks[from]!) this.#marks[to]!.set(id, mark);
    }
  }

  #type(author: number, inputs: readonly TextInput[]): void {
    const [typed, deleted]: [string[], string[]] = [[], []];
    for (const { from, to, text } of inputs) {
      const selected = [...this.text(author)].slice(from, to);
      deleted.push(...selected);
      for (const letter of selected) {
        if (this.#undo) this.#mark(author, letter, 1);
        else this.#editors.erase(author, from);
      }
      const before = this.text(author)[from - 1];
      let at = before ? this.#all(author).indexOf(before) + 1 : 0;
      // To the library, a letter with a mark is no tombstone.
      const deletions = this.#deletions(author);
      while (this.#editors.skipsTombstones && deletions.get(this.#all(author)[at]!)) at += 1;
      for (const letter of text) this.#editors.insert(author, at++, letter);
      typed.push(...text);
    }
    this.#stacks[author]!.undo.push({ typed, deleted });
    this.#stacks[author]!.redo.length = 0;
  }

  /** Reverts stack entries until the visible text changes; none if it never does. */
  #revert(author: number, direction: 'undo' | 'redo'): void {
    const { [direction]: from, [direction === 'undo' ? 'redo' : 'undo']: to } =
      this.#stacks[author]!;
    const before = this.text(author);
    const marks = new Map(this.#marks[author]);
    const popped: UndoEntry[] = [];
    while (this.text(author) === before) {
      const last = from.pop();
      if (!last) {
        from.push(...popped.toReversed());
        this.#marks[author]!.clear();
        for (const [id, mark] of marks) this.#marks[author]!.set(id, mark);
        return;
      }
      popped.push(last);
      for (const letter of last.typed) this.#mark(author, letter, direction === 'undo' ? 1 : -1);
      for (const letter of last.deleted) this.#mark(author, letter, direction === 'undo' ? -1 : 1);
    }
    to.push(...popped);
  }
}

const range = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, i) => String.fromCharCode(from + i));
/** Distinct characters, so that each identifies its element within a run. */
const LETTERS = [
  ...range(0x41, 0x5a),
  ...range(0x61, 0x7a),
  ...range(0xc0, 0xd6),
  ...range(0xd8, 0xf6),
  ...range(0x100, 0x17f),
];

export const countTypedCharacters = (action: TypingAction): number =>
  action.kind === 'keys' ? action.inputs.reduce((sum, { text }) => sum + text.length, 0) : 0;

/**
 * Generates a random action on the driver's current text. `typed` counts the characters used so
 * far.
 */
export function generateTypingAction(
  random: SeededRandom,
  driver: EditorDriver,
  typed: number,
  undo: boolean,
): TypingAction {
  const author = random.nextInt(0, 1);
  const { length } = driver.text(author);
  const letters = (count: number) => LETTERS.slice(typed, typed + count);
  const kind = random.nextInt(1, 100);
  if (kind <= 16) return { kind: 'online', author, online: random.chance(50) };
  if (undo && kind <= 40) return { kind: random.chance(60) ? 'undo' : 'redo', author };
  const from = random.chance(30) ? length : random.nextInt(0, length);
  const to = Math.min(length, from + random.nextInt(1, 5));
  if (kind <= 50 && length > 0) {
    // A word that is deleted, or Backspace pressed a few times.
    if (random.chance(50) && to > from)
      return { kind: 'keys', author, inputs: [{ from, to, text: '' }] };
    const times = Math.min(from, random.nextInt(1, 3));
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
      inputs: [{ from, to: from, text: letters(random.nextInt(2, 6)).join('') }],
    };
  }
  const over = kind <= 75 ? to : from;
  const inputs = letters(random.nextInt(1, 4)).map((text, i) =>
    i === 0 ? { from, to: over, text } : { from: from + i, to: from + i, text },
  );
  return { kind: 'keys', author, inputs };
}
