import { assertLegal, type Engine } from '#core/engine.ts';
import { capitalize } from '#core/format.ts';
import { listMembers } from '../spec/model-config.ts';
import { formatQuorum, memberName, valueName } from '../spec/names.ts';
import { type ModelConfig, NONE, type Quorum } from '../spec/types.ts';

/** Paxos without messages: only the votes and each acceptor's promise. */
export interface VotesState {
  readonly board: ModelConfig;
  /** By acceptor: the ballot it promised, or `NONE`. */
  readonly maxBal: readonly number[];
  /** By acceptor and ballot: the value it voted for, or `NONE`. */
  readonly votes: readonly (readonly number[])[];
}

export type VotesAction =
  /** Raises `maxBal` to the ballot. */
  | { readonly type: 'raise'; readonly acceptor: number; readonly ballot: number }
  | ({ readonly type: 'vote' } & Vote & Witness);

export interface Vote {
  readonly acceptor: number;
  readonly ballot: number;
  readonly value: number;
}

/** Evidence that a value is safe. TLC generates a state for each witness, so each is an action. */
export interface Witness {
  readonly quorum: Quorum;
  /**
   * Ballot with a vote for the value, after which no quorum member voted below the new vote's
   * ballot; `NONE` if none voted below it at all. In Ballot.tla it need not be an earlier ballot.
   */
  readonly settled: number;
  /** Quorum member that voted for the value in `settled`; `NONE` if `settled` is. */
  readonly because: number;
}

export interface VotesEvent {
  readonly kind: 'raise' | 'vote';
  readonly action: VotesAction;
}

export type VotesEngine = Engine<ModelConfig, VotesState, VotesAction, VotesEvent>;

/** Encodes a state. Within one model, equal keys mean equal states. */
export function getVotesKey({ maxBal, votes }: VotesState): string {
  return String.fromCharCode(...maxBal.map((b) => b + 1), ...votes.flat().map((v) => v + 1));
}

/**
 * The common part of `ShowsSafeAt` (Voting.tla) and `Safe` (Ballot.tla): quorums whose
 * members all have a `maxBal` of at least `promised`, and a ballot below `end`, after
 * which none of them voted below the vote's own, and in which one voted for the value.
 */
export function listWitnesses(
  { board, maxBal, votes }: VotesState,
  { ballot, value }: Vote,
  { promised, end }: { readonly promised: number; readonly end: number },
): Witness[] {
  const witnesses: Witness[] = [];
  for (const quorum of board.quorums1) {
    const members = listMembers(quorum);
    if (members.some((acceptor) => maxBal[acceptor]! < promised)) continue;
    const latest = Math.max(
      ...members.map((acceptor) =>
        votes[acceptor]!.findLastIndex((v, b) => v !== NONE && b < ballot),
      ),
    );
    if (latest === NONE) witnesses.push({ quorum, settled: NONE, because: NONE });
    for (let settled = Math.max(latest, 0); settled < end; settled += 1) {
      for (const because of members) {
        if (votes[because]![settled] === value) witnesses.push({ quorum, settled, because });
      }
    }
  }
  return witnesses;
}

/** Returns a refusal if the ballot has a vote for another value, otherwise `null`. */
export function checkConflictingVote(
  { votes }: VotesState,
  { ballot, value }: Vote,
): string | null {
  const acceptor = votes.findIndex((cast) => cast[ballot] !== NONE && cast[ballot] !== value);
  if (acceptor < 0) return null;
  const otherValue = valueName(votes[acceptor]![ballot]!);
  return `${memberName(acceptor)} voted for ${otherValue} in ballot ${ballot}, and a ballot has one value.`;
}

function checkAgreement({ board, votes }: VotesState): string | null {
  let first: { value: number; description: string } | null = null;
  for (let ballot = 0; ballot < board.ballots; ballot += 1) {
    for (let value = 0; value < board.values; value += 1) {
      const quorum = board.quorums2.find((q) =>
        listMembers(q).every((acceptor) => votes[acceptor]![ballot] === value),
      );
      if (quorum === undefined) continue;
      const description = `${valueName(value)} is chosen in ballot ${ballot} by ${formatQuorum(quorum)}`;
      if (first && first.value !== value)
        return capitalize(`${first.description}, and ${description}.`);
      first ??= { value, description };
    }
  }
  return null;
}

function applyAction(state: VotesState, { acceptor, ballot, ...action }: VotesAction): VotesState {
  const { board, votes } = state;
  const maxBal = state.maxBal.with(acceptor, ballot);
  if (action.type === 'raise') return { board, maxBal, votes };
  const { value } = action;
  return { board, maxBal, votes: votes.with(acceptor, votes[acceptor]!.with(ballot, value)) };
}

function describeAction({ acceptor, ballot, ...action }: VotesAction): string {
  return action.type === 'raise'
    ? `${memberName(acceptor)} promises ballot ${ballot}`
    : `${memberName(acceptor)} votes for ${valueName(action.value)} in ballot ${ballot}`;
}

function listAllVotes({ acceptors, values, ballots }: ModelConfig): Vote[] {
  const votes: Vote[] = [];
  for (let acceptor = 0; acceptor < acceptors; acceptor += 1) {
    for (let ballot = 0; ballot < ballots; ballot += 1) {
      for (let value = 0; value < values; value += 1) votes.push({ acceptor, ballot, value });
    }
  }
  return votes;
}

function checkRanges(
  { acceptors, values, ballots }: ModelConfig,
  action: VotesAction,
): string | null {
  const within = (n: number, size: number) => Number.isInteger(n) && n >= 0 && n < size;
  if (!within(action.acceptor, acceptors)) return `There is no member R${action.acceptor}.`;
  if (!within(action.ballot, ballots)) return `There is no ballot ${action.ballot}.`;
  if (action.type === 'vote' && !within(action.value, values)) {
    return `There is no value ${action.value}.`;
  }
  return null;
}

/** Rules in which Voting.tla and Ballot.tla differ. */
export interface VotingRules {
  /**
   * Returns the reason that the acceptor may not vote, apart from the value's safety; otherwise
   * `null`.
   */
  checkVote(state: VotesState, vote: Vote): string | null;
  listSafetyWitnesses(state: VotesState, vote: Vote): readonly Witness[];
}

/** Creates an engine without messages. `board.broken` is ignored. */
export function createVotesEngine({ checkVote, listSafetyWitnesses }: VotingRules): VotesEngine {
  const checkPreconditions = (state: VotesState, action: VotesAction): string | null => {
    if (action.type === 'raise') {
      const promisedBallot = state.maxBal[action.acceptor]!;
      if (promisedBallot < action.ballot) return null;
      return `${memberName(action.acceptor)} promised ballot ${promisedBallot} already.`;
    }
    const refusal = checkVote(state, action);
    if (refusal !== null) return refusal;
    const { quorum, settled, because } = action;
    const hasWitness = listSafetyWitnesses(state, action).some(
      (w) => w.quorum === quorum && w.settled === settled && w.because === because,
    );
    const claim = `${valueName(action.value)} is safe in ballot ${action.ballot}`;
    return hasWitness ? null : `${capitalize(formatQuorum(quorum))} cannot show that ${claim}.`;
  };
  const enabled = (state: VotesState): VotesAction[] => {
    const actions: VotesAction[] = [];
    state.maxBal.forEach((promisedBallot, acceptor) => {
      for (let ballot = promisedBallot + 1; ballot < state.board.ballots; ballot += 1) {
        actions.push({ type: 'raise', acceptor, ballot });
      }
    });
    for (const vote of listAllVotes(state.board)) {
      if (checkVote(state, vote) !== null) continue;
      for (const witness of listSafetyWitnesses(state, vote)) {
        actions.push({ type: 'vote', ...vote, ...witness });
      }
    }
    return actions;
  };
  const engine: VotesEngine = {
    init: (board) => ({
      board,
      maxBal: Array.from({ length: board.acceptors }, () => NONE),
      votes: Array.from({ length: board.acceptors }, () =>
        Array.from({ length: board.ballots }, () => NONE),
      ),
    }),
    enabled,
    refusalReason: (state, action) =>
      checkRanges(state.board, action) ?? checkPreconditions(state, action),
    step(state, action) {
      assertLegal(engine, state, action);
      return { state: applyAction(state, action), events: [{ kind: action.type, action }] };
    },
    caption: (_, [event]) =>
      event ? `${describeAction(event.action)}.` : 'Nobody has promised or voted yet.',
    describe: (_, action) => describeAction(action),
    invariants: { agreement: checkAgreement },
    markKinds: [
      { id: 'raise', label: 'promises', tone: 'ink' },
      { id: 'vote', label: 'votes', tone: 'fresh' },
    ],
    markKind: ([event]) => event?.kind ?? null,
    stepSizes: [{ id: 'move', label: 'Move' }],
    stepSize: () => 0,
  };
  return engine;
}
