import { isSameFiveTuple } from './candidates.ts';
import { comparePairs } from './checklist.ts';
import {
  type AgentContext,
  findPair,
  listActivePairs,
  setPairState,
  setTimer,
  updateAgent,
  updatePair,
} from './context.ts';
import { computeRequestRto, createRequestPayload } from './gather.ts';
import { toPeerReflexivePriority } from './priority.ts';
import {
  cancelChecks,
  computeCheckRto,
  getEffectiveTa,
  routeMessage,
  startTransaction,
} from './transactions.ts';
import type { CandidatePair, CheckPayload, IceState, ServerRequest } from './types.ts';

/** Whether a check can leave: from a relayed candidate only with permission. RFC 8445 §7.2.1. */
export function hasPermission(
  { permissions }: IceState,
  { local, remote }: CandidatePair,
): boolean {
  const { allocation } = local;
  if (!allocation) return true;
  return permissions.some(
    (p) =>
      isSameFiveTuple(p.allocation, allocation) && p.peer === remote.ip && p.state === 'granted',
  );
}

/** Pair to check next. `unfrozen` lists the pairs to move to Waiting first. */
interface NextCheck {
  readonly pair: CandidatePair;
  readonly triggered: boolean;
  readonly unfrozen: readonly CandidatePair[];
}

/** The pair whose turn it is; `null` where there is none. RFC 8445 §6.1.4.2, steps 1 to 3. */
function pickNextCheck(agent: IceState): NextCheck | null {
  if (agent.checklist !== 'Running') return null;
  const pairs = listActivePairs(agent);
  for (const id of agent.triggeredQueue) {
    const pair = pairs.find((p) => p.id === id);
    if (pair && hasPermission(agent, pair)) return { pair, triggered: true, unfrozen: [] };
  }
  const waits = pairs.filter(({ state }) => state === 'Waiting');
  const unfrozen = waits.length > 0 ? [] : listUnfreezable(pairs);
  const ready = [...waits, ...unfrozen]
    .filter((p) => hasPermission(agent, p))
    .toSorted(comparePairs);
  const [pair] = ready;
  return pair ? { pair, triggered: false, unfrozen } : null;
}

/** One frozen pair of each foundation of which none waits and none is in progress. Step 2. */
function listUnfreezable(pairs: readonly CandidatePair[]): readonly CandidatePair[] {
  const busy = new Set(
    pairs.filter(({ state }) => state === 'In-Progress').map(({ foundation }) => foundation),
  );
  return pairs.filter(({ state, foundation }) => {
    if (state !== 'Frozen' || busy.has(foundation)) return false;
    busy.add(foundation);
    return true;
  });
}

/** Sets the timer for the next Ta slot, if a request or check is pending. */
export function armPacingTimer(context: AgentContext): AgentContext {
  const { agent, now } = context;
  if (agent.requests.length === 0 && !pickNextCheck(agent)) return context;
  const from =
    agent.lastTransactionAt === null ? now : agent.lastTransactionAt + getEffectiveTa(context);
  return setTimer(context, 'pace', Math.max(0, from - now));
}

/** Starts one transaction in a Ta slot: a server request, or else a check. RFC 8445 §14.1. */
export function onTa(context: AgentContext): AgentContext {
  const [request, ...requests] = context.agent.requests;
  if (request) return sendServerRequest(updateAgent(context, { requests }), request);
  const next = pickNextCheck(context.agent);
  if (!next) return context;
  const unfrozen = next.unfrozen.reduce(
    (done, { id }) => setPairState(done, id, 'Waiting', 'foundation-idle'),
    context,
  );
  const triggeredQueue = context.agent.triggeredQueue.filter((id) => id !== next.pair.id);
  return sendCheck(updateAgent(unfrozen, { triggeredQueue }), next.pair.id, next.triggered);
}

function sendServerRequest(context: AgentContext, request: ServerRequest): AgentContext {
  const id = context.agent.nextId;
  const numbered = updateAgent(context, { nextId: id + 1 });
  const { client, server, protocol } =
    request.is === 'binding'
      ? { client: request.client, server: request.server, protocol: 'udp' as const }
      : request.allocation;
  const payload = createRequestPayload(request, id);
  const message = { from: client, to: server, protocol, payload };
  return startTransaction(
    numbered,
    id,
    message,
    request,
    computeRequestRto(context, getEffectiveTa(context)),
  );
}

/** Sends a pair’s check. RFC 8445 §7.1, §7.2.4. */
function sendCheck(context: AgentContext, id: number, triggered: boolean): AgentContext {
  const { role, tiebreaker, remoteDescription, nextId } = context.agent;
  const { local, remote, nomination } = findPair(context.agent, id)!;
  const nominates = nomination === 'wanted' && role === 'controlling';
  const cause = nominates ? 'nomination' : triggered ? 'triggered' : 'ordinary';
  const payload: CheckPayload = {
    is: 'check',
    transaction: nextId,
    username: `${remoteDescription!.ufrag}:${context.config.ufrag}`,
    priority: toPeerReflexivePriority(local.priority),
    role,
    tiebreaker,
    useCandidate: nominates,
  };
  // A pair may be nominated while a check of it is still without an answer.
  const alone = cancelChecks(updateAgent(context, { nextId: nextId + 1 }), id);
  const entered = setPairState(alone, id, 'In-Progress', cause);
  const pairs = listActivePairs(entered.agent);
  const count = (state: string) => pairs.filter((p) => p.state === state).length;
  const rto = computeCheckRto(
    getEffectiveTa(context),
    pairs.length,
    count('Waiting'),
    count('In-Progress'),
  );
  const changes = { check: cause, lastSentAt: context.now, retransmissions: 0, rto } as const;
  const { priority } = payload;
  const purpose = {
    is: 'check',
    pair: id,
    cause,
    role,
    tiebreaker,
    nominates,
    priority,
  } as const;
  const message = routeMessage(local, remote, payload);
  return startTransaction(updatePair(entered, id, changes), nextId, message, purpose, rto);
}
