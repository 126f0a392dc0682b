import type { BrokenRule } from '../types.ts';

/**
 * Term and index of a log entry. The types in this file follow etcd-io/raft (Apache License 2.0) as
 * far as its scripts exercise it: PreVote, CheckQuorum, probing with hints, learners, joint
 * configurations, snapshots. Nodes are plain data, and `runDirective` mutates a copy.
 */
export interface EntryId {
  readonly term: number;
  readonly index: number;
}

/**
 * Adds a voter (`v`) or learner (`l`), removes a member (`r`), or updates one (`u`, a no-op here).
 */
export interface ConfChangeSingle {
  readonly kind: 'v' | 'l' | 'r' | 'u';
  readonly id: number;
}

export interface ConfChange {
  readonly changes: readonly ConfChangeSingle[];
  /**
   * Use of a joint configuration: `auto` only if needed; `implicit` always, left automatically;
   * `explicit` always, left on request.
   */
  readonly transition: 'auto' | 'implicit' | 'explicit';
}

export interface Entry extends EntryId {
  readonly type: 'EntryNormal' | 'EntryConfChange' | 'EntryConfChangeV2';
  readonly data: string;
  readonly change: ConfChange | null;
}

/** Member IDs by role. `outgoing` holds the old voters of a joint configuration. */
export interface ConfState {
  readonly voters: readonly number[];
  readonly outgoing: readonly number[];
  readonly learners: readonly number[];
  /** Outgoing voters that will be learners. */
  readonly learnersNext: readonly number[];
  readonly autoLeave: boolean;
}

export interface Snapshot extends EntryId {
  readonly members: ConfState;
}

export type MessageType =
  | 'MsgHup'
  | 'MsgBeat'
  | 'MsgCheckQuorum'
  | 'MsgForgetLeader'
  | 'MsgUnreachable'
  | 'MsgTransferLeader'
  | 'MsgTimeoutNow'
  | 'MsgProp'
  | 'MsgApp'
  | 'MsgAppResp'
  | 'MsgVote'
  | 'MsgVoteResp'
  | 'MsgPreVote'
  | 'MsgPreVoteResp'
  | 'MsgHeartbeat'
  | 'MsgHeartbeatResp'
  | 'MsgSnap';

export interface Message {
  readonly type: MessageType;
  readonly from: number;
  readonly to: number;
  /**
   * Term of the sender. 0 in local messages such as MsgHup and in proposals, which skip the term
   * check.
   */
  readonly term: number;
  /** Term of the entry at `index`; in a rejection, at `rejectHint`. */
  readonly logTerm: number;
  /**
   * Previous index in MsgApp, last index in vote requests, acknowledged or rejected index in
   * MsgAppResp.
   */
  readonly index: number;
  readonly commit: number;
  readonly entries: readonly Entry[];
  readonly reject: boolean;
  readonly rejectHint: number;
  readonly snapshot: Snapshot | null;
  /** Whether a vote request is part of a leadership transfer. */
  readonly transfer: boolean;
}

/**
 * A leader’s replication state for one member. `match` and `next` are `matchIndex` and `nextIndex`
 * of the paper.
 */
export interface Progress {
  state: 'StateProbe' | 'StateReplicate' | 'StateSnapshot';
  match: number;
  next: number;
  sentCommit: number;
  learner: boolean;
  paused: boolean;
  pendingSnapshot: number;
  /** Whether the member has responded since the last quorum check. */
  active: boolean;
  /** The last index of each message that is not answered yet. */
  inflight: number[];
}

export interface Options {
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  readonly leaseReads: boolean;
  readonly stepDownOnRemoval: boolean;
  readonly disableConfChangeValidation: boolean;
  /** Whether committed entries are applied one at a time. */
  readonly oneEntryPerReady: boolean;
  readonly maxInflight: number;
  /** Disabled rule, to test whether a script detects it. */
  readonly broken: BrokenRule | null;
}

export type Role = 'StateFollower' | 'StatePreCandidate' | 'StateCandidate' | 'StateLeader';

/** Log entries after `base`, the last compacted entry. */
export interface Log {
  base: EntryId;
  entries: Entry[];
}

/**
 * Soft and hard state as of the last Ready. The next Ready reports a state only if it differs from
 * this.
 */
export interface SoftHardState {
  readonly lead: number;
  readonly role: Role;
  readonly term: number;
  readonly vote: number;
  readonly commit: number;
}

/** Mutable state of one server. `vote`, `lead` and `leadTransferee` are node IDs, 0 for none. */
export interface Node {
  readonly id: number;
  readonly options: Options;
  term: number;
  vote: number;
  lead: number;
  role: Role;
  log: Log;
  commit: number;
  applied: number;
  /** Last index handed to storage. */
  stableIndex: number;
  /** Persisted log. */
  storage: Log;
  members: ConfState;
  progress: Record<number, Progress>;
  votes: Record<number, boolean>;
  /** Ticks since the last contact with a leader, and since the last heartbeat. */
  electionElapsed: number;
  heartbeatElapsed: number;
  electionTimeout: number;
  leadTransferee: number;
  /** No member change may be proposed before this index is applied. */
  pendingConfIndex: number;
  /** Received snapshot that is not persisted yet. */
  snapshot: Snapshot | null;
  /** State of the application, sent to followers that need a snapshot. */
  appliedSnapshot: Snapshot;
  msgs: Message[];
  /** Responses, also to the node itself, that wait until the state is persisted. */
  msgsAfterAppend: Message[];
  previousState: SoftHardState;
}
