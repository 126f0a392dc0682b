/** Absent member, slot or ballot. All three are numbered from 0; member b mod n leads ballot b. */
export const NONE = -1;

/** Content of a slot: a client's command, such as "x=1", or `NO_OP`. */
export type Command = string;

/** Changes nothing when it is applied. A leader fills a gap with it. */
export const NO_OP: Command = 'no-op';

/** Rule of Multi-Paxos that can be disabled. */
export type BrokenLogRule =
  /** The leader proposes any value, regardless of the reported votes. */
  | 'ignore-reports'
  /** The leader copies any reported vote, not the one with the highest ballot. */
  | 'copy-any'
  /** The leader proposes before a quorum has promised. */
  | 'skip-phase-1'
  /** A promise reports no votes. */
  | 'omit-votes'
  /** A member accepts in a ballot lower than it promised. */
  | 'break-promise'
  /** A member applies learned slots even if earlier ones are missing. */
  | 'apply-over-holes';

/**
 * Multi-Paxos: one decree per slot, one phase 1 for all. `members`, `slots` and `ballots` are
 * counts.
 */
export interface LogConfig {
  readonly members: number;
  readonly slots: number;
  readonly ballots: number;
  /** Commands that clients submit, once each and in this order. */
  readonly commands: readonly Command[];
  /** Maximum number of crashes in a run. */
  readonly crashes: number;
  /** Disabled rule; `null` for none. */
  readonly broken: BrokenLogRule | null;
}

/** Proposal that a member accepted last in one slot. */
export interface Vote {
  readonly ballot: number;
  readonly value: Command;
}

export interface Member {
  readonly isUp: boolean;
  /** Highest ballot promised or voted in, for all slots; initially `NONE`. */
  readonly promisedBallot: number;
  /** Latest vote by slot. */
  readonly accepted: readonly (Vote | null)[];
  /** By slot: the command that the member has learned to be chosen. */
  readonly learned: readonly (Command | null)[];
}

/** 1b message: the member's votes by slot at the time of its promise. */
export interface LogPromise {
  readonly member: number;
  readonly votes: readonly (Vote | null)[];
}

export interface BallotState {
  /** Whether the leader has sent its prepare request (1a). */
  readonly isStarted: boolean;
  /**
   * Whether the leader has kept running since phase 1a. After a crash it collects no more promises
   * or votes for this ballot.
   */
  readonly isLeaderRunning: boolean;
  /** Promises that the leader has received, sorted by member. */
  readonly promises: readonly LogPromise[];
  /** Proposed command by slot. */
  readonly proposals: readonly (Command | null)[];
  /** By slot: bit set of the members that accepted in this ballot. */
  readonly voters: readonly number[];
}

/**
 * State of Multi-Paxos. Messages are not stored: a request can be answered at any later time, and a
 * lost one is never answered.
 */
export interface LogState {
  readonly config: LogConfig;
  /** Number of `config.commands` submitted so far. */
  readonly submittedCount: number;
  /** Number of crashes so far. */
  readonly crashes: number;
  readonly ballots: readonly BallotState[];
  readonly members: readonly Member[];
}

/** Reason for a proposal: a reported vote, a gap to fill, or a new client command. */
export type ProposalReason = 'report' | 'gap' | 'client';

export type LogEvent =
  | { readonly kind: 'submit'; readonly command: Command }
  | { readonly kind: 'ask'; readonly ballot: number; readonly member: number }
  | {
      readonly kind: 'promise';
      readonly ballot: number;
      readonly member: number;
      /** Whether the leader received the promise. */
      readonly heard: boolean;
      /** Whether this promise completes the quorum. */
      readonly quorum: boolean;
    }
  | {
      readonly kind: 'propose';
      readonly ballot: number;
      readonly slot: number;
      readonly member: number;
      readonly value: Command;
      readonly ground: ProposalReason;
    }
  | {
      readonly kind: 'accept';
      readonly ballot: number;
      readonly slot: number;
      readonly member: number;
      readonly value: Command;
    }
  /** A quorum has accepted in this ballot and slot. */
  | {
      readonly kind: 'chosen';
      readonly ballot: number;
      readonly slot: number;
      readonly value: Command;
      /** Whether the slot was also chosen in an earlier ballot. */
      readonly again: boolean;
    }
  /**
   * A member learns chosen slots from `from`, which is the member itself if it counted the votes.
   */
  | {
      readonly kind: 'learn';
      readonly member: number;
      readonly from: number;
      readonly slots: readonly number[];
    }
  | { readonly kind: 'apply'; readonly member: number; readonly slots: readonly number[] }
  | { readonly kind: 'crash'; readonly member: number }
  | { readonly kind: 'restart'; readonly member: number };
