import { formatInteger } from '#core/format.ts';
import type { CheckResult } from '#core/search/packed/breadth-first.ts';
import { listMembers } from '../../engine/spec/model-config.ts';
import { formatQuorum } from '../../engine/spec/names.ts';
import type { ModelConfig, Quorum, SpecAction } from '../../engine/spec/types.ts';

/** A search's outcome in one or two sentences. */
export function describeCheckResult(result: CheckResult<SpecAction>, board: ModelConfig): string {
  const countText = `${formatInteger(result.distinct)} positions`;
  if (result.violation) {
    const moves = result.violation.actions.filter((a) => a.type !== 'crash').length;
    const crashes = result.violation.actions.length - moves;
    const length = crashes > 0 ? `${moves} moves and a crash` : `${moves} moves`;
    const copies = board.broken === 'count-twice' ? ' (copies of answers aside)' : '';
    return `Two colours win after ${length}${copies}, the fewest there can be. It is loaded below, found among ${countText}.${describeDisjointQuorums(board)}`;
  }
  if (!result.complete)
    return `${result.stopped} Until then: ${countText}, and two colours win in none.`;
  const ruleNote = board.broken === null ? '' : ', although a rule is off';
  return `All ${countText} checked, ${result.depth - 1} moves deep: two colours never win${ruleNote}.`;
}

/** Names two disjoint quorums; empty if there are none. */
function describeDisjointQuorums({ quorums1, quorums2 }: ModelConfig): string {
  const pair = findDisjointQuorums(quorums1, quorums2);
  if (!pair) return '';
  return ` ${formatQuorum(pair[0])} can promise, and ${formatQuorum(pair[1])} vote, without one member in both.`;
}

/** Finds a phase 1 and a phase 2 quorum without a common member; `null` if all intersect. */
export function findDisjointQuorums(
  quorums1: readonly Quorum[],
  quorums2: readonly Quorum[],
): readonly [Quorum, Quorum] | null {
  for (const first of quorums1) {
    const other = quorums2.find((second) => listMembers(first & second).length === 0);
    if (other !== undefined) return [first, other];
  }
  return null;
}
