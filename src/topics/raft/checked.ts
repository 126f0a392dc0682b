import * as v from 'valibot';
import { formatInteger } from '../../lab/format.ts';
import type { CheckResult } from '../../lab/packed/breadth-first.ts';
import { board } from './engine/boards.ts';
import type { BrokenRule, RaftAction, RaftConfig } from './engine/types.ts';

/** Rules whose absence loses a saved entry on the board that a page searches, as a reader chooses them. */
export const RULES_OFF = {
  'commit-by-counting': 'Old entries count as saved',
  'longest-log-wins': 'The longer log wins votes',
  'vote-for-any-log': 'Votes go to any log',
} as const satisfies Partial<Record<BrokenRule, string>>;
export type RuleOff = keyof typeof RULES_OFF;
const rules = Object.keys(RULES_OFF) as readonly RuleOff[];

export const ruleOffIn = ({ broken }: RaftConfig): RuleOff | null =>
  rules.find((rule) => rule === broken) ?? null;

/** Four terms are the fewest in which an old entry is lost. */
export const checkedBoard = (broken: RuleOff | null): RaftConfig => board([4, 1, 2], { broken });

export const checkedShape = v.strictObject({
  servers: v.literal(3),
  terms: v.literal(4),
  places: v.literal(1),
  requests: v.literal(2),
  restarts: v.literal(false),
  members: v.null(),
  broken: v.nullable(v.picklist(rules)),
});

/** What came of a search, in one or two sentences. */
export function verdictOf({ distinct, violation, stopped }: CheckResult<RaftAction>): string {
  const seen = `${formatInteger(distinct)} positions`;
  if (stopped && !violation) return `${stopped} Until then: ${seen}, and no saved entry is lost.`;
  if (!violation)
    return `All ${seen} checked: none loses a saved entry. Those that differ in names of machines alone count once.`;
  return `After ${violation.actions.length} moves, the fewest there can be, a machine leads without a saved entry. The run is loaded above, found among ${seen}.`;
}
