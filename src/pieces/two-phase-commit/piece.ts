import * as v from 'valibot';
import { nonNegativeInteger } from '../../lab/action.ts';
import { createScriptedCourse } from '../../lab/engine.ts';
import { createEngineTables } from '../../lab/engine-tables.ts';
import { formatList } from '../../lab/format.ts';
import { afterActions, definePiece } from '../piece.ts';

export interface CommitConfig {
  readonly participants: number;
  /** Whether the coordinator can fail; `TwoPhase.tla` has no failures. */
  readonly canFail: boolean;
}

export interface CommitState {
  readonly config: CommitConfig;
  readonly participants: readonly ('working' | 'promised' | 'committed' | 'aborted')[];
  /** By participant: whether its yes vote was sent. */
  readonly sent: readonly boolean[];
  /** By participant: whether the coordinator has received its yes vote. */
  readonly arrived: readonly boolean[];
  readonly decision: 'commit' | 'abort' | null;
  /** Whether the coordinator has failed. */
  readonly isSilent: boolean;
}
type CommitEvent = {
  readonly kind: 'promised' | 'refused' | 'arrived' | 'decided' | 'learnt' | 'asked' | 'silent';
  readonly participant?: number;
};

const { row, engine } = createEngineTables<CommitConfig, CommitState, CommitEvent>();
const PARTICIPANT = { participant: nonNegativeInteger };
const getName = (participant: number): string => String.fromCharCode(65 + participant);
const SILENT = 'The coordinator is silent.';
const setPhase = (
  state: CommitState,
  participant: number,
  phase: CommitState['participants'][number],
) => state.participants.with(participant, phase);

/** Returns the outcome of the cooperative termination protocol; `null` if all are uncertain. */
export function inferOutcome({ participants }: CommitState): 'committed' | 'aborted' | null {
  if (participants.includes('committed')) return 'committed';
  return participants.some((phase) => phase !== 'promised') ? 'aborted' : null;
}
/** Tests whether some participant has voted yes and still holds its locks. */
export const isLocked = ({ participants }: CommitState): boolean =>
  participants.includes('promised');

/** Refuses a second vote of a participant. */
const refuseSecondVote = (
  { participants }: CommitState,
  { participant }: { readonly participant: number },
): string | null =>
  participants[participant] === 'working' ? null : `${getName(participant)} has answered already.`;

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
  actions: {
    promise: row(PARTICIPANT, {
      refusal: refuseSecondVote,
      label: (_, { participant }) => `${getName(participant)} promises to commit`,
      apply: (state, { participant }) => ({
        state: {
          ...state,
          participants: setPhase(state, participant, 'promised'),
          sent: state.sent.with(participant, true),
        },
        events: [{ kind: 'promised', participant }],
      }),
    }),
    refuse: row(PARTICIPANT, {
      refusal: refuseSecondVote,
      label: (_, { participant }) => `${getName(participant)} refuses`,
      apply: (state, { participant }) => ({
        state: { ...state, participants: setPhase(state, participant, 'aborted') },
        events: [{ kind: 'refused', participant }],
      }),
    }),
    hear: row(PARTICIPANT, {
      refusal({ sent, arrived, decision, isSilent }, { participant }) {
        if (isSilent) return SILENT;
        if (!sent[participant] || arrived[participant]) return 'No promise is on its way.';
        return decision ? 'The decision has been made.' : null;
      },
      label: (_, { participant }) => `The promise of ${getName(participant)} arrives`,
      apply: (state, { participant }) => ({
        state: { ...state, arrived: state.arrived.with(participant, true) },
        events: [{ kind: 'arrived', participant }],
      }),
    }),
    decide: row(
      { decision: v.picklist(['commit', 'abort']) },
      {
        candidates: () => [{ decision: 'commit' }, { decision: 'abort' }] as const,
        refusal({ arrived, decision: previousDecision, isSilent }, { decision }) {
          if (isSilent) return SILENT;
          if (previousDecision) return 'The decision has been made.';
          return decision === 'abort' || arrived.every(Boolean) ? null : 'A promise is missing.';
        },
        label: (_, { decision }) => `The coordinator decides to ${decision}`,
        apply: (state, { decision }) => ({
          state: { ...state, decision },
          events: [{ kind: 'decided' }],
        }),
      },
    ),
    learn: row(PARTICIPANT, {
      refusal({ decision, participants, isSilent }, { participant }) {
        if (isSilent) return SILENT;
        const end = decision === 'commit' ? 'committed' : 'aborted';
        if (!decision) return 'Nothing has been decided.';
        return participants[participant] === end
          ? `${getName(participant)} knows it already.`
          : null;
      },
      label: (_, { participant }) => `The decision reaches ${getName(participant)}`,
      apply: (state, { participant }) => ({
        state: {
          ...state,
          participants: setPhase(
            state,
            participant,
            state.decision === 'commit' ? 'committed' : 'aborted',
          ),
        },
        events: [{ kind: 'learnt', participant }],
      }),
    }),
    /** Fails the coordinator. Its messages in transit are lost. */
    silence: {
      refusal: ({ config, isSilent }) => (config.canFail && !isSilent ? null : SILENT),
      label: () => 'The coordinator falls silent',
      apply: (state) => ({ state: { ...state, isSilent: true }, events: [{ kind: 'silent' }] }),
    },
    /** Cooperative termination: adopts a peer's outcome. If a peer has not voted, both abort. */
    ask: row(PARTICIPANT, {
      refusal(state, { participant }) {
        if (!state.isSilent) return 'The coordinator will tell.';
        if (state.participants[participant] !== 'promised')
          return `${getName(participant)} is not waiting.`;
        return inferOutcome(state) ? null : 'Each of the others says: I don’t know either.';
      },
      label: (_, { participant }) => `${getName(participant)} asks the others`,
      apply(state, { participant }) {
        const outcome = inferOutcome(state)!;
        const participants = state.participants.map((phase, each) =>
          each === participant || (outcome === 'aborted' && phase === 'working') ? outcome : phase,
        );
        return { state: { ...state, participants }, events: [{ kind: 'asked', participant }] };
      },
    }),
  },
  events: {
    promised: { mark: ['a promise', 'ink'] },
    learnt: { mark: ['a participant is done', 'fresh'] },
    asked: { mark: ['a participant is done', 'fresh'] },
    decided: { mark: ['the decision', 'accent'] },
    silent: { mark: ['silence', 'danger'] },
  },
  stepSizes: { step: 'Step' },
  caption(state, [event]) {
    const name = getName(event?.participant ?? 0);
    switch (event?.kind) {
      case 'promised':
        return `${name} promises to commit. From here on it cannot go back, and keeps its rows locked.`;
      case 'refused':
        return `${name} refuses, and is done.`;
      case 'arrived':
        return `The promise of ${name} arrives.`;
      case 'decided':
        return `The coordinator decides to ${state.decision}, and writes it down.`;
      case 'learnt':
        return `${name} learns the decision, and unlocks its rows.`;
      case 'asked':
        return `${name} asks the others, and one of them can tell: it has ${state.participants[event.participant!]}.`;
      case 'silent':
        return describeFailure(state);
      default:
        return `${formatList(state.participants.map((_, each) => getName(each)))} each have a part of one change. All of them shall commit it, or none.`;
    }
  },
  invariants: {
    agreement: ({ participants }) =>
      participants.includes('committed') && participants.includes('aborted')
        ? 'One participant has committed, and another has aborted.'
        : null,
  },
});

function describeFailure(state: CommitState): string {
  if (!isLocked(state)) return 'The coordinator falls silent. Nobody has to wait for it.';
  return inferOutcome(state)
    ? 'The coordinator falls silent. Whoever has promised can ask the others, and one of them can tell.'
    : 'The coordinator falls silent. All have promised. Each can ask the others, and each will hear: I don’t know either.';
}

const ALL = [0, 1, 2];
const promises = ALL.map((participant) => ({ type: 'promise', participant }) as const);
const arrivals = ALL.map((participant) => ({ type: 'hear', participant }) as const);
const config = { participants: ALL.length, canFail: true };
export const twoPhaseCommit = definePiece({
  id: 'two-phase-commit',
  title: 'Two-phase commit: who is left waiting',
  question: 'Everybody has promised. The one who decides is gone.',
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
      course: createScriptedCourse([...promises, ...arrivals, { type: 'silence' }]),
      labels: { promised: afterActions(3), silent: afterActions(7) },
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
      course: createScriptedCourse([
        ...promises,
        ...arrivals,
        { type: 'decide', decision: 'commit' },
        ...ALL.map((participant) => ({ type: 'learn', participant }) as const),
      ]),
      labels: { decided: afterActions(7), done: afterActions(10) },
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
    command: 'npx vitest run src/pieces/two-phase-commit',
  },
});
