import type { RandomState } from '#core/random.ts';
import type { AgentReaction } from '../agents/react.ts';
import { registerAgent } from '../agents/registry.ts';
import type { AgentEffect, AgentInput } from '../agents/types.ts';
import { type Endpoint, isSameEndpoint } from '../net/address.ts';
import type { TurnPayload } from '../net/payloads.ts';
import type { Packet } from '../net/types.ts';
import { isSameFiveTuple } from './candidates.ts';
import {
  failUnpermittedPairs,
  handleCheckError,
  handleCheckFailure,
  handleCheckSuccess,
} from './check-results.ts';
import {
  type AgentContext,
  addEffects,
  consumeTimer,
  listActivePairs,
  setTimer,
  updateAgent,
} from './context.ts';
import {
  concludeGathering,
  concludeGatheringIfDone,
  handleAllocateResponse,
  handleBindingResponse,
  listBindingRefreshes,
  startGathering,
} from './gather.ts';
import { handleIncomingCheck } from './incoming.ts';
import { createIceState } from './initial-state.ts';
import { considerNomination } from './nominate.ts';
import { armPacingTimer, hasPermission, onTa } from './schedule.ts';
import { createPermissionRequests, startChecks, TURN_REFRESH_MS } from './start-checks.ts';
import {
  createSendEffect,
  findDueTransaction,
  findOpenTransaction,
  isExhausted,
  removeTransaction,
  retransmit,
  routeMessage,
} from './transactions.ts';
import type {
  FiveTuple,
  IceConfig,
  IceState,
  PermissionRequest,
  ReceivedPacket,
  ServerRequest,
  Transaction,
  ValidPair,
} from './types.ts';

/**
 * A full ICE agent for one data stream, RFC 8445. `ips` are the host’s addresses, `now` is
 * in milliseconds. Its state is JSON: priorities of pairs and tiebreakers are in decimal.
 */
export function stepIceAgent(
  config: IceConfig,
  ips: readonly string[],
  agent: IceState,
  input: AgentInput,
  now: number,
  random: RandomState,
): AgentReaction<IceState> {
  const context: AgentContext = { config, ips, now, agent, effects: [], random };
  const done = handleInput(context, input);
  const armed = done === context ? context : armPacingTimer(done);
  return { agent: armed.agent, effects: armed.effects, random: armed.random };
}

function handleInput(context: AgentContext, input: AgentInput): AgentContext {
  switch (input.kind) {
    case 'start':
      return setTimer(context, 'start', context.config.startDelayMs);
    case 'signal':
      return input.signal.ice
        ? handleRemoteDescription(updateAgent(context, { remoteDescription: input.signal.ice }))
        : context;
    case 'packet':
      return handlePacket(context, input.packet);
    case 'wake':
      return handleTimer(context, input.timer);
  }
}

const handleRemoteDescription = (context: AgentContext): AgentContext =>
  context.agent.phase === 'gathered' ? startChecks(context) : context;

function handleTimer(context: AgentContext, timer: string): AgentContext {
  const transaction = findDueTransaction(context, timer);
  if (transaction)
    return isExhausted(transaction)
      ? handleTimeout(context, transaction)
      : retransmit(context, transaction);
  const next = consumeTimer(context, timer);
  switch (next && timer) {
    case 'start':
      return startGathering(next!);
    case 'gathered':
      return concludeGathering(next!);
    case 'pace':
      return onTa(next!);
    case 'patience':
      return considerNomination(next!);
    case 'keepalive':
      return sendKeepalives(next!);
    case 'alive':
      return refreshBindings(next!);
    case 'refresh':
      return refreshAllocations(next!);
    default:
      return context;
  }
}

/** Handles a transaction whose retransmissions are exhausted. RFC 8489 §6.2.1. */
function handleTimeout(context: AgentContext, transaction: Transaction): AgentContext {
  const { purpose } = transaction;
  if (purpose.is === 'check') return handleCheckFailure(context, transaction, purpose, 'timeout');
  const closed = removeTransaction(context, transaction);
  return purpose.is === 'permission'
    ? handlePermissionFailure(closed, purpose)
    : concludeGatheringIfDone(closed);
}

function handlePacket(context: AgentContext, packet: Packet): AgentContext {
  const { payload } = packet;
  if (payload.is === 'stun-answer' || payload.is === 'turn-answer') {
    const transaction = findOpenTransaction(context, payload.transaction);
    if (!transaction) return context;
    const closed = removeTransaction(context, transaction);
    return payload.is === 'turn-answer'
      ? handleTurnResponse(closed, transaction, payload)
      : handleStunResponse(closed, transaction, payload.mapped);
  }
  const arrival = toReceivedPacket(context.agent, packet);
  return arrival ? handlePeerPacket(inferPermission(context, arrival), arrival) : context;
}

/** Resolves the local candidate and the source of a packet. RFC 8445 §7.3.1.2. */
function toReceivedPacket(
  { local }: IceState,
  { from, to, protocol, payload }: Packet,
): ReceivedPacket | null {
  if (payload.is === 'turn-data') {
    const relayed = local.find(({ type, allocation: a }) => {
      if (type !== 'relayed' || !a) return false;
      return (
        a.protocol === protocol && isSameEndpoint(a.client, to) && isSameEndpoint(a.server, from)
      );
    });
    return relayed ? { local: relayed, source: payload.peer, payload: payload.payload } : null;
  }
  const host = local.find((c) => c.type === 'host' && isSameEndpoint(c, to));
  return host && protocol === 'udp' ? { local: host, source: from, payload } : null;
}

/**
 * Marks a permission as granted when relayed data proves it, since its response may have been lost.
 */
function inferPermission(context: AgentContext, { local, source }: ReceivedPacket): AgentContext {
  const { permissions } = context.agent;
  const updated = permissions.map((p) =>
    p.state !== 'granted' && p.peer === source.ip && isSameFiveTuple(p.allocation, local.allocation)
      ? { ...p, state: 'granted' as const }
      : p,
  );
  return updated.some((p, i) => p !== permissions[i])
    ? updateAgent(context, { permissions: updated })
    : context;
}

function handlePeerPacket(context: AgentContext, arrival: ReceivedPacket): AgentContext {
  const { local, source, payload } = arrival;
  if (payload.is === 'check')
    return handleIncomingCheck(context, { local, source, check: payload });
  if (payload.is !== 'check-answer' && payload.is !== 'check-error') return context;
  const transaction = findOpenTransaction(context, payload.transaction);
  if (transaction?.purpose.is !== 'check') return context;
  return payload.is === 'check-answer'
    ? handleCheckSuccess(context, transaction, transaction.purpose, arrival, payload.mapped)
    : handleCheckError(context, transaction, transaction.purpose, payload.code);
}

function handleStunResponse(
  context: AgentContext,
  { purpose }: Transaction,
  mapped: Endpoint,
): AgentContext {
  if (purpose.is !== 'binding') return context;
  return handleBindingResponse(context, purpose.client, purpose.server, mapped);
}

function handleTurnResponse(
  context: AgentContext,
  { purpose }: Transaction,
  answer: Extract<TurnPayload, { readonly is: 'turn-answer' }>,
): AgentContext {
  if (purpose.is === 'allocate') return handleAllocateResponse(context, purpose.allocation, answer);
  if (purpose.is !== 'permission') return context;
  if (answer.error !== null) return handlePermissionFailure(context, purpose);
  return setPermissionState(context, purpose, 'granted');
}

function setPermissionState(
  context: AgentContext,
  { allocation }: PermissionRequest,
  state: 'granted' | 'refused',
): AgentContext {
  const permissions = context.agent.permissions.map((p) =>
    p.state === 'asked' && isSameFiveTuple(p.allocation, allocation) ? { ...p, state } : p,
  );
  return updateAgent(context, { permissions });
}

/** Fails the pairs of a relayed candidate that lack a TURN permission. */
function handlePermissionFailure(context: AgentContext, request: PermissionRequest): AgentContext {
  const refused = setPermissionState(context, request, 'refused');
  const pairs = listActivePairs(refused.agent).filter(
    (pair) =>
      (pair.state === 'Waiting' || pair.state === 'Frozen') && !hasPermission(refused.agent, pair),
  );
  return failUnpermittedPairs(refused, pairs);
}

/** Binding indications: they wait for no answer, and keep mappings. RFC 8445 §11. */
const createIndications = (
  pairs: readonly Pick<ValidPair, 'local' | 'remote'>[],
): readonly AgentEffect[] =>
  pairs.map(({ local, remote }) =>
    createSendEffect(routeMessage(local, remote, { is: 'keepalive' })),
  );

/** Sends a keepalive on each selected pair, every Tr. RFC 8445 §11. */
function sendKeepalives(context: AgentContext): AgentContext {
  const { agent, config } = context;
  const selected = agent.validList.filter((v) => v.nominated);
  return setTimer(addEffects(context, ...createIndications(selected)), 'keepalive', config.tr);
}

/**
 * Keeps the mappings of server-reflexive candidates and of valid or accepted pairs alive until ICE
 * ends: a response may take longer than a mapping lasts. RFC 8445 §5.1.1.4, §11.
 */
function refreshBindings(context: AgentContext): AgentContext {
  const { agent, config } = context;
  if (agent.checklist === 'Completed' || agent.checklist === 'Failed') return context;
  const payload = { is: 'stun-request', transaction: 0 } as const;
  const requests = listBindingRefreshes(agent, config.stun).map(({ base, server }) =>
    createSendEffect({ from: base, to: server, protocol: 'udp', payload }),
  );
  const accepted = listActivePairs(agent).filter(({ nomination }) => nomination === 'accepted');
  const sends = [...requests, ...createIndications([...agent.validList, ...accepted])];
  return setTimer(addEffects(context, ...sends), 'alive', config.tr);
}

/** Refreshes the allocations in use, and their permissions. RFC 8445 §5.1.1.4, §7.2.1. */
function refreshAllocations(context: AgentContext): AgentContext {
  const { agent } = context;
  if (agent.checklist === 'Failed') return context;
  const used = (allocation: FiveTuple): boolean =>
    agent.checklist === 'Running' ||
    agent.validList.some((v) => v.nominated && isSameFiveTuple(v.local.allocation, allocation));
  const kept = agent.permissions.filter(({ allocation }) => used(allocation));
  if (kept.length === 0) return context;
  const requests = createPermissionRequests(kept).flatMap((request): readonly ServerRequest[] => [
    { is: 'refresh', allocation: request.allocation },
    request,
  ]);
  const asked = updateAgent(context, { requests: [...agent.requests, ...requests] });
  return setTimer(asked, 'refresh', TURN_REFRESH_MS);
}

registerAgent<IceConfig, IceState>(['ice'], { init: createIceState, react: stepIceAgent });
