import { getIgnoreReason, getPhase1Status, previewPhase1Status } from '../../engine/game/facts.ts';
import {
  findMessage,
  getLearnedValue,
  getRecipient,
  getReplySenders,
  isCrashed,
} from '../../engine/game/messages.ts';
import { nameBallot, nameMember, nameValue } from '../../engine/game/names.ts';
import { getRequestedAction, protocolRules } from '../../engine/game/protocol.ts';
import type { GameState, MessageKey } from '../../engine/game/types.ts';
import { isRuleOff } from '../../engine/spec/broken-rules.ts';
import { getMinQuorumSize, listMembers } from '../../engine/spec/model-config.ts';
import { NONE } from '../../engine/spec/types.ts';

/** Describes what the delivery of a message would do now. */
export function describeEffect(state: GameState, message: MessageKey): string {
  const { kind, ballot, member, value } = message;
  const recipient = getRecipient(state, message);
  const name = nameMember(state, recipient);
  if (isCrashed(state, recipient)) return `waits until ${name} restarts`;
  const { isHeld, deliveries } = findMessage(state, message)!;
  if (isHeld) return 'delayed until it is released';
  const request = getRequestedAction(message);
  if (!request) {
    const isCounted = kind === '1b' && isRuleOff(state.config.board, 'count-twice');
    if (deliveries > 0) return `${name} ${isCounted ? 'counts it again' : 'ignores the duplicate'}`;
    return `${name} ${kind === '1b' ? describePromiseEffect(state, message) : describeVoteEffect(state, message)}`;
  }
  const promised = state.spec.maxBal[member]!;
  if (!protocolRules.isLegal(state, request)) {
    const isDuplicate = getIgnoreReason(state, message) === 'duplicate';
    return `${name} ignores ${isDuplicate ? 'the duplicate' : `it (promised ${nameBallot(state, promised)})`}`;
  }
  if (kind === '1a') return `${name} promises ballot ${nameBallot(state, ballot)}`;
  return promised > ballot
    ? `${name} breaks its promise`
    : `${name} accepts ${nameValue(state, value)}`;
}

function describePromiseEffect(state: GameState, message: MessageKey): string {
  const { kind } = getPhase1Status(state, message.ballot);
  if (kind === 'proposed') return 'has already proposed';
  if (kind === 'skipped') return 'needs no promises';
  if (kind !== 'waiting') return 'already has a quorum';
  const after = previewPhase1Status(state, message);
  return after.kind === 'waiting'
    ? `has ${after.count} of ${getMinQuorumSize(state.config.board.quorums1)} promises`
    : 'has a quorum of promises';
}

function describeVoteEffect(state: GameState, { ballot, value }: MessageKey): string {
  if (getLearnedValue(state, ballot) !== NONE) return 'already knows the outcome';
  const count = listMembers(getReplySenders(state, ballot, value)).length + 1;
  const needed = getMinQuorumSize(state.config.board.quorums2);
  return count < needed
    ? `has ${count} of ${needed} replies`
    : `learns ${nameValue(state, value)} is chosen`;
}
