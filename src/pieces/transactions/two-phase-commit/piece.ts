import type { EngineAction } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import { type CommitState, canDecide, commitEngine, isFinished } from './engine.ts';
import listing from './listing.ts';

const ALL = [0, 1, 2];
const CONFIG = { participants: ALL.length, canFail: true };
const PREPARE = [{ type: 'promise', participant: ALL }] as const;
const VOTES = [{ type: 'hear', participant: ALL }] as const;
const OPENING = {
  from: 6,
  prompt: 'The coordinator has all three yes votes. What happens if it crashes now?',
};

/** Finishes the current transaction as far as possible. */
function branchCourse(state: CommitState): EngineAction<typeof commitEngine> | null {
  if (state.hasCrashed)
    return commitEngine.enabled(state).find(({ type }) => type === 'ask') ?? null;
  if (state.decision) return isFinished(state) ? null : { type: 'learn-all' };
  const participant = state.participants.indexOf('working');
  if (participant >= 0) return { type: 'promise', participant };
  if (!canDecide(state)) return { type: 'hear-all' };
  return { type: 'decide', decision: state.hasNoVote ? 'abort' : 'commit' };
}

export default definePiece({
  ...listing,
  figureTitle: 'One transaction, three databases',
  engine: commitEngine,
  runs: {
    'two-phase-commit-outcomes': {
      title: 'A commit, an abort and a crash',
      summary: 'One transaction commits, a no vote aborts the next, and a crash blocks the third.',
      config: { ...CONFIG, hasRounds: true },
      script: {
        prepared: [{ type: 'vote-all', isUnanimous: true }],
        done: [{ type: 'hear-all' }, { type: 'decide', decision: 'commit' }, { type: 'learn-all' }],
        second: [{ type: 'begin' }],
        refused: [{ type: 'vote-all', isUnanimous: false }, { type: 'hear-all' }],
        aborted: [{ type: 'decide', decision: 'abort' }, { type: 'learn-all' }],
        third: [{ type: 'begin' }],
        voted: [{ type: 'vote-all', isUnanimous: true }, { type: 'hear-all' }],
        blocked: [{ type: 'silence' }],
      },
      branchCourse,
      phases: { commit: 0, abort: 'second', crash: 'third' },
      opening: {
        from: 2,
        prompt:
          'All three databases have voted yes, and can commit. What if one votes no, or the coordinator crashes?',
        buttonLabel: 'Run three transactions',
      },
      isNarrated: true,
      poster: 'blocked',
    },
    'two-phase-commit-done': {
      title: 'Two-phase commit without a failure',
      summary: 'All three participants commit. Crash the coordinator at any frame.',
      config: CONFIG,
      script: {
        prepared: PREPARE,
        voted: VOTES,
        decided: [{ type: 'decide', decision: 'commit' }],
        done: [{ type: 'learn', participant: ALL }],
      },
      phases: { prepare: 0, votes: 'prepared', commit: 'decided' },
      opening: { ...OPENING, buttonLabel: 'Commit' },
      poster: 'done',
    },
    'two-phase-commit': {
      title: 'Two-phase commit with a crash',
      config: CONFIG,
      script: { promised: PREPARE, silent: [...VOTES, { type: 'silence' }] },
      phases: { prepare: 0, votes: 'promised' },
      opening: { ...OPENING, buttonLabel: 'Crash the coordinator' },
      poster: 'silent',
    },
  },
  check: {
    coverage: 'partial',
    part: 'the states without a crash',
    reference: 'a TLA+ specification',
    result:
      'With three participants and no crash, this simulation reaches the same number of states, 288, as the model checker TLC finds in the specification TwoPhase.tla.',
    limits:
      'The specification has no crashes, so the comparison does not cover them. No real database was compared.',
  },
  proof: {
    countText: '288 states',
    summary: 'of two-phase commit are counted by both our search and the model checker TLC',
    method:
      'TLC searched every state of the specification TwoPhase.tla, and we search every state of our simulation, with two to five participants and no crash. The number of states and the depth of the search have to be the same.',
    referenceHeading: 'TLC',
    engineHeading: 'Our simulation',
    command: 'npx vitest run src/pieces/transactions/two-phase-commit',
  },
});
