import { findOldestDelivery } from '../../engine/game/course.ts';
import { gameEngine } from '../../engine/game/engine.ts';
import { findPromise, formatMessage } from '../../engine/game/message-text.ts';
import {
  countPromises,
  findMessage,
  getLearnedValue,
  getRecipient,
  getReplySenders,
  getSender,
  isCrashed,
  isSameMessage,
  listProposedValues,
} from '../../engine/game/messages.ts';
import { memberName, valueName } from '../../engine/game/names.ts';
import { getRequestedAction, protocolRules } from '../../engine/game/protocol.ts';
import type { GameAction, GameState, MessageKey, SentMessage } from '../../engine/game/types.ts';
import { isRuleOff } from '../../engine/spec/broken-rules.ts';
import { getMinQuorumSize, listMembers } from '../../engine/spec/model-config.ts';
import { NONE } from '../../engine/spec/types.ts';

/** Message in flight. */
export interface MessageView extends MessageKey {
  /** Unique name, such as `2a 1 3 0`: kind, ballot, acceptor and value. */
  readonly id: string;
  readonly route: string;
  /** Message with its arguments, such as `accept(1, green)`. */
  readonly text: string;
  readonly isRequest: boolean;
  readonly copies: number;
  /** Whether this frame's action sent or duplicated the message. */
  readonly isNew: boolean;
  readonly isHeld: boolean;
  /** Whether the recipient has crashed. */
  readonly isBlocked: boolean;
}

/** Lists the messages in flight, oldest first. `previous` is the state of the frame before. */
export function listMessages(
  state: GameState,
  previous: GameState | undefined,
): readonly MessageView[] {
  return state.network
    .filter(({ inFlight }) => inFlight > 0)
    .map((message) => createMessageView(state, message, previous ?? state));
}

function createMessageView(
  state: GameState,
  message: SentMessage,
  previous: GameState,
): MessageView {
  const { kind, ballot, member, value, inFlight, isHeld } = message;
  const recipient = getRecipient(state, message);
  return {
    kind,
    ballot,
    member,
    value,
    id: `${kind} ${ballot} ${member} ${value}`,
    route: `${memberName(getSender(state, message))} → ${memberName(recipient)}`,
    text: formatMessage(state, message),
    isRequest: kind === '1a' || kind === '2a',
    copies: inFlight,
    isNew: inFlight > (findMessage(previous, message)?.inFlight ?? 0),
    isHeld,
    isBlocked: isCrashed(state, recipient),
  };
}

/** Whether an action delivers a message. */
export function isDeliveryOf(action: GameAction | null | undefined, message: MessageKey): boolean {
  if (action?.type === 'deliver') return isSameMessage(action, message);
  if (action?.type === 'vote') return isSameMessage({ ...action, kind: '2a' }, message);
  return (
    action?.type === 'promise' && isSameMessage({ ...action, kind: '1a', value: NONE }, message)
  );
}

/** Orders messages for the list: the one that `next` delivers first, and those that must wait last. */
export function sortMessages(
  messages: readonly MessageView[],
  next: GameAction | null | undefined,
): readonly MessageView[] {
  const getRank = (message: MessageView) =>
    isDeliveryOf(next, message) ? 0 : message.isBlocked || message.isHeld ? 2 : 1;
  return messages.toSorted((a, b) => getRank(a) - getRank(b));
}

export function getNetworkAction(
  type: 'deliver' | 'drop' | 'duplicate' | 'release',
  { kind, ballot, member, value }: MessageKey,
): GameAction {
  return { type, kind, ballot, member, value };
}

/** Returns the action that delivers a message, in the form that the scenario's script has. */
export function getDeliveryAction(state: GameState, message: MessageKey): GameAction {
  if (findMessage(state, message)?.isHeld) return getNetworkAction('release', message);
  const effect = state.config.replies === 'at-once' ? getRequestedAction(message) : null;
  return effect && protocolRules.isLegal(state, effect)
    ? effect
    : getNetworkAction('deliver', message);
}

/** Lists the deliveries, oldest first, after which no further message can be delivered. */
export function listAllDeliveries(state: GameState): readonly GameAction[] {
  const actions: GameAction[] = [];
  let current = state;
  for (let next = findOldestDelivery(current); next; next = findOldestDelivery(current)) {
    actions.push(next);
    current = gameEngine.step(current, next).state;
  }
  return actions;
}

/** Describes what the delivery of a message would do now. */
export function describeEffect(state: GameState, message: MessageKey): string {
  const { kind, ballot, member, value } = message;
  const recipient = getRecipient(state, message);
  const name = memberName(recipient);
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
    const isAnswered = kind === '1a' ? findPromise(state, ballot, member) : deliveries > 0;
    return `${name} ignores ${isAnswered ? 'the duplicate' : `it (promised ${promised})`}`;
  }
  if (kind === '1a') return `${name} promises ballot ${ballot}`;
  return promised > ballot ? `${name} breaks its promise` : `${name} accepts ${valueName(value)}`;
}

function describePromiseEffect(state: GameState, { ballot }: MessageKey): string {
  if (listProposedValues(state, ballot).length > 0) return 'has already proposed';
  const count = countPromises(state, ballot) + 1;
  const needed = getMinQuorumSize(state.config.board.quorums1);
  if (count > needed) return 'already has a quorum';
  return count === needed ? 'has a quorum of promises' : `has ${count} of ${needed} promises`;
}

function describeVoteEffect(state: GameState, { ballot, value }: MessageKey): string {
  if (getLearnedValue(state, ballot) !== NONE) return 'already knows the outcome';
  const count = listMembers(getReplySenders(state, ballot, value)).length + 1;
  const needed = getMinQuorumSize(state.config.board.quorums2);
  return count < needed
    ? `has ${count} of ${needed} replies`
    : `learns ${valueName(value)} is chosen`;
}
