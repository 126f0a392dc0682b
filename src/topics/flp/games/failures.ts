import { formatList } from '#core/format.ts';
import { parseMessage, type RoundsData } from '../engine/protocols/majority-rounds.ts';
import type { FlpAction, FlpState } from '../engine/run/types.ts';

/** A state of the game with the action that has led to it. */
interface Step {
  readonly state: FlpState;
  readonly action: FlpAction | null;
}

/** Returns the value that a process proposes in round 1: `null` for ⊥, `undefined` before it does. */
function getProposal(steps: readonly Step[], p: number): number | null | undefined {
  const input = steps[0]!.state.config.inputs[p];
  for (const { action } of steps) {
    if (action?.type !== 'step' || action.p !== p || action.message === null) continue;
    const { phase, value } = parseMessage(action.message);
    if (phase === 0) return value === input ? input : null;
  }
  return undefined;
}

/** Says why round 2 cannot start with two estimates of 0 and one of 1; `null` if no sentence is true. */
export function explainUnivalence(steps: readonly Step[]): string | null {
  // Only p0 and p1 have the estimate 0, and p2 has no second report of 1.
  const [first, second] = [getProposal(steps, 0), getProposal(steps, 1)];
  if (first === 0 && second === 0)
    return 'p0 and p1 both propose 0, so any two proposals include a 0. Every estimate becomes 0, and only 0 can be decided.';
  if (first === null && second === null)
    return 'No process receives a report that matches its estimate, so all propose ⊥. Every estimate becomes 1, and only 1 can be decided.';
  const estimates = steps.at(-1)!.state.localStates.map(({ data }) => {
    const { phase, x } = data as RoundsData;
    return phase > 1 ? x : null;
  });
  const listWith = (x: number) => estimates.flatMap((each, p) => (each === x ? `p${p}` : []));
  if (listWith(1).length > 1)
    return `${formatList(listWith(1))} each saw two proposals of ⊥, so they start round 2 with the estimate 1. The goal has only one such process.`;
  const others = [first === 0 ? 1 : 0, 2];
  return first !== undefined && second !== undefined && others.every((p) => estimates[p] === 0)
    ? `The proposal of 0 reached both other processes first, so every estimate becomes 0. One process has to see two proposals of ⊥.`
    : null;
}
