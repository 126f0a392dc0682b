import * as v from 'valibot';
import { type ActionOf, actionSchema, nonNegativeInteger } from '../../../../lab/action.ts';
import type { Doc, Id, Step } from '../algorithm.ts';
import type { Network } from '../replica.ts';

/** The algorithms by the names they have in links and scenarios. */
export type AlgorithmId = 'causal-tree' | 'rga' | 'yata' | 'yata-list' | 'fugue' | 'fugue-max';

/**
 * How finely is shown what is delivered: all of a direction at once, as people see it who write;
 * letter by letter; or with every comparison, or every step, of each letter.
 */
export type Detail = 'edits' | 'letters' | 'comparisons' | 'steps';

export interface SessionConfig {
  /** By place; an author keeps place and name, whatever the ids are. */
  readonly authors: readonly string[];
  /** Places in the order of their ids, the lowest first. */
  readonly order: readonly number[];
  /** Fed the same keystrokes, side by side. */
  readonly algorithms: readonly AlgorithmId[];
  readonly detail: Detail;
  /** How many of the algorithms the frames follow, and the captions speak of: the first ones. */
  readonly featured: number;
  /** Who is connected at the start; what they type reaches the others by itself. */
  readonly online?: readonly boolean[];
}

/** An operation by its author’s place and count, which no order of ids changes. */
export type Ref = readonly [author: number, counter: number];

/** So many operations of an author, from one on. */
export type Span = readonly [author: number, first: number, count: number];

/**
 * Where to type: behind an element or before it. An index would mean another place
 * in each algorithm once one of them has interleaved something.
 */
export interface Anchor {
  /** `null` is the start of the text for `after`, and its end for `before`. */
  readonly of: Ref | null;
  readonly side: 'after' | 'before';
}

/** Letters in one copy at most, tombstones among them: some ten pages. */
export const MOST_LETTERS = 20_000;

const author = v.pipe(nonNegativeInteger, v.maxValue(9));
const authors = v.pipe(v.array(author), v.maxLength(10));
const count = v.pipe(nonNegativeInteger, v.minValue(1));
const ref = v.strictTuple([author, count]);
const span = v.strictTuple([author, count, v.pipe(count, v.maxValue(MOST_LETTERS))]);

export const sessionActions = v.variant('type', [
  /** One keystroke, a paste, or a selection that is typed over. */
  actionSchema('edit', {
    author,
    at: v.strictObject({ of: v.nullable(ref), side: v.picklist(['after', 'before']) }),
    remove: v.pipe(v.array(span), v.maxLength(MOST_LETTERS)),
    // Counted in letters by the engine: an emoji is many code units.
    text: v.pipe(v.string(), v.maxLength(MOST_LETTERS * 12)),
  }),
  /** Takes the author’s last edit back, or does again what was taken back last. */
  actionSchema('undo', { author }),
  actionSchema('redo', { author }),
  actionSchema('online', { author, online: v.boolean() }),
  /** Everything that one has and another has not, one way; letter by letter. */
  actionSchema('send', { from: author, to: author }),
  /** Both ways, or all to the last one and back. */
  actionSchema('sync', { between: authors }),
  /**
   * One operation: the next one, or one that is named, early or a second time too. Where `edits` are
   * shown it is all that is missing, or all as far as the one that is named.
   */
  actionSchema('deliver', { from: author, to: author, which: v.exactOptional(ref) }),
  /** Other ids: everything that was done is done again with them. */
  actionSchema('order', { order: authors }),
  /** The next step of the merge that is going on. */
  actionSchema('next'),
]);
export type SessionAction = ActionOf<typeof sessionActions>;

/** A letter being merged into one algorithm’s document. */
export interface Part {
  readonly before: Doc;
  readonly steps: readonly Step[];
  /** Those of the steps that get a frame, by index. Never empty. */
  readonly beats: readonly number[];
}

export interface Merging {
  readonly from: number;
  readonly to: number;
  readonly id: Id;
  readonly value: string;
  /** One for each algorithm. */
  readonly parts: readonly Part[];
  /** Beats until the longest part is done. */
  readonly of: number;
  readonly at: number;
}

/** An edit as it was done: its letters go and come back, and are the same letters. */
export interface Edited {
  readonly author: number;
  readonly inserted: readonly Ref[];
  readonly removed: readonly Ref[];
}

export interface SessionState {
  readonly config: SessionConfig;
  readonly order: readonly number[];
  /** One for each algorithm. A replica’s number is its author’s rank among the ids. */
  readonly networks: readonly Network[];
  readonly online: readonly boolean[];
  /** Directions in which everything is still to be delivered. */
  readonly queue: readonly (readonly [from: number, to: number])[];
  /** The letter that this frame merges; `null` where it merges none. */
  readonly merging: Merging | null;
  /** Whose copy the frame is about. */
  readonly copy: number;
  /** Actions but `next` and the deliveries of a queue. */
  readonly moves: number;
  /** By author: edits that can still be taken back, the last one last. */
  readonly edits: readonly Edited[];
  /** Edits that were taken back, the last one last. An author who types anew lets go of them. */
  readonly undone: readonly Edited[];
  /** What has been done, in the fewest actions, for other ids. */
  readonly history: readonly SessionAction[];
}

export type SessionEvent =
  | {
      readonly kind: 'edit';
      readonly author: number;
      readonly text: string;
      readonly removed: string;
      readonly how: 'typed' | 'undone' | 'redone';
      /** Whether it is what an author did in one go, and not a letter of a story. */
      readonly whole: boolean;
    }
  | { readonly kind: 'online' | 'offline'; readonly author: number }
  | { readonly kind: 'send'; readonly from: number; readonly to: number }
  | { readonly kind: 'sync'; readonly between: readonly number[] }
  | {
      readonly kind: 'arrive' | 'early' | 'duplicate' | 'removed';
      readonly from: number;
      readonly to: number;
      readonly value: string;
    }
  /** A frame of a merge. `settled` once every algorithm has placed the letter. */
  | { readonly kind: 'merge'; readonly settled: boolean }
  /** The last operation of a direction has arrived. */
  | { readonly kind: 'delivered'; readonly from: number; readonly to: number }
  | { readonly kind: 'order'; readonly order: readonly number[] };
