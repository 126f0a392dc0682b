import { getLeader } from './derived.ts';
import { type LogAction, rules } from './rules.ts';
import { type LogState, NO_OP } from './types.ts';

/**
 * Candidates for the what-if menu, the most useful first. A leader is offered only the lowest
 * ballot that it may ask for, so the list is complete where no member leads two.
 */
export function listCandidateActions(state: LogState): readonly LogAction[] {
  const { config, members } = state;
  const memberIds = members.map((_, member) => member);
  const slots = Array.from({ length: config.slots }, (_, slot) => slot);
  const moves: LogAction[] = [];
  // The newest ballot comes first, since it can still make progress.
  for (let ballot = config.ballots - 1; ballot >= 0; ballot -= 1) {
    const ballotState = state.ballots[ballot]!;
    if (!ballotState.isStarted) continue;
    for (const slot of slots) {
      if (ballotState.proposals[slot] === null) continue;
      moves.push(
        ...memberIds.map((member): LogAction => ({ type: 'accept', ballot, slot, member })),
      );
    }
    moves.push(...listCandidateProposals(state, ballot));
    moves.push(...memberIds.map((member): LogAction => ({ type: 'promise', ballot, member })));
  }
  moves.push({ type: 'submit' });
  for (const member of memberIds) {
    for (const slot of slots) moves.push({ type: 'learn', member, slot });
    moves.push({ type: 'catch-up', member });
  }
  const offeredLeaders = new Set<number>();
  for (let ballot = 0; ballot < config.ballots; ballot += 1) {
    const action: LogAction = { type: 'ask', ballot };
    const leader = getLeader(state, ballot);
    if (offeredLeaders.has(leader) || !rules.isLegal(state, action)) continue;
    offeredLeaders.add(leader);
    moves.push(action);
  }
  for (const member of memberIds) {
    moves.push({ type: members[member]!.isUp ? 'crash' : 'restart', member });
  }
  return moves;
}

function listCandidateProposals(state: LogState, ballot: number): readonly LogAction[] {
  const { slots, commands } = state.config;
  const values = [...commands.slice(0, state.submittedCount), NO_OP];
  return Array.from({ length: slots }, (_, slot) => slot).flatMap((slot) =>
    values.map((value): LogAction => ({ type: 'propose', ballot, slot, value })),
  );
}
