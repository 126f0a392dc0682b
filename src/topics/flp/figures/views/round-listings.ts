import { formatChange } from '#player/views/algorithm/step-notes.ts';
import {
  parseMessage,
  phaseToRound,
  type RoundsData,
  type TieRule,
} from '../../engine/protocols/majority-rounds.ts';
import type { PaxosData } from '../../engine/protocols/paxos.ts';
import { hasNoEffect } from '../../engine/run/captions.ts';
import {
  always,
  type Block,
  type CodeListing,
  decides,
  declareState,
  type ListedStep,
} from './code-listing.ts';

/** Pseudocode of the protocols that have rounds or ballots, and of the adversary. */

type RoundsStep = ListedStep<RoundsData>;

/** Returns the value of the last report (parity 0) or proposal (1) that a step has sent. */
const findSent = ({ sends }: RoundsStep, parity: number) =>
  sends.map(({ message }) => parseMessage(message)).findLast(({ phase }) => phase % 2 === parity);

/** Returns the two proposals with which a step has ended a round; `null` if it has ended none. */
function findProposals(step: RoundsStep): readonly (number | null)[] | null {
  const phase = (findSent(step, 0)?.phase ?? 0) - 1;
  if (phase < 0) return null;
  const sent = step.sends.map(({ message }) => parseMessage(message));
  const own = sent.find((each) => each.phase === phase)?.value ?? step.old.proposal;
  const other = step.old.early.find((each) => each.phase === phase) ?? parseMessage(step.message!);
  return [own, other.value];
}

/** Reads a line that runs if that many of a round's two proposals have a value. */
const withValues = (count: number) => (step: RoundsStep) => {
  const proposals = findProposals(step);
  if (proposals?.filter((value) => value !== null).length !== count) return false;
  return `${proposals.map((value) => value ?? '⊥').join(' and ')}: estimate = ${findSent(step, 0)!.value}`;
};

const TIE_LINES: Readonly<Record<TieRule, string>> = {
  one: 'if both are ⊥: estimate = 1',
  keep: 'if both are ⊥: keep my estimate',
  coin: 'if both are ⊥: estimate = a coin toss',
};

const isStored = ({ message, now }: RoundsStep): boolean =>
  now.early.some(({ phase }) => phase === parseMessage(message!).phase);

export const listRounds = (tie: TieRule): CodeListing<RoundsData> => [
  declareState(
    'estimate, at first the input',
    'round and phase, named in each message',
    'its own proposal; early messages',
  ),
  {
    title: 'Each round, also after deciding',
    runs: ({ sends }) => sends.length > 0,
    lines: {
      'report my estimate to the others': (step) => {
        const report = findSent(step, 0);
        return !!report && `round ${phaseToRound(report.phase)}: estimate = ${report.value}`;
      },
      'wait for this round’s first report': (step) => findSent(step, 1) !== undefined,
      ' if it equals my estimate: propose that': (step) => {
        const value = findSent(step, 1)?.value ?? null;
        return value !== null && `proposes ${value}`;
      },
      ' else propose ⊥, which is no value': (step) => findSent(step, 1)?.value === null,
      'wait for this round’s first proposal': (step) => findProposals(step) !== null,
      ' if it and mine are v ≠ ⊥: decide v; estimate = v': withValues(2),
      ' if only one is v ≠ ⊥: estimate = v': withValues(1),
      [` ${TIE_LINES[tie]}`]: withValues(0),
    },
  },
  {
    title: 'On any other message',
    runs: (step) => step.message !== null && (hasNoEffect(step) || isStored(step)),
    lines: {
      'if first of a later phase: store it': (step) => !hasNoEffect(step),
      'else ignore it': hasNoEffect,
    },
  },
];

export const ADVERSARY: Block<unknown> = {
  title: 'Adversary, from a bivalent start',
  runs: always,
  lines: {
    'e = the oldest message, or a first step': ({ state }) => state.delay === 0,
    'while e would end bivalence:': ({ state }) => state.delay > 0,
    ' follow Lemma 3’s shortest path, short of e': ({ state: { delay, config } }) =>
      delay > 0 && `${delay} of at most ${config.maxDelay}`,
    'apply e; repeat forever': ({ state }) => state.delay === 0,
  },
};

type PaxosStep = ListedStep<PaxosData>;
const receives = (kind: string) => (step: PaxosStep) => step.message?.startsWith(kind) ?? false;
const readPromise = ({ old, now }: PaxosStep) => formatChange(old.promised, now.promised);

/** Reads a line in which a proposer is an acceptor of the message that it has sent. */
const answersItself = (kind: string) => (step: PaxosStep) =>
  step.hasSent(kind) &&
  (step.old.promised <= step.p + 1 || `refuses: promised ${step.old.promised}`);

export const PAXOS: CodeListing<PaxosData> = [
  declareState(
    'promised, at first 0',
    'last vote (ballot, value), at first none',
    'at a proposer: the replies so far',
  ),
  {
    title: 'Proposer of its own ballot b',
    runs: (step) => step.hasSent('1a') || receives('1b')(step) || receives('2b')(step),
    lines: {
      'on ∅, once: send prepare(b) to the others': (step) =>
        step.hasSent('1a') && `b = ${step.p + 1}`,
      ' answer it myself, as an acceptor': answersItself('1a'),
      'count promises until a majority': (step) => receives('1b')(step) && !hasNoEffect(step),
      'v = the highest-ballot vote, mine included': (step) =>
        step.hasSent('2a') && `v = ${step.now.best!.value}`,
      ' only if there is none: my input': (step) => step.hasSent('2a'),
      'send accept(b, v) to the others': (step) => step.hasSent('2a'),
      ' answer that too, unless I promised higher': answersItself('2a'),
      'count accepted until a majority': (step) => receives('2b')(step) && !hasNoEffect(step),
      'decide v; send the decision': (step) => step.hasSent('D') && decides(step),
      'ignore the replies after a majority': hasNoEffect,
    },
  },
  {
    title: 'Acceptor, on prepare(b)',
    runs: receives('1a'),
    lines: {
      'if b ≤ promised: ignore it': hasNoEffect,
      'promised = b; reply with my last vote': (step) => !hasNoEffect(step) && readPromise(step),
    },
  },
  {
    title: 'Acceptor, on accept(b, v)',
    runs: receives('2a'),
    lines: {
      'if b < promised: ignore it': hasNoEffect,
      'promised = b; vote (b, v); reply accepted': (step) =>
        !hasNoEffect(step) && `v = ${step.now.vote!.value}`,
    },
  },
  {
    title: 'On a decision v',
    runs: receives('D'),
    lines: { 'decide v': (step) => decides(step) || 'already decided' },
  },
];
