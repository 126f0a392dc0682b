import { range } from 'd3-array';
import {
  countPromises,
  findHighestReport,
  getLeader,
  getLearnedValue,
  getReplySenders,
  isBallotStarted,
  isCrashed,
  listCountedQuorums,
  listProposedValues,
  listReceivedPromises,
  listVoters,
} from '../../engine/game/messages.ts';
import { formatMembers, memberName, valueName } from '../../engine/game/names.ts';
import { listProposableValues } from '../../engine/game/protocol.ts';
import { rules } from '../../engine/game/rules.ts';
import type { GameAction, GameState } from '../../engine/game/types.ts';
import { listChosen } from '../../engine/spec/chosen.ts';
import { getMinQuorumSize, listMembers } from '../../engine/spec/model-config.ts';
import { NONE } from '../../engine/spec/types.ts';
import type { Wordings } from '../grid/grid-view.ts';
import { hasPhase1 } from './board-view.ts';

/** Acceptors that sent the same reply. */
interface ReplyView {
  readonly members: string;
  readonly text: string;
  /** Whether the reply reports the highest ballot of all. */
  readonly isHighest: boolean;
}

interface ProposalOption {
  readonly value: number;
  readonly action: GameAction;
  readonly isLegal: boolean;
  readonly isProposed: boolean;
}

/** Knowledge and choices of one ballot's proposer. */
export interface ProposerView {
  readonly title: string;
  readonly status: string;
  readonly replies: readonly ReplyView[];
  /** Text in place of `replies` if there are none. */
  readonly emptyText: string;
  /** Text above the options. */
  readonly prompt: string;
  readonly options: readonly ProposalOption[];
  /** Whether some value may be proposed now. */
  readonly isReady: boolean;
  /** Action that resends the dropped prepare messages; `null` if there is no use for it. */
  readonly resendAction: GameAction | null;
}

export function createProposerView(state: GameState, ballot: number): ProposerView {
  const leader = getLeader(state, ballot);
  const proposed = listProposedValues(state, ballot);
  const allowed = listProposableValues(state, ballot);
  const isReady = allowed.length > 0;
  const isWaiting = isBallotStarted(state, ballot) && proposed.length === 0 && !isReady;
  const ask: GameAction = { type: 'ask', ballot };
  const sent = proposed.map((value) => `accept(${ballot}, ${valueName(value)})`).join(', ');
  const awaited = hasPhase1(state) ? 'a quorum has promised' : `${memberName(leader)} restarts`;
  const readyPrompt =
    allowed.length < state.config.board.values
      ? 'Propose, or try an unsafe value:'
      : 'Propose a value:';
  return {
    title: `Proposer ${memberName(leader)}, ballot ${ballot}`,
    status: isCrashed(state, leader) ? 'crashed' : (describeProgress(state, ballot)[1] ?? ''),
    replies: hasPhase1(state) ? listPromises(state, ballot) : listVotes(state, ballot),
    emptyText: hasPhase1(state) ? 'No promise has arrived.' : 'No acceptor has accepted a value.',
    prompt: isReady ? readyPrompt : sent ? `Sent ${sent}` : `Propose, once ${awaited}:`,
    options: range(state.config.board.values).map((value) => ({
      value,
      action: { type: 'propose', ballot, value },
      isLegal: allowed.includes(value),
      isProposed: proposed.includes(value),
    })),
    isReady,
    resendAction: isWaiting && rules.isLegal(state, ask) ? ask : null,
  };
}

/** Describes how far a ballot's proposer has got; empty before it has sent anything. */
export function describeProgress(state: GameState, ballot: number): Wordings {
  const { quorums1, quorums2 } = state.config.board;
  const learned = getLearnedValue(state, ballot);
  if (learned !== NONE) {
    const colour = valueName(learned);
    return [`learned: ${colour} is chosen`, `learned ${colour}`, 'learned', '✓'];
  }
  const proposed = listProposedValues(state, ballot);
  if (proposed.length > 0) {
    const counts = proposed.map(
      (value) => listMembers(getReplySenders(state, ballot, value)).length,
    );
    return describeCount(2, Math.max(...counts), getMinQuorumSize(quorums2), 'replies');
  }
  if (!isBallotStarted(state, ballot)) return [];
  return listCountedQuorums(state, ballot).length > 0
    ? ['phase 1: has a quorum', 'has a quorum', 'quorum', '✓']
    : describeCount(1, countPromises(state, ballot), getMinQuorumSize(quorums1), 'promises');
}

function describeCount(phase: number, count: number, needed: number, noun: string): Wordings {
  const share = `${count} of ${needed}`;
  return [
    `phase ${phase}: ${share} ${noun}`,
    `${share} ${noun}`,
    `${count}/${needed} ${noun}`,
    `${count}/${needed}`,
  ];
}

function listPromises(state: GameState, ballot: number): readonly ReplyView[] {
  const highest = findHighestReport(state, ballot);
  const groups = Map.groupBy(listReceivedPromises(state, ballot), ({ votedBallot, votedValue }) =>
    votedBallot === NONE ? 'nothing' : `${valueName(votedValue)} in ballot ${votedBallot}`,
  );
  return Array.from(groups, ([report, promises]) => ({
    members: promises.map(({ acceptor }) => memberName(acceptor)).join(', '),
    text: `had accepted ${report}`,
    isHighest: promises[0]!.votedBallot === highest?.votedBallot,
  }));
}

function listVotes(state: GameState, ballot: number): readonly ReplyView[] {
  return listProposedValues(state, ballot).flatMap((value) => {
    const members = listVoters(state, ballot, value).map(memberName).join(', ');
    return members ? { members, text: `accepted ${valueName(value)}`, isHighest: false } : [];
  });
}

/** Lists each chosen value once, with the first ballot and quorum that chose it. */
export function listChosenValues({ spec }: GameState): readonly { name: string; source: string }[] {
  const byValue = Map.groupBy(listChosen(spec), ({ value }) => value);
  return Array.from(byValue, ([value, [first]]) => ({
    name: valueName(value),
    source: `by ${formatMembers(listMembers(first!.quorum))} in ballot ${first!.ballot}`,
  }));
}
