import type { AlgorithmLine } from '#player/views/algorithm/source.ts';
import type { StepNotes } from '#player/views/algorithm/step-notes.ts';
import type { NetworkRule } from '../../engine/network/types.ts';

type Line = AlgorithmLine & { rule?: NetworkRule; alsoStruckBy?: readonly NetworkRule[] };

/** Raft as `networkEngine` runs it, in the names of the paper's Figure 2. */
export const LINES = [
  { id: 'disk', depth: 0, text: 'On disk before any message is sent' },
  { id: 'term-on-disk', depth: 1, text: 'term, at first 0; every message carries it' },
  { id: 'vote-on-disk', depth: 1, text: 'votedFor, at first none', rule: 'forget-vote' },
  {
    id: 'log-on-disk',
    depth: 1,
    text: 'log of (term, command), indexed from 1',
    rule: 'answer-before-disk',
  },

  { id: 'memory', depth: 0, text: 'In memory, reset by a crash' },
  { id: 'own-state', depth: 1, text: 'role = follower; commitIndex = 0' },
  { id: 'timer-state', depth: 1, text: 'election timer, with a random timeout each time' },
  { id: 'leader-state', depth: 1, text: 'a leader’s nextIndex and matchIndex per follower' },

  { id: 'on-message', depth: 0, text: 'On any message' },
  {
    id: 'higher-term',
    depth: 1,
    text: 'if its term is higher: adopt it, clear votedFor, become a follower',
  },
  {
    id: 'lower-term',
    depth: 1,
    text: 'if a request’s term is lower: refuse',
    rule: 'accept-older-terms',
  },
  { id: 'late', depth: 1, text: 'ignore a reply to a request of an earlier term, role or attempt' },

  { id: 'on-timeout', depth: 0, text: 'On election timeout, unless leader' },
  { id: 'candidate', depth: 1, text: 'become a candidate; restart the timer' },
  { id: 'stand', depth: 1, text: 'term += 1; votedFor = me; votes = {me}' },
  { id: 'request-votes', depth: 1, text: 'send RequestVote to each server until it replies' },

  { id: 'on-request-vote', depth: 0, text: 'On RequestVote(lastTerm, lastIndex)' },
  { id: 'voted', depth: 1, text: 'if votedFor is another server: refuse' },
  { id: 'behind', depth: 1, text: 'if its log is behind mine: refuse', rule: 'vote-for-any-log' },
  {
    id: 'last-terms',
    depth: 2,
    text: 'the last terms decide; if equal, the lengths',
    rule: 'longest-log-wins',
    alsoStruckBy: ['vote-for-any-log'],
  },
  { id: 'vote', depth: 1, text: 'votedFor = the sender; restart the timer; reply yes' },

  { id: 'on-vote', depth: 0, text: 'Candidate, on a reply' },
  { id: 'count', depth: 1, text: 'if yes: add the sender to votes' },
  { id: 'majority', depth: 1, text: 'if votes are a majority: become the leader' },
  { id: 'lead', depth: 2, text: 'each nextIndex = log length + 1, matchIndex = 0' },
  {
    id: 'no-op',
    depth: 2,
    text: 'if the log is not empty: append (term, no-op)',
    alsoStruckBy: ['commit-by-counting'],
  },

  { id: 'on-lead', depth: 0, text: 'Leader, on election, write or heartbeat' },
  { id: 'write', depth: 1, text: 'for a write: append (term, command) to the log' },
  { id: 'replicate', depth: 1, text: 'send each follower AppendEntries, with:' },
  { id: 'name-previous', depth: 2, text: 'prevIndex = nextIndex − 1; prevTerm = its term' },
  { id: 'name-entries', depth: 2, text: 'all later entries; leaderCommit = commitIndex' },

  { id: 'on-entries', depth: 0, text: 'On AppendEntries' },
  { id: 'rival', depth: 1, text: 'if I am still a leader: ignore it', isFolded: true },
  { id: 'follow', depth: 1, text: 'become a follower; restart the timer' },
  { id: 'no-previous', depth: 1, text: 'if my log is shorter than prevIndex: refuse' },
  {
    id: 'previous-term',
    depth: 1,
    text: 'if I have an entry at prevIndex whose term ≠ prevTerm: refuse',
    rule: 'skip-previous-entry',
  },
  {
    id: 'only-conflict',
    depth: 1,
    text: 'if a new entry’s term differs from mine at its index:',
    rule: 'cut-every-time',
  },
  { id: 'truncate', depth: 2, text: 'delete my entries from the first such index' },
  { id: 'append', depth: 1, text: 'append the entries that I lack' },
  { id: 'confirm', depth: 1, text: 'reply success(n = prevIndex + entries received)' },
  {
    id: 'adopt-commit',
    depth: 1,
    text: 'raise commitIndex to min(leaderCommit, n); apply up to it',
  },

  { id: 'on-reply', depth: 0, text: 'Leader, on a reply' },
  {
    id: 'retry',
    depth: 1,
    text: 'if refused: nextIndex = the refused prevIndex; send again; stop',
  },
  { id: 'match', depth: 1, text: 'raise matchIndex to n; nextIndex = matchIndex + 1' },
  {
    id: 'stored',
    depth: 1,
    text: 'i = the highest index that a majority has, by my log and matchIndex',
  },
  {
    id: 'own-term',
    depth: 1,
    text: 'if entry i is from an earlier term: stop',
    rule: 'commit-by-counting',
  },
  {
    id: 'commit',
    depth: 1,
    text: 'raise commitIndex to i; apply up to it; answer the clients',
  },
] as const satisfies readonly Line[];

/** Without the test for a conflict, “the first such index” would refer to nothing. */
export const ALWAYS_TRUNCATING_LINES: readonly Line[] = LINES.map((line) =>
  line.id === 'truncate' ? { ...line, text: 'delete my entries after prevIndex' } : line,
);

export type Notes = StepNotes<(typeof LINES)[number]['id']>;

/** Formats the relation of two numbers: “2 > 1”. */
export const compare = (a: number, b: number): string =>
  `${a} ${a < b ? '<' : a > b ? '>' : '='} ${b}`;
