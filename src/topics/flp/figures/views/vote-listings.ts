import type { InitiallyDeadData } from '../../engine/protocols/initially-dead.ts';
import type { ThreePhaseData } from '../../engine/protocols/three-phase-commit.ts';
import type { TwoPhaseData } from '../../engine/protocols/two-phase-commit.ts';
import type { QuorumData } from '../../engine/protocols/wait.ts';
import { formatVote } from '../../engine/run/protocol-text.ts';
import { type CodeListing, decides, declareState, type ListedStep } from './code-listing.ts';

/** Pseudocode of the protocols that exchange their inputs once. */

type AnyStep = ListedStep<unknown>;

const isUndecided = ({ before }: AnyStep): boolean => before.output === null;
const isCoordinator = (step: AnyStep): boolean => step.p === 0 && isUndecided(step);
const isParticipant = (step: AnyStep): boolean => step.p !== 0 && isUndecided(step);
const hasNoVote = ({ message, before }: AnyStep): boolean => message === 'V0' || before.input === 0;
const learns = (step: AnyStep) => step.message?.startsWith('D') === true && decides(step);
const sendsVote = (step: AnyStep) => step.hasSent('V') && formatVote(step.before.input);
const vetoes = (step: AnyStep) => hasNoVote(step) && decides(step);

export const listTwoPhase = (hasTimeout: boolean): CodeListing<TwoPhaseData> => [
  declareState('at p0: the votes so far'),
  {
    title: 'Coordinator p0, until it decides',
    runs: isCoordinator,
    lines: {
      'first step: count my own vote': ({ old, before }) => !old.begun && formatVote(before.input),
      'on a vote: count it': ({ message, from }) => message !== null && `from p${from}`,
      'if any vote is no: decide 0': vetoes,
      'if all three are yes: decide 1': (step) => step.decision === 1 && decides(step),
      ...(hasTimeout && {
        'on ∅ after the first step: decide 0': (step: ListedStep<TwoPhaseData>) =>
          step.old.begun && step.message === null && 'times out',
      }),
      'send the decision to all': (step) => step.hasSent('D'),
    },
  },
  {
    title: 'Participant',
    runs: isParticipant,
    lines: {
      'first step: send my vote to p0': sendsVote,
      ' if it is no: decide 0': vetoes,
      'on a decision v: decide v': learns,
    },
  },
];

const timesOut = (stage: ThreePhaseData['stage']) => (step: ListedStep<ThreePhaseData>) =>
  step.message === null && step.old.stage === stage && decides(step);

export const THREE_PHASE: CodeListing<ThreePhaseData> = [
  declareState('whether it has sent or received precommit', 'at p0: the votes and acks so far'),
  {
    title: 'Coordinator p0, until it decides',
    runs: isCoordinator,
    lines: {
      'first step: count my own vote': ({ old, before }) =>
        old.stage === 'asleep' && formatVote(before.input),
      'on a vote or an ack: count it': ({ message, from }) => message !== null && `from p${from}`,
      'if any vote is no: decide 0': vetoes,
      'if all three are yes: send precommit to all': (step) => step.hasSent('P'),
      'if all have acknowledged: decide 1': (step) => step.message === 'A' && decides(step),
      'send the decision to all': (step) => step.hasSent('D'),
    },
  },
  {
    title: 'Participant',
    runs: isParticipant,
    lines: {
      'first step: send my vote to p0': sendsVote,
      ' if it is no: decide 0': vetoes,
      'on precommit: acknowledge it': (step) => step.hasSent('A'),
      'on a decision v: decide v': learns,
    },
  },
  {
    title: 'Timeout: on ∅ after the first step',
    runs: isUndecided,
    lines: {
      'before the precommit: decide 0': timesOut('uncertain'),
      'after the precommit: decide 1': timesOut('precommitted'),
    },
  },
];

export const listWaiting = (quorum: string): CodeListing<QuorumData> => [
  declareState('the known inputs, at first its own'),
  {
    title: 'Each process',
    runs: isUndecided,
    lines: {
      'first step: send my input to all': (step) =>
        step.hasSent('V') && `input ${step.before.input}`,
      'on an input: store it': ({ message, from }) => message !== null && `from p${from}`,
      [`with ${quorum}: decide the minimum`]: decides,
    },
  },
];

export const LEADER: CodeListing<unknown> = [
  declareState(),
  {
    title: 'Leader p0',
    runs: isCoordinator,
    lines: {
      'first step: decide my input': decides,
      'send the decision to all': (step) => step.hasSent('D'),
    },
  },
  { title: 'Follower', runs: isParticipant, lines: { 'on a decision v: decide v': learns } },
];

export const INITIALLY_DEAD: CodeListing<InitiallyDeadData> = [
  declareState('predecessor and reports, at first none'),
  {
    title: 'Each process',
    runs: isUndecided,
    lines: {
      'first step: send hello to the others': (step) => step.hasSent('S'),
      'the first hello’s sender is my predecessor': (step) => step.hasSent('T') && `p${step.from}`,
      'report my input and my predecessor to all': (step) =>
        step.hasSent('T') && `input ${step.before.input}`,
      'on a report: store it': ({ message, from }) => !!message?.startsWith('T') && `from p${from}`,
      'with a report from each ancestor:': ({ decision }) => decision !== null,
      ' find the cycle of predecessors': ({ decision }) => decision !== null,
      ' decide its smallest input': decides,
    },
  },
];
