import { isRuleOff, type RuleSettings } from './broken-rules.ts';
import { listChosen } from './chosen.ts';
import { addMessage, listProposals, listUsablePromises, type Promise1b } from './messages.ts';
import { listPromiseQuorums } from './model-config.ts';
import { type ModelConfig, NONE, type Quorum, type SpecAction, type SpecState } from './types.ts';

type ProposeAction = Extract<SpecAction, { type: '2a' }>;
type VoteAction = Extract<SpecAction, { type: '2b' }>;

/** Init of Paxos.tla: no promises, votes or messages. */
export function createInitialState(board: ModelConfig): SpecState {
  const none = Array.from({ length: board.acceptors }, () => NONE);
  return { board, maxBal: none, maxVBal: none, maxVal: none, messages: [] };
}

/**
 * Next of Paxos.tla, with one action per witness (for a proposal, each quorum and each forcing
 * promise in it), so that actions correspond to the states that TLC generates. Includes resending a
 * message.
 */
export function listEnabledActions(state: SpecState): SpecAction[] {
  const { board, maxBal, messages } = state;
  const actions: SpecAction[] = [];
  for (let ballot = 0; ballot < board.ballots; ballot += 1) actions.push({ type: '1a', ballot });
  for (const { type, ballot } of messages) {
    if (type !== '1a') continue;
    for (let acceptor = 0; acceptor < board.acceptors; acceptor += 1) {
      if (ballot > maxBal[acceptor]!) actions.push({ type: '1b', ballot, acceptor });
    }
  }
  for (let ballot = 0; ballot < board.ballots; ballot += 1) {
    actions.push(...listAllowedProposals(state, ballot));
  }
  for (const message of messages) {
    if (message.type !== '2a') continue;
    const { ballot, value } = message;
    for (let acceptor = 0; acceptor < board.acceptors; acceptor += 1) {
      if (mayVote(state, acceptor, ballot)) actions.push({ type: '2b', ballot, acceptor, value });
    }
  }
  const resetType = getResetActionType(state);
  for (let acceptor = 0; resetType && acceptor < board.acceptors; acceptor += 1) {
    if (maxBal[acceptor] !== NONE) actions.push({ type: resetType, acceptor });
  }
  return actions;
}

/** Returns the action that may reset an acceptor's variables in this state, if any. */
function getResetActionType(state: SpecState): 'crash' | 'prune' | null {
  if (isRuleOff(state.board, 'amnesia')) return 'crash';
  return isRuleOff(state.board, 'prune') && listChosen(state).length > 0 ? 'prune' : null;
}

/** An acceptor keeps its promise: it accepts no lower ballot. This is b >= maxBal[a] in Phase2b(a). */
export function mayVote({ board, maxBal }: SpecState, acceptor: number, ballot: number): boolean {
  return isRuleOff(board, 'break-promise') || ballot >= maxBal[acceptor]!;
}

/** Phase2a(b, v) of Paxos.tla: one action for each quorum, and each report that allows the value. */
export function listAllowedProposals(state: SpecState, ballot: number): ProposeAction[] {
  const { board, messages } = state;
  if (!isRuleOff(board, 'equivocate') && listProposals(messages, ballot).length > 0) return [];
  const proposals: ProposeAction[] = [];
  const allowAnyValue = (quorum: Quorum): void => {
    for (let value = 0; value < board.values; value += 1) {
      proposals.push({ type: '2a', ballot, value, quorum, because: NONE });
    }
  };
  if (isRuleOff(board, 'skip-phase-1')) {
    allowAnyValue(0);
    return proposals;
  }
  const promises = listUsablePromises(board, messages, ballot);
  for (const quorum of listPromiseQuorums(board)) {
    const reports = getQuorumPromises(promises, quorum);
    if (reports === null) continue;
    const forcing = listForcingPromises(board, reports);
    if (forcing.length === 0) allowAnyValue(quorum);
    for (const { acceptor, votedValue } of forcing) {
      proposals.push({ type: '2a', ballot, value: votedValue, quorum, because: acceptor });
    }
  }
  return proposals;
}

/** Returns the promises of a quorum's members; `null` if one of them has not promised. */
export function getQuorumPromises(
  promises: readonly Promise1b[],
  quorum: Quorum,
): Promise1b[] | null {
  let missing = quorum;
  for (const { acceptor } of promises) missing &= ~(1 << acceptor);
  return missing === 0 ? promises.filter(({ acceptor }) => (quorum >>> acceptor) & 1) : null;
}

/**
 * Lists the promises that force the proposed value: those that report the highest vote. Empty if
 * none reports a vote, in which case any value is allowed.
 */
export function listForcingPromises(
  board: RuleSettings,
  reports: readonly Promise1b[],
): Promise1b[] {
  if (isRuleOff(board, 'ignore-votes')) return [];
  const voted = reports.filter(({ votedBallot }) => votedBallot !== NONE);
  if (isRuleOff(board, 'copy-any')) return voted;
  const highest = Math.max(...voted.map(({ votedBallot }) => votedBallot));
  return voted.filter(({ votedBallot }) => votedBallot === highest);
}

/** Applies an action without checking it. Returns the same object if nothing changes. */
export function applyAction(state: SpecState, action: SpecAction): SpecState {
  const { board, maxBal, maxVBal, maxVal } = state;
  switch (action.type) {
    case '1a':
      return sendMessage(state, { type: '1a', ballot: action.ballot });
    case '2a':
      return sendMessage(state, { type: '2a', ballot: action.ballot, value: action.value });
    case '1b': {
      const { ballot, acceptor } = action;
      const omitsVotes = isRuleOff(board, 'omit-votes');
      const votedBallot = omitsVotes ? NONE : maxVBal[acceptor]!;
      const votedValue = omitsVotes ? NONE : maxVal[acceptor]!;
      const promise = { type: '1b', ballot, acceptor, votedBallot, votedValue } as const;
      // `one-number` shares one variable for both ballots, so the promise renumbers the stored
      // vote.
      const isRenumbered = isRuleOff(board, 'one-number') && maxVBal[acceptor] !== NONE;
      return {
        board,
        maxBal: maxBal.with(acceptor, ballot),
        maxVBal: isRenumbered ? maxVBal.with(acceptor, ballot) : maxVBal,
        maxVal,
        messages: addMessage(board, state.messages, promise),
      };
    }
    case '2b': {
      const { ballot, acceptor, value } = action;
      return recordVote(sendMessage(state, { type: '2b', ballot, acceptor, value }), action);
    }
    case 'crash':
    case 'prune': {
      const { acceptor } = action;
      return {
        ...state,
        maxBal: maxBal.with(acceptor, NONE),
        maxVBal: maxVBal.with(acceptor, NONE),
        maxVal: maxVal.with(acceptor, NONE),
      };
    }
  }
}

/**
 * Stores a vote in the acceptor's variables and raises `maxBal`. A vote below the stored one leaves
 * that in place, except with `lower-overwrites`.
 */
function recordVote(after: SpecState, { ballot, acceptor, value }: VoteAction): SpecState {
  const { board, maxBal, maxVBal, maxVal } = after;
  const raisesMaxBal =
    !isRuleOff(board, 'vote-no-promise') && !isRuleOff(board, 'lower-overwrites');
  const nextMaxBal = raisesMaxBal ? Math.max(ballot, maxBal[acceptor]!) : maxBal[acceptor]!;
  if (ballot < maxVBal[acceptor]! && !isRuleOff(board, 'lower-overwrites')) return after;
  const same = nextMaxBal === maxBal[acceptor] && ballot === maxVBal[acceptor];
  if (same && value === maxVal[acceptor]) return after;
  return {
    ...after,
    maxBal: maxBal.with(acceptor, nextMaxBal),
    maxVBal: maxVBal.with(acceptor, ballot),
    maxVal: maxVal.with(acceptor, value),
  };
}

function sendMessage(state: SpecState, message: Parameters<typeof addMessage>[2]): SpecState {
  const messages = addMessage(state.board, state.messages, message);
  return messages === state.messages ? state : { ...state, messages };
}
