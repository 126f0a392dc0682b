import type { BrokenRule } from '../../engine/spec/types.ts';

/** Menu text for each rule that can be disabled, describing the resulting behaviour. */
export const BROKEN_RULE_LABELS: Readonly<Record<BrokenRule, string>> = {
  'skip-phase-1': 'Leaders propose without asking',
  equivocate: 'A leader proposes two colours',
  'ignore-votes': 'Leaders ignore reported votes',
  'omit-votes': 'Promises report no votes',
  'break-promise': 'Promises are not kept',
  'copy-any': 'Copy any vote, not the highest',
  amnesia: 'A crash forgets',
  'vote-no-promise': 'A vote does not raise the promise',
  'lower-overwrites': 'A lower vote overwrites a higher one',
  'one-number': 'One number for promise and vote',
  'late-promises': 'Late promises count for a new ballot',
  prune: 'Votes are deleted after the win',
  'count-twice': 'One answer is counted twice',
};
