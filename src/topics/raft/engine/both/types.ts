import * as v from 'valibot';
import { type ActionOf, actionSchema, nonNegativeInteger } from '../../../../lab/action.ts';
import type { SpecAction, SpecState } from '../../../paxos/engine/spec/types.ts';
import type { RaftEvent, RaftState } from '../types.ts';

export interface BothConfig {
  readonly servers: number;
  /** Terms of Raft, and as many ballots of Paxos: term 1 is ballot 0 of the specification. */
  readonly terms: number;
  /** Whether a leader of Raft begins with an entry of its own term, as it has to. */
  readonly ownEntry: boolean;
}

/** The same servers and the same messages, under the rules of Raft and under those of Paxos. */
export interface BothState {
  readonly config: BothConfig;
  readonly raft: RaftState;
  readonly paxos: SpecState;
  /** Who has crashed and does nothing any more, one bit each. */
  readonly crashed: number;
}

export const bothActions = v.variant('type', [
  /** It asks for votes in the next term; in Paxos, for promises. */
  actionSchema('stand', { server: nonNegativeInteger }),
  /** It takes such a request. */
  actionSchema('answer', {
    server: nonNegativeInteger,
    term: nonNegativeInteger,
    from: nonNegativeInteger,
  }),
  /** It leads, and writes; in Paxos, it proposes, and votes for that. */
  actionSchema('lead', { server: nonNegativeInteger }),
  /** It takes what a leader has; in Paxos, it votes for what was proposed. */
  actionSchema('take', {
    server: nonNegativeInteger,
    term: nonNegativeInteger,
    from: nonNegativeInteger,
  }),
  actionSchema('crash', { server: nonNegativeInteger }),
]);
export type BothAction = ActionOf<typeof bothActions>;

/** What came of an action on either board; nothing where that board's rules are against it. */
export interface BothEvent {
  readonly kind: BothAction['type'];
  readonly action: BothAction;
  readonly raft: readonly RaftEvent[];
  readonly paxos: readonly SpecAction[];
}
