import type { AgentEffect } from '../agents/types.ts';
import type { Endpoint } from '../net/address.ts';
import type { Payload } from '../net/payloads.ts';
import type { Protocol } from '../net/types.ts';
import { type AgentContext, addEffects, findPair, updateAgent, updatePair } from './context.ts';
import type { LocalCandidate, Transaction, TransactionPurpose } from './types.ts';

/** RFC 8445 §14.3. */
const MIN_RTO_MS = 500;
/** Rc and Rm: requests in all, and RTOs that the last one is waited for. RFC 8489 §6.2.1. */
const RC = 7;
const RM = 16;

/** Returns milliseconds. `checks` is N, the size of the checklist. RFC 8445 §14.3. */
export function computeCheckRto(
  ta: number,
  checks: number,
  waiting: number,
  inProgress: number,
): number {
  return Math.max(MIN_RTO_MS, ta * checks * (waiting + inProgress));
}

/** Returns milliseconds. RFC 8445 §14.3. */
export function computeGatheringRto(ta: number, candidates: number): number {
  return Math.max(MIN_RTO_MS, ta * candidates);
}

/** Milliseconds from sending something for the `sent`th time until it is due. RFC 8489 §6.2.1. */
const getRetransmitDelay = (rto: number, sent: number): number =>
  sent < RC ? rto * 2 ** (sent - 1) : rto * RM;

/** Returns the milliseconds from the first transmission to the timeout. */
const getTransactionTimeout = (rto: number): number => rto * (2 ** (RC - 1) - 1 + RM);

export interface OutgoingMessage {
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly protocol: Protocol;
  readonly payload: Payload;
}

/**
 * Addresses a message from a candidate's base, or wraps it in a Send indication if the candidate is
 * relayed. RFC 8445 §12.1.
 */
export function routeMessage(
  { base, allocation }: LocalCandidate,
  { ip, port }: Endpoint,
  payload: Payload,
): OutgoingMessage {
  const peer = { ip, port };
  if (!allocation) return { from: base, to: peer, protocol: 'udp', payload };
  const { client, server, protocol } = allocation;
  return { from: client, to: server, protocol, payload: { is: 'turn-send', peer, payload } };
}

export const createSendEffect = ({
  from,
  to,
  protocol,
  payload,
}: OutgoingMessage): AgentEffect => ({
  kind: 'send',
  from,
  to,
  payload,
  protocol,
  after: 0,
});

const getTimerName = (id: number): string => `resend ${id}`;

/** Returns the larger of both agents' Ta, in milliseconds. RFC 8445 §14.2. */
export const getEffectiveTa = ({ config, agent }: AgentContext): number =>
  Math.max(config.ta, agent.remoteDescription?.ta ?? 0);

/** Sends a request and sets its retransmission timer. `id` is the transaction ID in its payload. */
export function startTransaction(
  context: AgentContext,
  id: number,
  message: OutgoingMessage,
  purpose: TransactionPurpose,
  rto: number,
): AgentContext {
  const { now, agent } = context;
  const transaction: Transaction = {
    id,
    purpose,
    ...message,
    rto,
    sendCount: 1,
    startedAt: now,
    dueAt: now + rto,
    cancelled: false,
  };
  const open = agent.transactions.filter(
    (t) => !t.cancelled || now < t.startedAt + getTransactionTimeout(t.rto),
  );
  const begun = updateAgent(context, {
    transactions: [...open, transaction],
    lastTransactionAt: now,
  });
  return addEffects(begun, createSendEffect(message), {
    kind: 'wake',
    timer: getTimerName(id),
    after: rto,
  });
}

/** Returns the transaction of an expired timer; `null` if the timer is stale or of another kind. */
export function findDueTransaction({ agent, now }: AgentContext, name: string): Transaction | null {
  const found = agent.transactions.find(({ id }) => getTimerName(id) === name);
  return found && !found.cancelled && found.dueAt === now ? found : null;
}

/** Whether all Rc transmissions have been sent. */
export const isExhausted = ({ sendCount }: Transaction): boolean => sendCount === RC;

/** RFC 8489 §6.2.1. */
export function retransmit(context: AgentContext, transaction: Transaction): AgentContext {
  const sendCount = transaction.sendCount + 1;
  const after = getRetransmitDelay(transaction.rto, sendCount);
  const next: Transaction = { ...transaction, sendCount, dueAt: context.now + after };
  const transactions = context.agent.transactions.map((t) => (t === transaction ? next : t));
  const resent = addEffects(updateAgent(context, { transactions }), createSendEffect(next), {
    kind: 'wake',
    timer: getTimerName(next.id),
    after,
  });
  const { purpose } = next;
  if (purpose.is !== 'check' || !findPair(context.agent, purpose.pair)) return resent;
  const changes = { lastSentAt: context.now, retransmissions: sendCount - 1 };
  return updatePair(resent, purpose.pair, changes);
}

/** Removes a transaction, so that later responses are ignored. */
export function removeTransaction(context: AgentContext, { id }: Transaction): AgentContext {
  return updateAgent(context, {
    transactions: context.agent.transactions.filter((t) => t.id !== id),
  });
}

/** Stops sending a pair’s checks, and still takes an answer to them. RFC 8445 §7.3.1.4. */
export function cancelChecks(context: AgentContext, pair: number): AgentContext {
  const transactions = context.agent.transactions.map((t) =>
    t.purpose.is === 'check' && t.purpose.pair === pair ? { ...t, cancelled: true } : t,
  );
  return updateAgent(context, { transactions });
}

/** Returns the transaction with this ID, unless it has timed out. */
export function findOpenTransaction(
  { agent, now }: AgentContext,
  id: number,
): Transaction | undefined {
  const found = agent.transactions.find((t) => t.id === id);
  return found && now < found.startedAt + getTransactionTimeout(found.rto) ? found : undefined;
}
