import { type Conditions, createEvent, requireRunning, row } from './checks.ts';
import { describeDeliveryStatus, listDecisionEvents } from './delivery.ts';
import { message } from './fields.ts';
import { findMessage, getLeader, getRecipient, withMessage } from './messages.ts';
import { memberName, valueName } from './names.ts';
import { applyUnchecked, getRequestedAction, protocolRules } from './protocol.ts';
import type { GameEvent, GameState, MessageKey, SentMessage } from './types.ts';

/** A message in words: “R3’s message that asks R1 to promise 3”. */
export function describeMessage(state: GameState, key: MessageKey): string {
  const { kind, ballot, member, value } = key;
  const leader = memberName(getLeader(state, ballot));
  const a = memberName(member);
  switch (kind) {
    case '1a':
      return `${leader}’s message that asks ${a} to promise ${ballot}`;
    case '1b':
      return `${a}’s promise of ballot ${ballot}`;
    case '2a':
      return `${leader}’s message that asks ${a} to vote ${valueName(value)} in ${ballot}`;
    case '2b':
      return `${a}’s vote for ${valueName(value)} in ${ballot}`;
  }
}

const title = () => 'That message cannot do this';
const isDeliverable = ({ inFlight, isHeld }: SentMessage) => inFlight > 0 && !isHeld;

function* listMessageConditions(
  state: GameState,
  key: MessageKey,
  rule: string,
  isAllowed: (message: SentMessage) => boolean,
): Conditions {
  const message = findMessage(state, key);
  yield {
    holds: message !== null,
    rule: 'Only a message that was sent can travel.',
    explainFailure: () => 'No such message was sent.',
  };
  yield {
    holds: message !== null && isAllowed(message),
    rule,
    explainFailure: () => describeDeliveryStatus(state, key),
    places: [{ member: key.member, ballot: key.ballot }],
  };
}

/** Delivers a message. A request that the acceptor must reject gets no reply. */
const deliver = row(message, {
  label: (state, key) => `Deliver ${describeMessage(state, key)}`,
  title,
  *conditions(state, key) {
    yield* listMessageConditions(state, key, 'Only a message on its way arrives.', isDeliverable);
    yield requireRunning(state, getRecipient(state, key));
  },
  apply(state, key) {
    const effect = getRequestedAction(key);
    if (effect && protocolRules.isLegal(state, effect)) return applyUnchecked(state, effect);
    const { inFlight, deliveries } = findMessage(state, key)!;
    const change = { inFlight: inFlight - 1, deliveries: deliveries + 1 };
    const after = { ...state, network: withMessage(state.network, key, change) };
    const kind = effect || deliveries > 0 ? 'ignore' : 'hear';
    return {
      state: after,
      events: [createMessageEvent(kind, key), ...listDecisionEvents(state, after)],
    };
  },
});

const createMessageEvent = (event: GameEvent['kind'], { kind, ...fields }: MessageKey) =>
  createEvent(event, { ...fields, message: kind });

/** Defines an action that changes the delivery status of one message. */
const defineNetworkAction = (
  event: GameEvent['kind'],
  verb: string,
  rule: string,
  isAllowed: (message: SentMessage) => boolean,
  change: (message: SentMessage) => Partial<SentMessage>,
) =>
  row(message, {
    label: (state, key) => `${verb} ${describeMessage(state, key)}`,
    title,
    conditions: (state, key) => listMessageConditions(state, key, rule, isAllowed),
    apply: (state, key) => ({
      state: {
        ...state,
        network: withMessage(state.network, key, change(findMessage(state, key)!)),
      },
      events: [createMessageEvent(event, key)],
    }),
  });

export const networkActions = {
  deliver,
  hold: defineNetworkAction(
    'hold',
    'Hold',
    'Only a message on its way can be held.',
    isDeliverable,
    () => ({
      isHeld: true,
    }),
  ),
  release: defineNetworkAction(
    'release',
    'Let go',
    'Only a held message can be let go.',
    ({ isHeld }) => isHeld,
    () => ({ isHeld: false }),
  ),
  drop: defineNetworkAction(
    'drop',
    'Lose',
    'Only a message on its way can be lost.',
    ({ inFlight }) => inFlight > 0,
    () => ({ inFlight: 0, isHeld: false, isDropped: true }),
  ),
  duplicate: defineNetworkAction(
    'duplicate',
    'Copy',
    'A lost message cannot be copied.',
    ({ isDropped }) => !isDropped,
    ({ inFlight }) => ({ inFlight: inFlight + 1 }),
  ),
};
