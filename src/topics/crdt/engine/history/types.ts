import * as v from 'valibot';
import {
  type ActionOf,
  actionSchema,
  type Immutable,
  nonNegativeInteger,
} from '../../../../lab/action.ts';
import type { Network } from '../replica.ts';
import type { History } from './graph.ts';
import type { Copy, Rewrite } from './transform.ts';
import type { Walker } from './walker.ts';

const author = v.picklist([0, 1]);
const text = v.pipe(v.string(), v.maxLength(60));

/** What one of the two writes: at a place, so many letters go and a text comes. */
const written = v.strictTuple([author, nonNegativeInteger, nonNegativeInteger, text]);
export type Written = Readonly<v.InferOutput<typeof written>>;

const name = v.pipe(v.string(), v.maxLength(20));
export const mergingShape = v.strictObject({
  /** The first one’s copy is the one that is merged into. */
  authors: v.strictTuple([name, name]),
  /** What they wrote before, each with all that the other had written. */
  shared: v.pipe(v.array(written), v.maxLength(100)),
  /** What they write apart, before it is merged. */
  apart: v.pipe(v.array(written), v.maxLength(20)),
});
export type MergingConfig = Immutable<v.InferOutput<typeof mergingShape>>;

export const mergingActions = v.variant('type', [
  /** Both write without hearing from each other, until they merge. */
  actionSchema('write', {
    author,
    at: nonNegativeInteger,
    remove: nonNegativeInteger,
    insert: text,
  }),
  /** The next step of merging what the second has written into the first one’s copy. */
  actionSchema('merge'),
]);
export type MergingAction = ActionOf<typeof mergingActions>;

/** One text, held in three ways at once. */
export interface MergingState {
  readonly config: MergingConfig;
  /** Places are those of edits in `history`. */
  readonly history: History;
  /** How many edits both had when they parted, and the text that they made. */
  readonly shared: number;
  readonly piece: readonly string[];
  /** Both have everything: whoever writes next parts them again. */
  readonly together: boolean;
  readonly transformed: Copy;
  readonly crdt: Network;
  readonly walker: Walker;
  /** What operational transformation has rewritten since they parted, edit by edit. */
  readonly rewrites: readonly { readonly edit: number; readonly steps: readonly Rewrite[] }[];
}

export type MergingEvent =
  | { readonly kind: 'written'; readonly author: number; readonly edit: number }
  /** What the second has written reaches the first, who has written as well. */
  | { readonly kind: 'arrived'; readonly edit: number }
  /** `direct` where nobody else had written. `at` is where eg-walker puts it in the whole text. */
  | {
      readonly kind: 'merged';
      readonly edit: number;
      readonly direct: boolean;
      readonly at: number;
    }
  | { readonly kind: 'dropped' };
