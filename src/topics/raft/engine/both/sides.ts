import {
  listPromises,
  listProposals,
  type Promise1b,
} from '../../../paxos/engine/spec/messages.ts';
import { specEngine } from '../../../paxos/engine/spec/paxos.ts';
import { listAllowedProposals, listForcingPromises } from '../../../paxos/engine/spec/rules.ts';
import type { SpecAction, SpecState } from '../../../paxos/engine/spec/types.ts';
import { candidacyOf } from '../derived.ts';
import { raftEngine } from '../engine.ts';
import type { RaftAction, RaftEvent, RaftState } from '../types.ts';
import type { BothAction, BothConfig, BothState } from './types.ts';

interface Played<State, Done> {
  readonly state: State;
  readonly done: readonly Done[];
}

/** What an action comes to under the rules of Raft. */
export function playRaft(
  { raft, config }: BothState,
  action: BothAction,
): Played<RaftState, RaftEvent> {
  let state = raft;
  const done: RaftEvent[] = [];
  const take = (move: RaftAction): boolean => {
    if (raftEngine.refusalReason(state, move) !== null) return false;
    const step = raftEngine.step(state, move);
    state = step.state;
    done.push(...step.events);
    return true;
  };
  const { server } = action;
  switch (action.type) {
    case 'stand':
      take({ type: 'timeout', server });
      break;
    case 'answer':
      take({ ...action, type: 'request-vote' });
      break;
    case 'lead':
      if (take({ type: 'become-leader', server }) && writes(state, server, config)) {
        take({ type: 'client-request', server });
      }
      break;
    case 'take':
      takeAll(state, action, take);
  }
  return { state, done };
}

const writes = ({ servers }: RaftState, server: number, { ownEntry }: BothConfig): boolean =>
  ownEntry || servers[server]!.log.length === 0;

function takeAll(
  state: RaftState,
  { server, term, from }: Extract<BothAction, { type: 'take' }>,
  take: (move: RaftAction) => boolean,
): void {
  const upTo = candidacyOf(state, term, from).book?.length;
  // Nobody leads there, but its receiver hears of the term all the same.
  if (upTo === undefined) take({ type: 'request-vote', server, term, from });
  else if (take({ type: 'append-entries', server, term, from, after: 0, upTo })) {
    take({ type: 'advance-commit', server: from, upTo });
  }
}

/** What an action comes to under the rules of Paxos. */
export function playPaxos(
  { raft, paxos }: BothState,
  action: BothAction,
): Played<SpecState, SpecAction> {
  let state = paxos;
  const done: SpecAction[] = [];
  const take = (move: SpecAction): void => {
    if (specEngine.refusalReason(state, move) !== null) return;
    state = specEngine.step(state, move).state;
    done.push(move);
  };
  const { server: acceptor } = action;
  const { term } = raft.servers[acceptor]!;
  switch (action.type) {
    case 'stand':
      take({ type: '1a', ballot: term });
      take({ type: '1b', ballot: term, acceptor });
      break;
    case 'answer':
      take({ type: '1b', ballot: action.term - 1, acceptor });
      break;
    case 'lead': {
      const stood = term > 0 && candidacyOf(raft, term, acceptor).asked !== null;
      const proposal = stood && proposalOf(paxos, acceptor, term - 1);
      if (!proposal) break;
      take(proposal);
      take({ type: '2b', ballot: term - 1, acceptor, value: proposal.value });
      break;
    }
    case 'take': {
      const ballot = action.term - 1;
      for (const { value } of listProposals(paxos.messages, ballot)) {
        const voted = paxos.maxVBal[acceptor] === ballot;
        if (!voted) take({ type: '2b', ballot, acceptor, value });
      }
    }
  }
  return { state, done };
}

/** What the leader of a ballot proposes once enough have promised: its own value where it may. */
function proposalOf(paxos: SpecState, leader: number, ballot: number) {
  const value = latestReport(paxos, ballot)?.votedValue ?? leader;
  return listAllowedProposals(paxos, ballot).find((proposal) => proposal.value === value);
}

/** The latest vote that was reported to the leader of a ballot; it has to propose that. */
export function latestReport(
  { board, messages }: SpecState,
  ballot: number,
): Promise1b | undefined {
  return listForcingPromises(board, listPromises(messages, ballot))[0];
}
