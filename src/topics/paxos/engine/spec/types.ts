/**
 * Absent acceptor, value or ballot. As in Lamport's Paxos.tla (single-decree Paxos), all three are
 * numbered from 0.
 */
export const NONE = -1;

/** Bit set of acceptors: bit 0 is R0. */
export type Quorum = number;

/**
 * Rules that can be disabled; `specEngine` describes each. The last six are bugs found in real
 * systems. Disjoint quorums are configured through `quorums1` and `quorums2` instead.
 */
export const BROKEN_RULES = [
  'skip-phase-1',
  'equivocate',
  'ignore-votes',
  'omit-votes',
  'break-promise',
  'copy-any',
  'amnesia',
  'vote-no-promise',
  'lower-overwrites',
  'one-number',
  'late-promises',
  'prune',
  'count-twice',
] as const;
export type BrokenRule = (typeof BROKEN_RULES)[number];

/** Constants of the model, and the disabled rules. Links store it as `board`. */
export interface ModelConfig {
  /** Number of acceptors. */
  readonly acceptors: number;
  /** Number of values. */
  readonly values: number;
  /** Number of ballots: 3 means 0, 1 and 2. */
  readonly ballots: number;
  /** Phase 1 quorums: a proposal needs the promises of one of them. */
  readonly quorums1: readonly Quorum[];
  /** Phase 2 quorums: the votes of one of them in one ballot choose a value. */
  readonly quorums2: readonly Quorum[];
  /** Disabled rule; `null` for correct Paxos. */
  readonly broken: BrokenRule | null;
  /** Further disabled rules; absent unless `broken` is set. Read both through `isRuleOff`. */
  readonly alsoBroken?: readonly BrokenRule[];
}

/**
 * Prepare (1a), promise (1b), proposal (2a) or vote (2b). Sent messages are never removed: a lost
 * one is simply never received.
 */
export type Message =
  | { readonly type: '1a'; readonly ballot: number }
  | {
      readonly type: '1b';
      readonly ballot: number;
      readonly acceptor: number;
      /**
       * Ballot of the acceptor's highest vote (`mbal`); `NONE`, like `votedValue`, if it has not
       * voted.
       */
      readonly votedBallot: number;
      readonly votedValue: number;
    }
  | { readonly type: '2a'; readonly ballot: number; readonly value: number }
  | {
      readonly type: '2b';
      readonly ballot: number;
      readonly acceptor: number;
      readonly value: number;
    };

/** Variables of Paxos.tla: exactly one state as TLC counts them. */
export interface SpecState {
  readonly board: ModelConfig;
  /** By acceptor: the highest ballot it has taken part in. */
  readonly maxBal: readonly number[];
  /** By acceptor: the ballot of its latest vote, or `NONE`. */
  readonly maxVBal: readonly number[];
  /** By acceptor: the value of its latest vote, or `NONE`. */
  readonly maxVal: readonly number[];
  /** Set of all messages ever sent, sorted by `encodeMessage` and thus not by time. */
  readonly messages: readonly Message[];
}

export type SpecAction =
  | { readonly type: '1a'; readonly ballot: number }
  | { readonly type: '1b'; readonly ballot: number; readonly acceptor: number }
  | {
      readonly type: '2a';
      readonly ballot: number;
      readonly value: number;
      /** Quorum whose promises allow the proposal. TLC generates a state for each such quorum. */
      readonly quorum: Quorum;
      /**
       * Acceptor in `quorum` whose reported vote forces the value; `NONE` if none reports a vote.
       */
      readonly because: number;
    }
  | {
      readonly type: '2b';
      readonly ballot: number;
      readonly acceptor: number;
      readonly value: number;
    }
  /** Resets the acceptor's three variables. Enabled only with `amnesia`. */
  | { readonly type: 'crash'; readonly acceptor: number }
  /** Resets the acceptor's three variables once a value is chosen. Enabled only with `prune`. */
  | { readonly type: 'prune'; readonly acceptor: number };

/** Event of one action. The kind is `again` if the state did not change. */
export interface SpecEvent {
  readonly kind: '1a' | '1b' | '2a' | '2b' | 'crash' | 'prune' | 'again';
  readonly action: SpecAction;
}
