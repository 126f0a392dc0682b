import { type Endpoint, formatEndpoint, isSameEndpoint } from '../net/address.ts';
import { assignFoundation, getFoundationKey } from './candidates.ts';
import { computePriorityForRole } from './checklist.ts';
import {
  type AgentContext,
  findPair,
  formatPair,
  listActivePairs,
  log,
  setPairState,
  updateAgent,
  updatePair,
} from './context.ts';
import { considerNomination, failNomination, selectPair, updateChecklist } from './nominate.ts';
import { handleRoleConflictError } from './roles.ts';
import { cancelChecks, removeTransaction } from './transactions.ts';
import type {
  CandidatePair,
  LocalCandidate,
  ReceivedPacket,
  Transaction,
  TransactionPurpose,
  TransitionCause,
  ValidPair,
} from './types.ts';

type CheckPurpose = Extract<TransactionPurpose, { readonly is: 'check' }>;

/** Processes a success response with the mapped address `mapped`. RFC 8445 §7.2.5. */
export function handleCheckSuccess(
  context: AgentContext,
  transaction: Transaction,
  purpose: CheckPurpose,
  { local, source }: ReceivedPacket,
  mapped: Endpoint,
): AgentContext {
  const pair = findPair(context.agent, purpose.pair);
  const closed = markRoleConfirmed(removeTransaction(context, transaction), purpose);
  if (!pair || pair.removed) return closed;
  const symmetric = isSameEndpoint(source, pair.remote) && isSameEndpoint(local, pair.local);
  if (!symmetric) return handleCheckFailure(context, transaction, purpose, 'asymmetry');
  const [seen, own] = resolveLocalCandidate(closed, pair, mapped, purpose.priority);
  const done = markSucceeded(seen, pair, purpose);
  const [listedValid, valid] = addValidPair(unfreeze(done, pair), pair, own);
  const logged =
    pair.state === 'Succeeded' ? listedValid : log(listedValid, describeSuccess(pair, valid));
  const nominates = purpose.nominates || pair.nomination === 'accepted';
  if (nominates) return updateChecklist(selectPair(logged, valid));
  return considerNomination(updateChecklist(logged));
}

const markRoleConfirmed = (
  context: AgentContext,
  { role, tiebreaker }: CheckPurpose,
): AgentContext =>
  role === context.agent.role && tiebreaker === context.agent.tiebreaker
    ? updateAgent(context, { isRoleConfirmed: true })
    : context;

/**
 * Marks a pair Succeeded and cancels its other checks; the response may be to an earlier check. A
 * pending nomination is left to decide the state instead.
 */
function markSucceeded(
  context: AgentContext,
  { id, nomination }: CandidatePair,
  { nominates }: CheckPurpose,
): AgentContext {
  const { agent } = context;
  if (nomination === 'wanted' && !nominates) return context;
  const triggeredQueue = agent.triggeredQueue.filter((queued) => queued !== id);
  return setPairState(
    cancelChecks(updateAgent(context, { triggeredQueue }), id),
    id,
    'Succeeded',
    'answer',
  );
}

const describeSuccess = (pair: CandidatePair, valid: ValidPair): string =>
  isSameEndpoint(pair.local, valid.local)
    ? `can use ${formatPair(valid)}`
    : `can use ${formatPair(valid)}, by a check of ${formatPair(pair)}`;

/**
 * Finds the local candidate for a mapped address, or adds a peer-reflexive one. RFC 8445
 * §7.2.5.3.1.
 */
function resolveLocalCandidate(
  context: AgentContext,
  { local: base, component }: CandidatePair,
  { ip, port }: Endpoint,
  priority: number,
): readonly [AgentContext, LocalCandidate] {
  const { agent } = context;
  const known = agent.local.find(
    (c) => isSameEndpoint(c, { ip, port }) && c.component === component,
  );
  if (known) return [context, known];
  const type = 'peer-reflexive';
  const key = getFoundationKey({ type, base, server: null, protocol: 'udp' });
  const { foundation, foundations } = assignFoundation(agent.foundations, key);
  const candidate: LocalCandidate = {
    ip,
    port,
    type,
    component,
    priority,
    foundation,
    base: { ip: base.ip, port: base.port },
    allocation: base.allocation,
  };
  const grown = updateAgent(context, { foundations, local: [...agent.local, candidate] });
  return [log(grown, `is seen as ${formatEndpoint(candidate)}, which no server told`), candidate];
}

/** Unfreezes the pairs of the same foundation. RFC 8445 §7.2.5.3.3. */
function unfreeze(context: AgentContext, { foundation }: CandidatePair): AgentContext {
  return listActivePairs(context.agent)
    .filter((p) => p.foundation === foundation && p.state === 'Frozen')
    .reduce((done, { id }) => setPairState(done, id, 'Waiting', 'foundation-succeeded'), context);
}

/**
 * Finds or adds the valid pair of the mapped address and the check's destination. RFC 8445
 * §7.2.5.3.2.
 */
function addValidPair(
  context: AgentContext,
  pair: CandidatePair,
  local: LocalCandidate,
): readonly [AgentContext, ValidPair] {
  const { agent, now } = context;
  const { remote, component } = pair;
  const known = agent.validList.find(
    (v) => isSameEndpoint(v.local, local) && isSameEndpoint(v.remote, remote),
  );
  if (known) return [context, known];
  const priority = computePriorityForRole(agent.role, local, remote);
  const valid: ValidPair = {
    component,
    local,
    remote,
    priority,
    generatingPairId: pair.id,
    validatedAt: now,
    nominated: false,
  };
  const twin = listActivePairs(agent).find(
    (p) => isSameEndpoint(p.local, local) && isSameEndpoint(p.remote, remote),
  );
  const both = twin ? setPairState(context, twin.id, 'Succeeded', 'answer') : context;
  const firstValidAt = agent.firstValidAt ?? now;
  return [updateAgent(both, { validList: [...both.agent.validList, valid], firstValidAt }), valid];
}

/** Processes an error response; 487 retries in the other role. RFC 8445 §7.2.5.1, §7.2.5.2.4. */
export function handleCheckError(
  context: AgentContext,
  transaction: Transaction,
  purpose: CheckPurpose,
  code: number,
): AgentContext {
  if (code !== 487) return handleCheckFailure(context, transaction, purpose, 'error');
  const pair = findPair(context.agent, purpose.pair);
  const closed = removeTransaction(context, transaction);
  if (!pair || pair.removed || context.agent.nominationFailed) return closed;
  const switched = handleRoleConflictError(closed, purpose);
  // A cancelled check's response matters only if it switches the role.
  if (transaction.cancelled && switched === closed) return closed;
  const stopped = cancelChecks(switched, pair.id);
  const waiting = setPairState(stopped, pair.id, 'Waiting', 'role-conflict');
  const triggered = waiting.agent.triggeredQueue.filter((id) => id !== pair.id);
  return updateAgent(waiting, { triggeredQueue: [...triggered, pair.id] });
}

/**
 * Fails the check's pair, and the checklist if it was a nomination. RFC 8445 §7.2.5.2, §7.2.5.3.4.
 */
export function handleCheckFailure(
  context: AgentContext,
  transaction: Transaction,
  purpose: CheckPurpose,
  cause: Extract<TransitionCause, 'timeout' | 'error' | 'asymmetry'>,
): AgentContext {
  const pair = findPair(context.agent, purpose.pair);
  const closed = removeTransaction(context, transaction);
  if (!pair || pair.removed || transaction.cancelled) return closed;
  const nominates = purpose.nominates || pair.nomination === 'accepted';
  const done = failPair(closed, pair, cause);
  return nominates ? failNomination(done, pair.id) : reevaluateChecklist(done);
}

/** Fails pairs for which the TURN server granted no permission. */
export function failUnpermittedPairs(
  context: AgentContext,
  pairs: readonly CandidatePair[],
): AgentContext {
  const accepted = pairs.find(({ nomination }) => nomination === 'accepted');
  const done = pairs.reduce((next, pair) => failPair(next, pair, 'no-permission'), context);
  return accepted ? failNomination(done, accepted.id) : reevaluateChecklist(done);
}

const reevaluateChecklist = (context: AgentContext): AgentContext =>
  considerNomination(updateChecklist(context));

function failPair(
  context: AgentContext,
  pair: CandidatePair,
  cause: TransitionCause,
): AgentContext {
  const triggeredQueue = context.agent.triggeredQueue.filter((id) => id !== pair.id);
  const entered = setPairState(updateAgent(context, { triggeredQueue }), pair.id, 'Failed', cause);
  const reset = updatePair(entered, pair.id, { nomination: 'none' });
  return log(reset, `gives up on ${formatPair(pair)}`);
}
