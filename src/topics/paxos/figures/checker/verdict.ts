import { formatInteger } from '#core/format.ts';
import type { CheckResult } from '#core/search/packed/breadth-first.ts';
import { listMembers } from '../../engine/spec/model-config.ts';
import { formatQuorum } from '../../engine/spec/names.ts';
import type { ModelConfig, Quorum, SpecAction } from '../../engine/spec/types.ts';

/** A search's outcome in one or two sentences. */
export function describeCheckResult(result: CheckResult<SpecAction>, board: ModelConfig): string {
  const countText = `${formatInteger(result.distinct)} states`;
  if (result.violation) {
    const moves = result.violation.actions.filter((a) => a.type !== 'crash').length;
    const crashes = result.violation.actions.length - moves;
    const length = crashes > 0 ? `${moves} steps and a crash` : `${moves} steps`;
    const copies = board.broken === 'count-twice' ? ', not counting duplicates' : '';
    return `Safety violation: two values are chosen after ${length}${copies}. The figure shows this shortest counterexample, found among ${countText}.${describeDisjointQuorums(board)}`;
  }
  if (!result.complete)
    return `${result.stopped} None of the ${countText} checked so far violates safety.`;
  const ruleNote = board.broken === null ? '' : ', although a rule is off';
  return `All ${countText} checked, up to ${result.depth - 1} steps deep: two values are never chosen${ruleNote}.`;
}

/** Names two disjoint quorums; empty if there are none. */
function describeDisjointQuorums({ quorums1, quorums2 }: ModelConfig): string {
  const pair = findDisjointQuorums(quorums1, quorums2);
  if (!pair) return '';
  return ` The phase 1 quorum ${formatQuorum(pair[0])} is disjoint from the phase 2 quorum ${formatQuorum(pair[1])}.`;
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
