import {
  listPromises,
  listProposals,
  type Promise1b,
} from '../../../paxos/engine/spec/messages.ts';
import { specEngine } from '../../../paxos/engine/spec/paxos.ts';
import { listAllowedProposals, listForcingPromises } from '../../../paxos/engine/spec/rules.ts';
import type { SpecAction, SpecState } from '../../../paxos/engine/spec/types.ts';
import { getTermRecord } from '../derived.ts';
import { raftEngine } from '../engine.ts';
import type { RaftAction, RaftEvent, RaftState } from '../types.ts';
import type { RaftVsPaxosAction, RaftVsPaxosConfig, RaftVsPaxosState } from './types.ts';

interface ProtocolStep<State, Effect> {
  readonly state: State;
  readonly effects: readonly Effect[];
}

/** Applies the Raft actions that correspond to `action`, skipping illegal ones. */
export function stepRaft(
  { raft, config }: RaftVsPaxosState,
  action: RaftVsPaxosAction,
): ProtocolStep<RaftState, RaftEvent> {
  let state = raft;
  const effects: RaftEvent[] = [];
  const tryApply = (move: RaftAction): boolean => {
    if (raftEngine.refusalReason(state, move) !== null) return false;
    const step = raftEngine.step(state, move);
    state = step.state;
    effects.push(...step.events);
    return true;
  };
  const { server } = action;
  switch (action.type) {
    case 'stand':
      tryApply({ type: 'timeout', server });
      break;
    case 'answer':
      tryApply({ ...action, type: 'request-vote' });
      break;
    case 'lead':
      if (tryApply({ type: 'become-leader', server }) && writesOnElection(state, server, config)) {
        tryApply({ type: 'client-request', server });
      }
      break;
    case 'take':
      replicateLog(state, action, tryApply);
  }
  return { state, effects };
}

const writesOnElection = (
  { servers }: RaftState,
  server: number,
  { ownEntry }: RaftVsPaxosConfig,
): boolean => ownEntry || servers[server]!.log.length === 0;

function replicateLog(
  state: RaftState,
  { server, term, from }: Extract<RaftVsPaxosAction, { type: 'take' }>,
  tryApply: (move: RaftAction) => boolean,
): void {
  const upTo = getTermRecord(state, term, from).leaderLog?.length;
  // The term has no Raft leader, but the receiver still updates its term.
  if (upTo === undefined) tryApply({ type: 'request-vote', server, term, from });
  else if (tryApply({ type: 'append-entries', server, term, from, after: 0, upTo })) {
    tryApply({ type: 'advance-commit', server: from, upTo });
  }
}

/** Applies the Paxos actions that correspond to `action`, skipping illegal ones. */
export function stepPaxos(
  { raft, paxos }: RaftVsPaxosState,
  action: RaftVsPaxosAction,
): ProtocolStep<SpecState, SpecAction> {
  let state = paxos;
  const effects: SpecAction[] = [];
  const tryApply = (move: SpecAction): void => {
    if (specEngine.refusalReason(state, move) !== null) return;
    state = specEngine.step(state, move).state;
    effects.push(move);
  };
  const { server: acceptor } = action;
  const { term } = raft.servers[acceptor]!;
  switch (action.type) {
    case 'stand':
      tryApply({ type: '1a', ballot: term });
      tryApply({ type: '1b', ballot: term, acceptor });
      break;
    case 'answer':
      tryApply({ type: '1b', ballot: action.term - 1, acceptor });
      break;
    case 'lead': {
      const isCandidate = term > 0 && getTermRecord(raft, term, acceptor).voteRequest !== null;
      const proposal = isCandidate && findProposal(paxos, acceptor, term - 1);
      if (!proposal) break;
      tryApply(proposal);
      tryApply({ type: '2b', ballot: term - 1, acceptor, value: proposal.value });
      break;
    }
    case 'take': {
      const ballot = action.term - 1;
      for (const { value } of listProposals(paxos.messages, ballot)) {
        const voted = paxos.maxVBal[acceptor] === ballot;
        if (!voted) tryApply({ type: '2b', ballot, acceptor, value });
      }
    }
  }
  return { state, effects };
}

/**
 * Returns the leader’s 2a proposal once a quorum has promised: its own value unless another is
 * forced.
 */
function findProposal(paxos: SpecState, leader: number, ballot: number) {
  const value = findForcingPromise(paxos, ballot)?.votedValue ?? leader;
  return listAllowedProposals(paxos, ballot).find((proposal) => proposal.value === value);
}

/** Returns the promise with the highest reported vote, whose value the leader must propose. */
export function findForcingPromise(
  { board, messages }: SpecState,
  ballot: number,
): Promise1b | undefined {
  return listForcingPromises(board, listPromises(messages, ballot))[0];
}
