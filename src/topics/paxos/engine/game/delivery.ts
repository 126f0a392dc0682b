import type { Condition } from '#core/rules.ts';
import { listChosen } from '../spec/chosen.ts';
import { NONE, type SpecState } from '../spec/types.ts';
import { createEvent } from './checks.ts';
import { describeMessage } from './message-text.ts';
import {
  findMessage,
  getLeader,
  getLearnedValue,
  getRecipient,
  isCrashed,
  sendMessages,
  withMessage,
} from './messages.ts';
import type { Cell } from './reasons.ts';
import type { GameEvent, GameState, MessageKey } from './types.ts';

/** Condition that a request is in flight and not held. */
export function requireDeliverable(state: GameState, key: MessageKey): Condition<Cell> {
  const message = findMessage(state, key);
  return {
    holds: message !== null && message.inFlight > 0 && !message.isHeld,
    rule: 'A message has to arrive before it can be answered.',
    explainFailure: () => describeDeliveryStatus(state, key),
    places: [{ member: key.member, ballot: key.ballot }],
  };
}

/** Describes for a refusal whether a message is unsent, lost, held, in flight or delivered. */
export function describeDeliveryStatus(state: GameState, key: MessageKey): string {
  const subject = `The message ${describeMessage(state, key)}`;
  const message = findMessage(state, key);
  if (!message) return `${subject} was never sent.`;
  if (message.isDropped) return `${subject} was dropped.`;
  if (message.isHeld) return `${subject} is delayed.`;
  if (message.inFlight > 0) return `${subject} is still in flight.`;
  return `${subject} has already been delivered.`;
}

/** Marks a request as delivered and sends its reply, which `at-once` mode also delivers. */
export function deliverAndReply(
  state: GameState,
  spec: SpecState,
  request: MessageKey,
  reply: MessageKey,
): GameState {
  const inFlight = Math.max(0, (findMessage(state, request)?.inFlight ?? 0) - 1);
  const network = withMessage(state.network, request, { inFlight, deliveries: 1 });
  // A reply to a crashed leader stays in flight.
  const isReplyDelivered =
    state.config.replies === 'at-once' && !isCrashed(state, getRecipient(state, reply));
  return { ...state, spec, network: sendMessages(network, [reply], isReplyDelivered) };
}

/** Lists the `decide` and `learn` events for values newly chosen or learned between two states. */
export function listDecisionEvents(before: GameState, after: GameState): readonly GameEvent[] {
  const chosenBefore = listChosen(before.spec);
  const decided = listChosen(after.spec)
    .filter(
      ({ ballot, value }) => !chosenBefore.some((c) => c.ballot === ballot && c.value === value),
    )
    .map(({ ballot, value }) => createEvent('decide', { ballot, value }));
  const learned: GameEvent[] = [];
  for (let ballot = 0; ballot < after.config.board.ballots; ballot += 1) {
    const value = getLearnedValue(after, ballot);
    if (value === NONE || getLearnedValue(before, ballot) !== NONE) continue;
    learned.push(createEvent('learn', { ballot, value, member: getLeader(after, ballot) }));
  }
  return [...decided, ...learned];
}
