import * as v from 'valibot';
import { formatList } from '#core/format.ts';
import { createPieceTables, indexFields } from '../../kit/tables.ts';

/** Two-phase commit after `TwoPhase.tla`, with a coordinator crash and cooperative termination. */

interface CommitConfig {
  readonly participants: number;
  /** Whether the coordinator can crash; `TwoPhase.tla` has no failures. */
  readonly canFail: boolean;
}

/** `promised` is the released name of the prepared state. */
type Phase = 'working' | 'promised' | 'committed' | 'aborted';

export interface CommitState {
  readonly config: CommitConfig;
  readonly participants: readonly Phase[];
  /** By participant: whether its yes vote was sent. */
  readonly sent: readonly boolean[];
  /** By participant: whether the coordinator has received its yes vote. */
  readonly arrived: readonly boolean[];
  readonly decision: 'commit' | 'abort' | null;
  readonly hasCrashed: boolean;
}

export const OUTCOMES = { commit: 'committed', abort: 'aborted' } as const;
const PARTICIPANT = indexFields('participant');
const CRASHED = 'The coordinator has crashed.';
const DECIDED = 'The coordinator has already decided.';

export const getName = (participant: number): string => String.fromCharCode(65 + participant);

/** Returns the outcome that the participants can infer together; `null` if all are prepared. */
export function inferOutcome({ participants }: CommitState): 'committed' | 'aborted' | null {
  if (participants.includes('committed')) return 'committed';
  return participants.some((phase) => phase !== 'promised') ? 'aborted' : null;
}

export const isInDoubt = (
  { hasCrashed, participants }: CommitState,
  participant: number,
): boolean => hasCrashed && participants[participant] === 'promised';

const setPhase = ({ participants }: CommitState, participant: number, phase: Phase) => ({
  participants: participants.with(participant, phase),
});

const refuseSecondVote = ({ participants }: CommitState, participant: number) =>
  participants[participant] !== 'working' && `${getName(participant)} can no longer vote.`;

function describeCrash(state: CommitState): string {
  const inDoubt = state.participants.flatMap((_, i) => (isInDoubt(state, i) ? getName(i) : []));
  if (inDoubt.length === 0) return 'No participant is prepared, so none has to wait.';
  const fact = `${formatList(inDoubt)} ${inDoubt.length === 1 ? 'is' : 'are'} in doubt`;
  return inferOutcome(state)
    ? `${fact}, but can learn the outcome from another participant.`
    : `${fact}, so they keep their locks.`;
}

const { row, engine } = createPieceTables<CommitConfig, CommitState>();

/** Links store the types of actions, so these keep their released names. */
export const commitEngine = engine({
  init: (config) => ({
    config,
    participants: Array(config.participants).fill('working'),
    sent: Array(config.participants).fill(false),
    arrived: Array(config.participants).fill(false),
    decision: null,
    hasCrashed: false,
  }),
  indexBounds: ({ participants }) => ({ participant: participants.length }),
  introduction: ({ participants }) =>
    `The coordinator asks ${formatList(participants.map((_, i) => getName(i)))} to prepare their parts of one transaction.`,
  actions: {
    promise: row(PARTICIPANT, {
      refusals: (state, { participant }) => [refuseSecondVote(state, participant)],
      label: (_, { participant }) => `${getName(participant)} prepares and votes yes`,
      changes: (state, { participant }) => ({
        ...setPhase(state, participant, 'promised'),
        sent: state.sent.with(participant, true),
      }),
      consequence: () => 'Its rows stay locked until it learns the decision.',
    }),
    refuse: row(PARTICIPANT, {
      refusals: (state, { participant }) => [refuseSecondVote(state, participant)],
      label: (_, { participant }) => `${getName(participant)} aborts instead of voting yes`,
      changes: (state, { participant }) => setPhase(state, participant, 'aborted'),
      consequence: () => 'The transaction can no longer commit.',
    }),
    hear: row(PARTICIPANT, {
      refusals: ({ sent, arrived, decision, hasCrashed }, { participant }) => [
        hasCrashed && CRASHED,
        (!sent[participant] || arrived[participant]) &&
          `No vote from ${getName(participant)} is in flight.`,
        decision && DECIDED,
      ],
      label: (_, { participant }) => `The coordinator receives ${getName(participant)}’s yes vote`,
      changes: ({ arrived }, { participant }) => ({ arrived: arrived.with(participant, true) }),
      consequence: ({ arrived }) =>
        `It has ${arrived.filter(Boolean).length} of ${arrived.length} votes.`,
    }),
    decide: row(
      { decision: v.picklist(['commit', 'abort']) },
      {
        candidates: () => [{ decision: 'commit' }, { decision: 'abort' }] as const,
        refusals: (state, { decision }) => [
          state.hasCrashed && CRASHED,
          state.decision && DECIDED,
          decision === 'commit' && state.arrived.includes(false) && 'A yes vote is missing.',
        ],
        label: (_, { decision }) => `The coordinator decides to ${decision}`,
        changes: (_, { decision }) => ({ decision }),
        consequence: () => 'It logs the decision, then sends it to the participants.',
      },
    ),
    learn: row(PARTICIPANT, {
      refusals: ({ decision, participants, hasCrashed }, { participant }) => [
        hasCrashed && CRASHED,
        !decision && 'The coordinator has not decided yet.',
        decision &&
          participants[participant] === OUTCOMES[decision] &&
          `${getName(participant)} has already ${OUTCOMES[decision]}.`,
      ],
      label: (_, { participant }) => `${getName(participant)} receives the decision`,
      changes: (state, { participant }) => setPhase(state, participant, OUTCOMES[state.decision!]),
      consequence: ({ decision }) => `It ${decision}s and releases its locks.`,
    }),
    /** Crashes the coordinator. Votes and decisions in flight are lost. */
    silence: {
      refusals: ({ config, hasCrashed }) => [(hasCrashed || !config.canFail) && CRASHED],
      label: () => 'The coordinator crashes',
      changes: () => ({ hasCrashed: true }),
      consequence: describeCrash,
    },
    /** Cooperative termination: adopts a peer's outcome. If a peer has not voted, both abort. */
    ask: row(PARTICIPANT, {
      refusals: (state, { participant }) => [
        !state.hasCrashed && 'The coordinator will send its decision.',
        state.participants[participant] !== 'promised' &&
          `${getName(participant)} is not in doubt.`,
        !inferOutcome(state) && 'The other participants are in doubt too.',
      ],
      label: (_, { participant }) => `${getName(participant)} asks the other participants`,
      changes(state, { participant }) {
        const outcome = inferOutcome(state)!;
        const participants = state.participants.map((phase, i) =>
          i === participant || (outcome === 'aborted' && phase === 'working') ? outcome : phase,
        );
        return { participants };
      },
      consequence: ({ participants }, { participant }) =>
        `It learns that the transaction is ${participants[participant]}, and releases its locks.`,
    }),
  },
  events: {
    promise: { mark: ['a yes vote', 'ink'] },
    learn: { mark: ['locks released', 'fresh'] },
    ask: { mark: ['locks released', 'fresh'] },
    decide: { mark: ['the decision', 'accent'] },
    silence: { mark: ['the crash', 'danger'] },
  },
  invariants: {
    agreement: ({ participants }) =>
      participants.includes('committed') && participants.includes('aborted')
        ? 'One participant has committed, and another has aborted.'
        : null,
  },
});
