import * as v from 'valibot';
import { type ActionOf, actionSchema, type Immutable, nonNegativeInteger } from '#core/action.ts';
import type { Network } from '../replica.ts';
import type { EventGraph } from './graph.ts';
import type { OtReplica, TransformStep } from './transform.ts';
import type { Walker } from './walker.ts';

const author = v.picklist([0, 1]);
const text = v.pipe(v.string(), v.maxLength(60));

/** Edit as `[author, index, number of graphemes deleted, inserted text]`. */
const editTupleSchema = v.strictTuple([author, nonNegativeInteger, nonNegativeInteger, text]);
export type EditTuple = Readonly<v.InferOutput<typeof editTupleSchema>>;

const name = v.pipe(v.string(), v.maxLength(20));
export const mergingConfigSchema = v.strictObject({
  /** Names of the local author, whose replica is merged into, and of the remote one. */
  authors: v.strictTuple([name, name]),
  /** Sequential edits before the fork. */
  shared: v.pipe(v.array(editTupleSchema), v.maxLength(100)),
  /** Edits after the fork, made without any sync. */
  apart: v.pipe(v.array(editTupleSchema), v.maxLength(20)),
});
export type MergingConfig = Immutable<v.InferOutput<typeof mergingConfigSchema>>;

export const mergingActions = v.variant('type', [
  /** Edits one author's replica; nothing is delivered until the merge. */
  actionSchema('write', {
    author,
    at: nonNegativeInteger,
    remove: nonNegativeInteger,
    insert: text,
  }),
  /** Takes the next step of merging the remote edits into the local replica. */
  actionSchema('merge'),
]);
export type MergingAction = ActionOf<typeof mergingActions>;

/** One text, maintained by operational transformation (OT), a CRDT and eg-walker at once. */
export interface MergingState {
  readonly config: MergingConfig;
  /** All edits. Every `edit` number in states and events is an index into this array. */
  readonly history: EventGraph;
  /** Number of edits before the fork; `baseText` is the text that they produced. */
  readonly forkIndex: number;
  readonly baseText: readonly string[];
  /** Whether both replicas contain the same edits. The next edit starts a fork. */
  readonly isSynced: boolean;
  readonly ot: OtReplica;
  readonly crdt: Network;
  readonly walker: Walker;
  /** Transformations that OT has done since the fork, per remote edit. */
  readonly transforms: readonly {
    readonly edit: number;
    readonly steps: readonly TransformStep[];
  }[];
}

export type MergingEvent =
  | { readonly kind: 'written'; readonly author: number; readonly edit: number }
  /** Remote edits reach the local replica, which has concurrent ones. */
  | { readonly kind: 'arrived'; readonly edit: number }
  /**
   * An edit is merged; `direct` if none is concurrent. `at` is its index as eg-walker transforms
   * it.
   */
  | {
      readonly kind: 'merged';
      readonly edit: number;
      readonly direct: boolean;
      readonly at: number;
    }
  | { readonly kind: 'dropped' };
