import * as v from 'valibot';
import { type ActionOf, actionSchema, nonNegativeInteger } from '#core/action.ts';
import type { Doc, Id, InsertStep } from '../algorithm.ts';
import type { Network } from '../replica.ts';

/** The algorithms by the names they have in links and scenarios. */
export type AlgorithmId = 'causal-tree' | 'rga' | 'yata' | 'yata-list' | 'fugue' | 'fugue-max';

/**
 * Granularity of a delivery's frames: one for all operations, as in a real editor; or one per
 * character, per comparison, or per step of an insertion.
 */
export type Detail = 'edits' | 'letters' | 'comparisons' | 'steps';

export interface SessionConfig {
  /** Names by author index, which is independent of the replica IDs. */
  readonly authors: readonly string[];
  /** Author indexes by ascending replica ID. */
  readonly order: readonly number[];
  /** Algorithms that run side by side on the same edits. */
  readonly algorithms: readonly AlgorithmId[];
  readonly detail: Detail;
  /** Number of leading `algorithms` whose merge steps get frames and captions. */
  readonly featured: number;
  /**
   * Initial connection of each author; by default all are offline. Online edits are delivered
   * automatically.
   */
  readonly online?: readonly boolean[];
  /** Edits that are already made at the first frame, and that frame's caption. */
  readonly start?: { readonly edits: readonly SessionAction[]; readonly caption: string };
  /**
   * Whether a reconnection at the `edits` detail has a frame for each run that the first receiver
   * gets, and ends with a frame that compares the algorithms.
   */
  readonly playsMerge?: true;
  /** Whether three authors each have an editor, and pass operations on while they are online. */
  readonly isTrio?: true;
}

/** Reference to an operation by author index, which stays valid when replica IDs are reordered. */
export type OperationRef = readonly [author: number, counter: number];

/** Consecutive operations of one author. */
export type OperationSpan = readonly [author: number, first: number, count: number];

/**
 * Position after or before an element. An index would mean another position in each algorithm once
 * one of them has interleaved insertions.
 */
export interface Anchor {
  /** Reference element. `null` is the start of the text for `after`, and its end for `before`. */
  readonly of: OperationRef | null;
  readonly side: 'after' | 'before';
}

/** Maximum number of elements in a replica, tombstones included: some ten pages. */
export const MAX_ELEMENTS = 20_000;

/** Name of the author whom a reader can add to two others. */
export const THIRD_AUTHOR = 'Cleo';

const author = v.pipe(nonNegativeInteger, v.maxValue(9));
const authors = v.pipe(v.array(author), v.maxLength(10));
const count = v.pipe(nonNegativeInteger, v.minValue(1));
const ref = v.strictTuple([author, count]);
const span = v.strictTuple([author, count, v.pipe(count, v.maxValue(MAX_ELEMENTS))]);

const revertFields = {
  author,
  /** Number of elements after which this part of a long undo or redo stops. */
  limit: v.exactOptional(v.pipe(v.number(), v.integer(), v.minValue(1))),
  /** Whether this is a further part of the author's previous undo or redo. */
  continues: v.exactOptional(v.literal(true)),
};

export const sessionActions = v.variant('type', [
  /** One keystroke, a paste, or a selection that is typed over. */
  actionSchema('edit', {
    author,
    at: v.strictObject({ of: v.nullable(ref), side: v.picklist(['after', 'before']) }),
    remove: v.pipe(v.array(span), v.maxLength(MAX_ELEMENTS)),
    // The engine enforces the limit in graphemes; an emoji is many code units.
    text: v.pipe(v.string(), v.maxLength(MAX_ELEMENTS * 12)),
    /** Whether this is a further part of the author's previous edit, and is undone with it. */
    continues: v.exactOptional(v.literal(true)),
  }),
  /** Undo and redo affect only this author’s edits. */
  actionSchema('undo', revertFields),
  actionSchema('redo', revertFields),
  actionSchema('online', { author, online: v.boolean() }),
  /** Adds a third author with the highest replica ID, who is online if both others are. */
  actionSchema('join'),
  /** Queues the delivery of all operations that `from` has and `to` lacks. */
  actionSchema('send', { from: author, to: author }),
  /** Queues deliveries from all listed authors to the last one and back. */
  actionSchema('sync', { between: authors }),
  /**
   * Delivers the next operation, or `which`, even early or as a duplicate. At the `edits` detail it
   * delivers all missing operations, or those up to `which`.
   */
  actionSchema('deliver', {
    from: author,
    to: author,
    which: v.exactOptional(ref),
    /** Whether only `which` is delivered, in one frame, at any detail. */
    alone: v.exactOptional(v.literal(true)),
  }),
  /** Replays the session with another order of replica IDs. */
  actionSchema('order', { order: authors }),
  /** Changes to the `edits` detail, since a long text has too many comparisons to step through. */
  actionSchema('batch'),
  /** The next step of the merge that is going on. */
  actionSchema('next'),
  /** Ends a merge that was played run by run. It changes no replica. */
  actionSchema('compare'),
]);
export type SessionAction = ActionOf<typeof sessionActions>;

/** Integration of one insertion by one algorithm: the document before it, and its steps. */
export interface AlgorithmMerge {
  readonly before: Doc;
  readonly steps: readonly InsertStep[];
  /** Indexes of the steps that get a frame (a beat). Never empty. */
  readonly beats: readonly number[];
}

/** Insertion (`id`, `value`) being integrated frame by frame into author `to`'s replicas. */
export interface MergeProgress {
  readonly from: number;
  readonly to: number;
  readonly id: Id;
  readonly value: string;
  readonly algorithmMerges: readonly AlgorithmMerge[];
  /** Number of frames until the slowest featured algorithm is done; `beat` counts them from 0. */
  readonly beatCount: number;
  readonly beat: number;
}

/** Elements that one edit inserted and deleted. */
export interface UndoEntry {
  readonly author: number;
  readonly inserted: readonly OperationRef[];
  readonly removed: readonly OperationRef[];
}

export interface SessionState {
  readonly config: SessionConfig;
  /** Author indexes by ascending replica ID. */
  readonly order: readonly number[];
  /** One network per algorithm. A replica’s index is its author’s position in `order`. */
  readonly networks: readonly Network[];
  readonly online: readonly boolean[];
  /** Pairs of authors between which all missing operations are still to be delivered. */
  readonly queue: readonly (readonly [from: number, to: number])[];
  /** Insertion that this frame integrates, or `null`. */
  readonly merging: MergeProgress | null;
  /** Whether a merge is being played that has to end with a `compare` action. */
  readonly isComparisonPending: boolean;
  /** Index of the author whose replica the frame displays. */
  readonly focusedAuthor: number;
  /** Number of actions so far, excluding `next` and queued deliveries. */
  readonly scriptIndex: number;
  /** Undoable edits of all authors, oldest first. */
  readonly undoStack: readonly UndoEntry[];
  /** Undone edits of all authors, oldest first. A new edit clears its author's entries. */
  readonly redoStack: readonly UndoEntry[];
  /** Edits and deliveries so far, for replay with other replica IDs. */
  readonly history: readonly SessionAction[];
}

export type SessionEvent =
  | {
      readonly kind: 'edit';
      readonly author: number;
      readonly text: string;
      readonly removed: string;
      readonly how: 'typed' | 'undone' | 'redone';
      /** Whether the edit is complete in itself, as opposed to one keystroke of a script. */
      readonly whole: boolean;
    }
  | { readonly kind: 'online' | 'offline' | 'join'; readonly author: number }
  | { readonly kind: 'batch' }
  | { readonly kind: 'compared' }
  | { readonly kind: 'send'; readonly from: number; readonly to: number }
  | { readonly kind: 'sync'; readonly between: readonly number[] }
  | {
      readonly kind: 'arrive' | 'early' | 'duplicate' | 'removed' | 'restored';
      readonly from: number;
      readonly to: number;
      readonly value: string;
      /** Number of buffered operations that were applied after this one, if it was delivered alone. */
      readonly releasedCount?: number;
    }
  /** Frame of a merge. `settled` once every featured algorithm has placed the element. */
  | { readonly kind: 'merge'; readonly settled: boolean }
  /** The last operation of a direction has arrived, or at the `edits` detail `count` operations. */
  | {
      readonly kind: 'delivered';
      readonly from: number;
      readonly to: number;
      readonly count?: number;
    }
  | { readonly kind: 'order'; readonly order: readonly number[] };
