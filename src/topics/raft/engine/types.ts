import type { RaftAction } from './rules.ts';

/** Value of `Server.vote` before the server has voted in its term. */
export const NONE = -1;

export const BROKEN_RULES = [
  /** A leader commits an entry of an earlier term because a majority holds it. */
  'commit-by-counting',
  /** Voters skip the up-to-date check of the candidate’s log. */
  'vote-for-any-log',
  /** The longer log wins a vote, whatever the term of its last entry. */
  'longest-log-wins',
  /** A restart forgets whom the server voted for. */
  'forget-vote',
  /** A server answers before its disk has the last entry, and a restart loses that. */
  'answer-before-disk',
  /** A follower truncates its log after every append, even without a conflict. */
  'cut-every-time',
  /** A follower does not compare the entry before the first that a message brings. */
  'skip-previous-entry',
  /** A follower accepts the leader’s commit index beyond the matched prefix. */
  'believe-commit-index',
  /** A server takes messages of older terms. */
  'accept-older-terms',
  /** A leader counts acknowledgements from an earlier term that it led. */
  'count-earlier-acks',
  /** A leader changes members before it has committed an entry of its own term. */
  'change-before-own-entry',
  /** Any set of members may follow any other at once. */
  'any-change-at-once',
  /** Members change again before the last change is committed. */
  'change-before-last',
  /** The joint configuration is left before its entry is committed. */
  'leave-joint-early',
  /** A new leader puts its own term on the entries that it has, as Paxos does. */
  'stamp-anew',
  /** A leader serves reads without confirming its leadership with a quorum. */
  'read-alone',
  /** A leader answers reads before it has committed an entry of its own term. */
  'read-before-own-entry',
] as const;

/** Injected bug: one rule of Raft that is disabled. */
export type BrokenRule = (typeof BROKEN_RULES)[number];

export interface RaftConfig {
  readonly servers: number;
  /** Highest term. */
  readonly terms: number;
  /** Maximum log length. */
  readonly places: number;
  /** Maximum number of client requests in a run. */
  readonly requests: number;
  /** Whether candidates and leaders may restart. */
  readonly restarts: boolean;
  /** Membership changes: single-server, joint consensus, or `null` for none. */
  readonly members: 'single' | 'joint' | null;
  readonly broken: BrokenRule | null;
  /** Whether a reader has named writes. The others are then numbered, so that no letter clashes. */
  readonly hasNames?: true;
}

export interface Entry {
  readonly term: number;
  /** Leader that created the entry. */
  readonly writer: number;
  /** Original term, if a later leader has restamped the entry (`stamp-anew`). */
  readonly written?: number;
  /** Name of the write, in a run that `hasNames`. */
  readonly name?: string;
  /** New membership, in a configuration entry. */
  readonly members?: MemberSet;
}

export interface MemberSet {
  /** Bit set of servers. */
  readonly voters: number;
  /** Whether the previous voters also need a majority, until the next configuration entry. */
  readonly joint: boolean;
}

export type Role = 'follower' | 'candidate' | 'leader';

export interface Server {
  readonly term: number;
  readonly role: Role;
  /** `votedFor` in the current term, or `NONE`. */
  readonly vote: number;
  readonly log: readonly Entry[];
  /** Commit index. */
  readonly commit: number;
  /** Whether the server is down. Only a typed run has the action `crash`. */
  readonly isCrashed?: boolean;
}

/** `lastLogTerm` and `lastLogIndex` of a RequestVote; both 0 for an empty log. */
export interface LastEntry {
  readonly term: number;
  readonly index: number;
}

/** Messages that one server has sent in one term, and the replies to them. */
export interface TermRecord {
  /** Content of the server’s RequestVote; `null` if it was no candidate in this term. */
  readonly voteRequest: LastEntry | null;
  /** Bit set of the servers that granted their vote. */
  readonly votes: number;
  /** The server’s log as leader of this term; `null` if it did not win. */
  readonly leaderLog: readonly Entry[] | null;
  /** Highest index that the server has committed as leader of this term; 0 if none. */
  readonly leaderCommit: number;
  /** Highest index that each server has acknowledged to this leader. */
  readonly matchIndex: readonly number[];
}

/**
 * Raft as in figure 2 of Ongaro and Ousterhout’s paper. Servers count from 0, terms and log indexes
 * from 1. Every message ever sent stays deliverable, which models loss, delay and duplication
 * without a send action.
 */
export interface RaftState {
  readonly config: RaftConfig;
  readonly servers: readonly Server[];
  /** Records indexed by `[term - 1][server]`. */
  readonly termRecords: readonly (readonly TermRecord[])[];
}

export type { RaftAction };
export type ActionOfType<Type extends RaftAction['type']> = Extract<
  RaftAction,
  { readonly type: Type }
>;

/** Delivery to `server` of a message that `from` sent in `term`. */
export interface Delivery {
  readonly server: number;
  readonly term: number;
  readonly from: number;
}

interface VoteReplyEvent<Kind extends string> {
  readonly kind: Kind;
  readonly server: number;
  readonly from: number;
  readonly term: number;
}

/**
 * Effect of an action on `server`. `stand` starts a candidacy; `learn` receives a commit index.
 * `place`, `after` and `upTo` are log indexes.
 */
export type RaftEvent =
  | { readonly kind: 'stand'; readonly server: number; readonly term: number }
  | VoteReplyEvent<'vote'>
  /** The server adopts the newer term but denies its vote. */
  | VoteReplyEvent<'refuse'>
  | { readonly kind: 'lead'; readonly server: number; readonly term: number }
  | { readonly kind: 'write'; readonly server: number; readonly place: number }
  | {
      readonly kind: 'append';
      readonly server: number;
      readonly from: number;
      readonly after: number;
      readonly upTo: number;
      /** Length of the retained log prefix; `cut` holds the truncated entries after it. */
      readonly kept: number;
      readonly cut: readonly Entry[];
      /** Whether the previous-entry check failed, so that nothing was appended. */
      readonly apart: boolean;
    }
  /** The commit index advances from `after` to `upTo`. */
  | {
      readonly kind: 'commit';
      readonly server: number;
      readonly after: number;
      readonly upTo: number;
    }
  | {
      readonly kind: 'learn';
      readonly server: number;
      readonly from: number;
      readonly upTo: number;
    }
  | { readonly kind: 'crash'; readonly server: number }
  | { readonly kind: 'restart'; readonly server: number };
