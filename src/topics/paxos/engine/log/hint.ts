import { countVotes, getCurrentBallot, getQuorumSize, isPrepared, planSlots } from './derived.ts';
import { logEngine } from './engine.ts';
import { type LogAction, rules } from './rules.ts';
import { type LogState, NONE } from './types.ts';

/**
 * Returns the next action that makes progress: establish a leader, complete pending slots, then let
 * running members catch up. `null` if there is none.
 */
export function suggestNextAction(state: LogState): LogAction | null {
  const ballot = getCurrentBallot(state);
  const isLegal = (action: LogAction) => rules.isLegal(state, action);
  if (ballot === NONE) {
    return logEngine.enabled(state).find((a) => a.type === 'ask') ?? null;
  }
  const memberIds = state.members.map((_, member) => member);
  if (!isPrepared(state, ballot)) {
    return (
      memberIds.map((member): LogAction => ({ type: 'promise', ballot, member })).find(isLegal) ??
      null
    );
  }
  for (let slot = 0; slot < state.config.slots; slot += 1) {
    if (state.ballots[ballot]!.proposals[slot] === null) continue;
    if (countVotes(state, ballot, slot) >= getQuorumSize(state)) continue;
    const votes = memberIds.map((member): LogAction => ({ type: 'accept', ballot, slot, member }));
    const vote = votes.find(isLegal);
    if (vote) return vote;
  }
  const slot = planSlots(state, ballot).findIndex(
    (plan) => plan.kind !== 'known' && plan.kind !== 'proposed' && plan.value !== null,
  );
  if (slot >= 0) {
    return { type: 'propose', ballot, slot, value: planSlots(state, ballot)[slot]!.value! };
  }
  return memberIds.map((member): LogAction => ({ type: 'catch-up', member })).find(isLegal) ?? null;
}
