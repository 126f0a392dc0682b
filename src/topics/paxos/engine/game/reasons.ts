import type { Reason } from '#core/rules.ts';
import { listChosen } from '../spec/chosen.ts';
import { listMembers } from '../spec/model-config.ts';
import { findChoosingQuorums } from '../spec/safety.ts';
import { NONE } from '../spec/types.ts';
import {
  getLeader,
  getPromiseSenders,
  listReceivedPromises,
  listVotedValues,
  type Promise1b,
} from './messages.ts';
import { formatMembers, memberName, spellNumber, valueName } from './names.ts';
import type { GameState } from './types.ts';

/** A place on the board: a member's row, a ballot's column. */
export interface Cell {
  readonly member: number;
  readonly ballot: number;
}

/** Explains which promise or vote keeps a member out of a ballot. */
export function explainClosedBallot(state: GameState, member: number, ballot: number): string {
  const promisedBallot = state.spec.maxBal[member]!;
  const name = memberName(member);
  const voted = state.spec.maxVBal[member] === promisedBallot;
  const predicate = voted
    ? `voted in ballot ${promisedBallot}`
    : `promised ballot ${promisedBallot}`;
  return promisedBallot === ballot
    ? `${name} has ${predicate} already.`
    : `${name} ${predicate}, so ballot ${ballot} is closed to it.`;
}

/** Explains whose promises a leader still lacks. */
export function explainMissingQuorum(state: GameState, ballot: number): readonly Reason<Cell>[] {
  const { board } = state.config;
  const promiseSenders = getPromiseSenders(state, ballot);
  const size = Math.min(...board.quorums1.map((q) => listMembers(q).length));
  const leader = memberName(getLeader(state, ballot));
  const missing = listMembers((2 ** board.acceptors - 1) & ~promiseSenders);
  const count = listMembers(promiseSenders).length;
  return [
    {
      text:
        count === 0
          ? `${leader} has heard from nobody. It needs ${spellNumber(size)}.`
          : `${leader} has heard from ${formatMembers(listMembers(promiseSenders))}. It needs ${spellNumber(size)}.`,
      cells: [],
    },
    {
      text: `${formatMembers(missing)} might have voted in an earlier ballot, or still may.`,
      cells: missing.map((member) => ({ member, ballot })),
    },
  ];
}

/** Explains why the reported votes rule out a value, and the risk of proposing it. */
export function explainForcedValue(
  state: GameState,
  ballot: number,
  value: number,
): readonly Reason<Cell>[] {
  const reports = listReceivedPromises(state, ballot).filter((r) => r.votedBallot !== NONE);
  const highest = reports.reduce<Promise1b | null>(
    (best, r) => (best === null || r.votedBallot > best.votedBallot ? r : best),
    null,
  );
  if (!highest) return [];
  const matching = reports.filter((r) => r.votedValue === value);
  const leader = getLeader(state, ballot);
  const first: Reason<Cell> = {
    text: `${memberName(highest.acceptor)} reports ${valueName(highest.votedValue)} in ballot ${highest.votedBallot}: the highest.`,
    cells: [{ member: highest.acceptor, ballot: highest.votedBallot }],
  };
  const lower = matching.map((r) => ({
    text: `${r.acceptor === leader ? `${memberName(leader)}’s own` : `${memberName(r.acceptor)}’s`} ${valueName(value)} is from ballot ${r.votedBallot}: lower.`,
    cells: [{ member: r.acceptor, ballot: r.votedBallot }],
  }));
  const unreported = {
    text: `Nobody that ${memberName(leader)} has heard voted ${valueName(value)}.`,
    cells: [],
  };
  const valueReasons = matching.length > 0 ? lower.slice(0, 2) : [unreported];
  return [
    first,
    ...valueReasons,
    explainAgreementRisk(state, highest.votedBallot, highest.votedValue),
  ];
}

/** Explains whether the reported value is chosen, may still be chosen, or cannot be. */
function explainAgreementRisk(state: GameState, ballot: number, value: number): Reason<Cell> {
  const { board } = state.config;
  if (listChosen(state.spec).some((c) => c.ballot === ballot && c.value === value)) {
    return {
      text: `${valueName(value)} has won in ballot ${ballot}: two colours would win.`,
      cells: [],
    };
  }
  const quorum = findChoosingQuorums(state.spec, ballot)[value];
  if (quorum === null || quorum === undefined) {
    return {
      text: `In fact ${valueName(value)} can no longer win in ballot ${ballot}. No leader can know that from these reports.`,
      cells: [],
    };
  }
  const possibleVoters = Array.from({ length: board.acceptors }, (_, member) => member).filter(
    (member) =>
      listVotedValues(state, member, ballot).length === 0 &&
      (state.spec.maxBal[member] ?? NONE) <= ballot,
  );
  return {
    text: `${formatMembers(possibleVoters)} may yet vote ${valueName(value)}: both colours could win.`,
    cells: possibleVoters.map((member) => ({ member, ballot })),
  };
}
