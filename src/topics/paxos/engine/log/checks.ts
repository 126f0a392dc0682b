import { type Condition, createRuleTables } from '#core/rules.ts';
import { getLeader } from './derived.ts';
import { ballotName, memberName } from './names.ts';
import type { LogEvent, LogState } from './types.ts';

/** Target of a refusal: one member's copy of a slot, or with `slot: null` the member itself. */
export interface LogLocation {
  readonly member: number;
  readonly slot: number | null;
}

export const locateMember = (member: number): LogLocation => ({ member, slot: null });

/** `row` defines one action; `rulesOf` derives the legality checks from a table of actions. */
export const { row, rulesOf } = createRuleTables<LogState, LogEvent, LogLocation>();

export function requireRunning(state: LogState, member: number): Condition<LogLocation> {
  const name = memberName(member);
  return {
    holds: state.members[member]!.isUp,
    formula: () => `up[${name}]`,
    rule: 'Only a running node can send or receive.',
    explainFailure: () => `${name} has crashed.`,
    places: [locateMember(member)],
  };
}

export function requireStarted(
  state: LogState,
  ballot: number,
  rule: string,
): Condition<LogLocation> {
  const leader = getLeader(state, ballot);
  return {
    holds: state.ballots[ballot]!.isStarted,
    formula: () => `asked[${ballot}]`,
    rule,
    explainFailure: () => `${memberName(leader)} has not started ${ballotName(ballot)}.`,
    places: [locateMember(leader)],
  };
}
