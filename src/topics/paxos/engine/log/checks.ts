import { type Condition, createRuleTables } from '../../../../lab/rules.ts';
import { leaderOf } from './derived.ts';
import { ballotName, memberName } from './names.ts';
import type { LogEvent, LogState } from './types.ts';

/** A place in the log: one member's copy of a slot, or with `null` the member itself. */
export interface Place {
  readonly member: number;
  readonly slot: number | null;
}

export const wholeOf = (member: number): Place => ({ member, slot: null });

export const { row, rulesOf } = createRuleTables<LogState, LogEvent, Place>();

export function isRunning(state: LogState, member: number): Condition<Place> {
  const name = memberName(member);
  return {
    holds: state.members[member]!.up,
    formula: () => `up[${name}]`,
    rule: `${name} has to be there.`,
    explainFailure: () => `${name} is down.`,
    places: [wholeOf(member)],
  };
}

export function isAsked(state: LogState, ballot: number, rule: string): Condition<Place> {
  const leader = leaderOf(state, ballot);
  return {
    holds: state.terms[ballot]!.asked,
    formula: () => `asked[${ballot}]`,
    rule,
    explainFailure: () => `${memberName(leader)} has not asked for ${ballotName(ballot)}.`,
    places: [wholeOf(leader)],
  };
}
