import * as v from 'valibot';
import { type ActionOf, actionSchema, nonNegativeInteger } from '#core/action.ts';
import type { Id } from '../algorithm.ts';
import type { Replica } from '../replica.ts';

/** Strategies for handling a deleted element and its children. */
const DELETE_RULES = [
  'tombstone',
  'drop-children',
  'reattach-to-root',
  'reattach-to-parent',
] as const;
export type DeleteRule = (typeof DELETE_RULES)[number];

export interface Bounds {
  /** Maximum number of insertions, the initial text included. */
  readonly letters: number;
  /** Maximum number of deletions. */
  readonly deletions: number;
}

export interface DeletingConfig {
  /** Names of two or three authors, lowest ID first. */
  readonly authors: readonly string[];
  /** Initial text of all replicas, typed by the first author. */
  readonly text: string;
  readonly rule: DeleteRule;
  readonly bounds: Bounds;
}

const author = v.pipe(nonNegativeInteger, v.maxValue(9));
const id = v.strictObject({ replica: author, counter: v.pipe(nonNegativeInteger, v.minValue(1)) });

export const deletingActions = v.variant('type', [
  /** Inserts one grapheme after a visible element, or at the start. */
  actionSchema('insert', {
    author,
    after: v.nullable(id),
    // The engine checks for one grapheme; an emoji is many code units.
    value: v.pipe(v.string(), v.maxLength(20)),
  }),
  actionSchema('delete', { author, target: id }),
  /** Delivers an operation whose dependencies replica `to` has applied. */
  actionSchema('deliver', { to: author, operation: id }),
  /** Replays all actions under another rule. */
  actionSchema('rule', { rule: v.picklist(DELETE_RULES) }),
]);
export type DeletingAction = ActionOf<typeof deletingActions>;

/** Action that changes one replica: an insertion, a deletion or a delivery. */
export type ReplicaAction = Exclude<DeletingAction, { type: 'rule' }>;

/** Reordering caused by a deletion: the elements `letters` moved past another one. */
export interface Jump {
  /** Index of the affected replica. */
  readonly author: number;
  readonly letters: readonly Id[];
  /** Element that the moved ones passed. */
  readonly over: Id;
  /** Whether the moved elements now precede `over`. */
  readonly before: boolean;
  /** Element whose deletion caused the jump. */
  readonly deleted: Id;
}

export interface DeletingState {
  readonly config: DeletingConfig;
  readonly rule: DeleteRule;
  readonly replicas: readonly Replica[];
  /** Actions since the start, in order. */
  readonly actionLog: readonly ReplicaAction[];
  readonly jumps: readonly Jump[];
}

export type DeletingEvent =
  | { readonly kind: 'typed'; readonly author: number; readonly letter: Id }
  | { readonly kind: 'deleted'; readonly author: number; readonly target: Id }
  /** `operation` has been applied to the copy of `to`. */
  | { readonly kind: 'delivered'; readonly to: number; readonly operation: Id }
  /** The rule has changed. `left` counts the actions that became illegal and were dropped. */
  | { readonly kind: 'rule'; readonly rule: DeleteRule; readonly left: number }
  /** Elements vanished from one replica in this step without having been deleted. */
  | { readonly kind: 'lost'; readonly author: number; readonly letters: readonly Id[] }
  | { readonly kind: 'jumped'; readonly jump: Jump }
  /** Divergence: two replicas have applied the same operations and show different texts. */
  | { readonly kind: 'apart'; readonly authors: readonly [number, number] };
