import type { AlgorithmLine } from '#player/views/algorithm/source.ts';
import type { StepNotes } from '#player/views/algorithm/step-notes.ts';
import type { BrokenRule } from '../../engine/spec/types.ts';

type Line = AlgorithmLine & { rule?: BrokenRule; alsoStruckBy?: readonly BrokenRule[] };

/** Single-decree Paxos as `gameEngine` runs it. */
export const LINES = [
  { id: 'always', depth: 0, text: 'Acceptor’s state' },
  { id: 'promised-state', depth: 1, text: 'promised = none, below every ballot' },
  { id: 'last-state', depth: 1, text: 'last = none; the accepted (ballot, value)' },
  { id: 'disk', depth: 1, text: 'both are on disk before any reply', rule: 'amnesia' },
  {
    id: 'after-chosen',
    depth: 2,
    text: 'keep them after a value is chosen',
    rule: 'prune',
    isFolded: true,
  },

  { id: 'proposer', depth: 0, text: 'Proposer of ballot b' },
  { id: 'new-ballot', depth: 1, text: 'b = my next unused ballot; save it on disk' },
  { id: 'prepare', depth: 1, text: 'send prepare(b) to all' },
  { id: 'wait', depth: 1, text: 'wait for promises from a quorum', rule: 'skip-phase-1' },
  {
    id: 'only-b',
    depth: 2,
    text: 'count only those for b',
    rule: 'late-promises',
    alsoStruckBy: ['skip-phase-1'],
  },
  {
    id: 'once',
    depth: 2,
    text: 'count each acceptor once',
    rule: 'count-twice',
    alsoStruckBy: ['skip-phase-1'],
  },
  { id: 'own-value', depth: 1, text: 'v = own value' },
  {
    id: 'adopt',
    depth: 1,
    text: 'if any reports a value: v = that value',
    rule: 'ignore-votes',
    alsoStruckBy: ['skip-phase-1'],
  },
  {
    id: 'highest',
    depth: 2,
    text: 'of several, take the highest ballot’s',
    rule: 'copy-any',
    alsoStruckBy: ['skip-phase-1', 'ignore-votes'],
  },
  { id: 'accept', depth: 1, text: 'send accept(b, v) to all' },
  {
    id: 'one-value',
    depth: 2,
    text: 'never another value in b',
    rule: 'equivocate',
  },
  { id: 'learn', depth: 1, text: 'on accepted(b) from a quorum: learn v' },
  { id: 'learn-once', depth: 2, text: 'count each acceptor once' },
  { id: 'retry', depth: 1, text: 'on a timeout: wait a random time, and start again' },

  { id: 'on-prepare', depth: 0, text: 'Acceptor, on prepare(b)' },
  { id: 'stale-prepare', depth: 1, text: 'if b ≤ promised: stop' },
  { id: 'promise', depth: 1, text: 'promised = b' },
  { id: 'reply-promise', depth: 1, text: 'reply promise(b)' },
  { id: 'report', depth: 2, text: 'and report last', rule: 'omit-votes' },
  {
    id: 'keep-ballot',
    depth: 1,
    text: 'leave last’s ballot unchanged',
    rule: 'one-number',
    isFolded: true,
  },

  { id: 'on-accept', depth: 0, text: 'Acceptor, on accept(b, v)' },
  { id: 'stale-accept', depth: 1, text: 'if b < promised: stop', rule: 'break-promise' },
  { id: 'duplicate', depth: 1, text: 'if it is a duplicate: stop', isFolded: true },
  {
    id: 'raise',
    depth: 1,
    text: 'promised = max(promised, b)',
    rule: 'vote-no-promise',
    alsoStruckBy: ['lower-overwrites'],
  },
  { id: 'store', depth: 1, text: 'last = (b, v)' },
  {
    id: 'keep-higher',
    depth: 2,
    text: 'unless last has a higher ballot',
    rule: 'lower-overwrites',
    isFolded: true,
  },
  { id: 'reply-accepted', depth: 1, text: 'reply accepted(b, v)' },
] as const satisfies readonly Line[];

export type Notes = StepNotes<(typeof LINES)[number]['id']>;
