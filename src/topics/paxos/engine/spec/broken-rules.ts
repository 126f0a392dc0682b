import { BROKEN_RULES, type BrokenRule, type ModelConfig } from './types.ts';

export type RuleSettings = Pick<ModelConfig, 'broken' | 'alsoBroken'>;

export function isRuleOff({ broken, alsoBroken }: RuleSettings, rule: BrokenRule): boolean {
  return broken === rule || (alsoBroken?.includes(rule) ?? false);
}

/** Lists the disabled rules in the order of `BROKEN_RULES`. */
export function listBrokenRules(board: RuleSettings): readonly BrokenRule[] {
  return BROKEN_RULES.filter((rule) => isRuleOff(board, rule));
}

/** Returns the model with exactly these rules disabled. Equal sets of rules give equal models. */
export function withBrokenRules(
  { alsoBroken: _, ...board }: ModelConfig,
  rules: readonly BrokenRule[],
): ModelConfig {
  const [broken = null, ...alsoBroken] = BROKEN_RULES.filter((rule) => rules.includes(rule));
  return { ...board, broken, ...(alsoBroken.length > 0 && { alsoBroken }) };
}

interface RuleText {
  /** Rule as an imperative, for its switch. */
  readonly name: string;
  /** Behaviour without the rule, as a clause of at most eight words. */
  readonly fault: string;
}

export const RULE_TEXTS: Readonly<Record<BrokenRule, RuleText>> = {
  'skip-phase-1': { name: 'Run phase 1 first', fault: 'proposers skip phase 1' },
  equivocate: {
    name: 'Propose one value per ballot',
    fault: 'a ballot may have several proposals',
  },
  'ignore-votes': { name: 'Adopt a reported value', fault: 'proposers ignore reported values' },
  'omit-votes': { name: 'Report the accepted value', fault: 'promises omit the accepted value' },
  'break-promise': { name: 'Keep promises', fault: 'acceptors break their promises' },
  'copy-any': {
    name: 'Adopt from the highest ballot',
    fault: 'proposers adopt any reported value',
  },
  amnesia: { name: 'Keep state after a crash', fault: 'a restart erases an acceptor’s state' },
  'vote-no-promise': {
    name: 'Raise the promise on accept',
    fault: 'accepting does not raise the promise',
  },
  'lower-overwrites': {
    name: 'Keep the highest accepted ballot',
    fault: 'a late accept overwrites a higher one',
  },
  'one-number': {
    name: 'Store two ballot numbers',
    fault: 'a promise overwrites the accepted ballot number',
  },
  'late-promises': {
    name: 'Count only this ballot’s promises',
    fault: 'promises for old ballots count too',
  },
  prune: {
    name: 'Keep state after a value is chosen',
    fault: 'acceptors may erase a chosen value',
  },
  'count-twice': { name: 'Count each acceptor once', fault: 'a duplicated promise counts twice' },
};
