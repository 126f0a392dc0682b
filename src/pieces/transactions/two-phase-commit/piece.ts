import * as v from 'valibot';
import { formatList } from '#core/format.ts';
import { definePiece } from '../../kit/piece.ts';
import { createPieceTables, indexFields } from '../../kit/tables.ts';

export interface CommitConfig {
  readonly participants: number;
  /** Whether the coordinator can fail; `TwoPhase.tla` has no failures. */
  readonly canFail: boolean;
}

type Phase = 'working' | 'promised' | 'committed' | 'aborted';
export interface CommitState {
  readonly config: CommitConfig;
  readonly participants: readonly Phase[];
  /** By participant: whether its yes vote was sent. */
  readonly sent: readonly boolean[];
  /** By participant: whether the coordinator has received its yes vote. */
  readonly arrived: readonly boolean[];
  readonly decision: 'commit' | 'abort' | null;
  /** Whether the coordinator has failed. */
  readonly isSilent: boolean;
}

const { row, engine } = createPieceTables<CommitConfig, CommitState>();
const PARTICIPANT = indexFields('participant');
const getName = (participant: number): string => String.fromCharCode(65 + participant);
const SILENT = 'The coordinator is silent.';
const DECIDED = 'The decision has been made.';
const OUTCOMES = { commit: 'committed', abort: 'aborted' } as const;
const setPhase = ({ participants }: CommitState, participant: number, phase: Phase) => ({
  participants: participants.with(participant, phase),
});

/** Returns the outcome of the cooperative termination protocol; `null` if all are uncertain. */
export function inferOutcome({ participants }: CommitState): 'committed' | 'aborted' | null {
  if (participants.includes('committed')) return 'committed';
  return participants.some((phase) => phase !== 'promised') ? 'aborted' : null;
}
/** Tests whether some participant has voted yes and still holds its locks. */
export const isLocked = ({ participants }: CommitState): boolean =>
  participants.includes('promised');

const refuseSecondVote = ({ participants }: CommitState, participant: number) =>
  participants[participant] !== 'working' && `${getName(participant)} has answered already.`;

export const commitEngine = engine({
  init: (config) => ({
    config,
    participants: Array(config.participants).fill('working'),
    sent: Array(config.participants).fill(false),
    arrived: Array(config.participants).fill(false),
    decision: null,
    isSilent: false,
  }),
  indexBounds: ({ participants }) => ({ participant: participants.length }),
  introduction: ({ participants }) =>
    `${formatList(participants.map((_, each) => getName(each)))} each have a part of one change. All of them shall commit it, or none.`,
  actions: {
    promise: row(PARTICIPANT, {
      refusals: (state, { participant }) => [refuseSecondVote(state, participant)],
      label: (_, { participant }) => `${getName(participant)} promises to commit`,
      changes: (state, { participant }) => ({
        ...setPhase(state, participant, 'promised'),
        sent: state.sent.with(participant, true),
      }),
      consequence: () => 'From here on it cannot go back, and keeps its rows locked.',
    }),
    refuse: row(PARTICIPANT, {
      refusals: (state, { participant }) => [refuseSecondVote(state, participant)],
      label: (_, { participant }) => `${getName(participant)} refuses`,
      changes: (state, { participant }) => setPhase(state, participant, 'aborted'),
      consequence: () => 'It has nothing to wait for.',
    }),
    hear: row(PARTICIPANT, {
      refusals: ({ sent, arrived, decision, isSilent }, { participant }) => [
        isSilent && SILENT,
        (!sent[participant] || arrived[participant]) && 'No promise is on its way.',
        decision && DECIDED,
      ],
      label: (_, { participant }) => `The promise of ${getName(participant)} arrives`,
      changes: ({ arrived }, { participant }) => ({ arrived: arrived.with(participant, true) }),
    }),
    decide: row(
      { decision: v.picklist(['commit', 'abort']) },
      {
        candidates: () => [{ decision: 'commit' }, { decision: 'abort' }] as const,
        refusals: (state, { decision }) => [
          state.isSilent && SILENT,
          state.decision && DECIDED,
          decision === 'commit' && state.arrived.includes(false) && 'A promise is missing.',
        ],
        label: (_, { decision }) => `The coordinator decides to ${decision}`,
        changes: (_, { decision }) => ({ decision }),
        consequence: () => 'It writes that down.',
      },
    ),
    learn: row(PARTICIPANT, {
      refusals: ({ decision, participants, isSilent }, { participant }) => [
        isSilent && SILENT,
        !decision && 'Nothing has been decided.',
        decision &&
          participants[participant] === OUTCOMES[decision] &&
          `${getName(participant)} knows it already.`,
      ],
      label: (_, { participant }) => `The decision reaches ${getName(participant)}`,
      changes: (state, { participant }) => setPhase(state, participant, OUTCOMES[state.decision!]),
      consequence: (_, { participant }) => `Now ${getName(participant)} unlocks its rows.`,
    }),
    /** Fails the coordinator. Its messages in transit are lost. */
    silence: {
      refusals: ({ config, isSilent }) => [(isSilent || !config.canFail) && SILENT],
      label: () => 'The coordinator falls silent',
      changes: () => ({ isSilent: true }),
      consequence(state) {
        if (!isLocked(state)) return 'Nobody has to wait for it.';
        return inferOutcome(state)
          ? 'Whoever has promised can ask the others, and one of them can tell.'
          : 'All have promised. Each can ask the others, and each will hear: I don’t know either.';
      },
    },
    /** Cooperative termination: adopts a peer's outcome. If a peer has not voted, both abort. */
    ask: row(PARTICIPANT, {
      refusals: (state, { participant }) => [
        !state.isSilent && 'The coordinator will tell.',
        state.participants[participant] !== 'promised' && `${getName(participant)} is not waiting.`,
        !inferOutcome(state) && 'Each of the others says: I don’t know either.',
      ],
      label: (_, { participant }) => `${getName(participant)} asks the others`,
      changes(state, { participant }) {
        const outcome = inferOutcome(state)!;
        const participants = state.participants.map((phase, each) =>
          each === participant || (outcome === 'aborted' && phase === 'working') ? outcome : phase,
        );
        return { participants };
      },
      consequence: ({ participants }, { participant }) =>
        `One of them can tell: it has ${participants[participant]}.`,
    }),
  },
  events: {
    promise: { mark: ['a promise', 'ink'] },
    learn: { mark: ['a participant is done', 'fresh'] },
    ask: { mark: ['a participant is done', 'fresh'] },
    decide: { mark: ['the decision', 'accent'] },
    silence: { mark: ['silence', 'danger'] },
  },
  invariants: {
    agreement: ({ participants }) =>
      participants.includes('committed') && participants.includes('aborted')
        ? 'One participant has committed, and another has aborted.'
        : null,
  },
});

const ALL = [0, 1, 2];
const config = { participants: ALL.length, canFail: true };
export default definePiece({
  id: 'two-phase-commit',
  title: 'Two-phase commit: who is left waiting',
  question: 'Everybody has promised. The one who decides is gone.',
  searchTitle: 'Two-phase commit (2PC): who is left waiting',
  description:
    'Two-phase commit (2PC): everybody has promised, and the coordinator is gone. See who is left waiting, and why a prepared transaction keeps its locks.',
  words:
    '2PC, prepared transaction, XA, in doubt, pg_prepared_xacts, locks never released, coordinator, saga, distributed transaction, max_prepared_transactions',
  published: '2026-12-24',
  order: 1,
  topic: 'flp',
  isDestructive: true,
  lesson: 'A promise can’t be taken back, and who knows the answer is gone.',
  articleTeaser:
    'The coordinator looks dead, and may only be slow. No protocol can tell the two apart.',
  panelHeight: 76,
  engine: commitEngine,
  runs: {
    'two-phase-commit': {
      config,
      script: {
        promised: [{ type: 'promise', participant: ALL }],
        silent: [{ type: 'hear', participant: ALL }, { type: 'silence' }],
      },
      opening: {
        from: 6,
        prompt: 'All three have promised. What if the one who decides falls silent now?',
        buttonLabel: 'Pull the plug',
      },
      next: { buttonLabel: 'See it end well', scenario: 'two-phase-commit-done', from: 6 },
      poster: 'silent',
    },
    'two-phase-commit-done': {
      title: 'Two-phase commit without a failure',
      summary: 'Everybody learns the decision. Pull the plug at any moment before that.',
      config,
      script: {
        decided: [
          { type: 'promise', participant: ALL },
          { type: 'hear', participant: ALL },
          { type: 'decide', decision: 'commit' },
        ],
        done: [{ type: 'learn', participant: ALL }],
      },
      poster: 'done',
    },
  },
  proof: {
    countText: '288 states',
    summary: 'of two-phase commit, as the model checker TLC counts them',
    method:
      'The specification TwoPhase.tla and our engine were searched for every state, with two to five participants, without a failure. The number of states and the longest of the shortest ways to one have to be the same.',
    referenceHeading: 'TLC',
    engineHeading: 'Our engine',
    command: 'npx vitest run src/pieces/transactions/two-phase-commit',
  },
});
