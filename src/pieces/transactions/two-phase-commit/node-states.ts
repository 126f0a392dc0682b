import { type CommitState, getName, isInDoubt, OUTCOMES } from './engine.ts';

/** Row of the state table. */
export interface NodeState {
  readonly name: string;
  readonly status: string;
  readonly detail: string;
  readonly isFailure: boolean;
}

const PHASE_TEXTS = {
  working: { status: 'working', detail: 'can abort' },
  promised: { status: 'prepared', detail: 'locks held' },
  committed: { status: 'committed', detail: 'no locks' },
  aborted: { status: 'aborted', detail: 'no locks' },
};

export function listNodeStates(state: CommitState): readonly NodeState[] {
  const { participants, arrived, decision, hasCrashed, hasNoVote } = state;
  const yesVotes = arrived.filter(Boolean).length;
  const votes = hasNoVote
    ? `${yesVotes} yes, ${arrived.length - yesVotes} no`
    : `${yesVotes} of ${arrived.length} votes`;
  return [
    {
      name: 'Coordinator',
      status: hasCrashed ? 'crashed' : votes,
      detail: decision ? OUTCOMES[decision] : 'undecided',
      isFailure: hasCrashed,
    },
    ...participants.map((phase, i) => ({
      name: getName(i),
      ...PHASE_TEXTS[phase],
      ...(isInDoubt(state, i) && { status: 'in doubt' }),
      isFailure: isInDoubt(state, i),
    })),
  ];
}
