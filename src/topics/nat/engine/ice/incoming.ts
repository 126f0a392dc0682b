import { formatEndpoint, isSameEndpoint } from '../net/address.ts';
import { areRedundant, createPair, insertPair } from './checklist.ts';
import {
  type AgentContext,
  addEffects,
  formatPair,
  listActivePairs,
  log,
  setPairState,
  updateAgent,
  updatePair,
} from './context.ts';
import { selectPair, updateChecklist } from './nominate.ts';
import { resolveRoleConflict, switchRole } from './roles.ts';
import { cancelChecks, createSendEffect, routeMessage } from './transactions.ts';
import type { CandidatePair, IceCandidate, IcePayloadOf, IncomingCheck } from './types.ts';

const UNAUTHENTICATED = 401;
const ROLE_CONFLICT = 487;

/**
 * Responds to a check, resolves role conflicts, and processes or defers the check. RFC 8445 §7.3.
 */
export function handleIncomingCheck(context: AgentContext, incoming: IncomingCheck): AgentContext {
  const { local, source, check } = incoming;
  const { transaction } = check;
  const reply = (
    w: AgentContext,
    payload: IcePayloadOf<'check-answer' | 'check-error'>,
  ): AgentContext => addEffects(w, createSendEffect(routeMessage(local, source, payload)));
  if (check.username.split(':')[0] !== context.config.ufrag) {
    return reply(context, { is: 'check-error', transaction, code: UNAUTHENTICATED });
  }
  const conflict = resolveRoleConflict(context.agent, check);
  if (conflict === 'refuse') {
    return reply(context, { is: 'check-error', transaction, code: ROLE_CONFLICT });
  }
  const next = conflict === 'switch' ? switchRole(context) : context;
  const mapped = { ip: source.ip, port: source.port };
  const replied = reply(next, { is: 'check-answer', transaction, mapped });
  // Once ICE is completed, a check is answered and changes nothing else. RFC 8445 §11.
  if (replied.agent.checklist === 'Completed') return replied;
  if (replied.agent.phase === 'checking') return processIncomingCheck(replied, incoming);
  return updateAgent(replied, { earlyChecks: [...replied.agent.earlyChecks, incoming] });
}

/**
 * Applies an accepted check: peer-reflexive candidate, triggered check, nomination. RFC 8445
 * §7.3.1.3 to §7.3.1.5.
 */
export function processIncomingCheck(context: AgentContext, incoming: IncomingCheck): AgentContext {
  const { local, source, check } = incoming;
  const { agent } = context;
  if (agent.nominationFailed) return context;
  if (agent.validList.some((v) => v.nominated && v.component === local.component)) return context;
  const known = agent.remote.find(
    (c) => isSameEndpoint(c, source) && c.component === local.component,
  );
  const learned = known ? context : addPeerReflexiveRemote(context, incoming);
  const remote = known ?? learned.agent.remote.at(-1)!;
  const probe = { local, remote };
  const listedPair = listActivePairs(learned.agent).find((pair) => areRedundant(pair, probe));
  const next = listedPair
    ? triggerCheck(learned, listedPair)
    : insertTriggeredPair(learned, incoming, remote);
  const pair = listActivePairs(next.agent).find((p) => areRedundant(p, probe));
  if (!pair || !check.useCandidate) return updateChecklist(next);
  return updateChecklist(acceptNomination(next, pair));
}

/** RFC 8445 §7.3.1.3. */
function addPeerReflexiveRemote(
  context: AgentContext,
  { local, source, check }: IncomingCheck,
): AgentContext {
  const { remote } = context.agent;
  const count = remote.filter(({ type }) => type === 'peer-reflexive').length;
  const candidate: IceCandidate = {
    ip: source.ip,
    port: source.port,
    type: 'peer-reflexive',
    component: local.component,
    priority: check.priority,
    // Arbitrary, and unlike any that is signalled: those are numbers.
    foundation: `peer${count + 1}`,
  };
  const learned = updateAgent(context, { remote: [...remote, candidate] });
  return log(learned, `learns of ${formatEndpoint(source)}, which nobody has offered`);
}

/** Queues a triggered check for a pair on the checklist. RFC 8445 §7.3.1.4. */
function triggerCheck(context: AgentContext, { id, state }: CandidatePair): AgentContext {
  if (state === 'Succeeded') return context;
  const stopped = state === 'In-Progress' ? cancelChecks(context, id) : context;
  const waiting = setPairState(stopped, id, 'Waiting', 'triggered');
  const { triggeredQueue } = waiting.agent;
  return triggeredQueue.includes(id)
    ? waiting
    : updateAgent(waiting, { triggeredQueue: [...triggeredQueue, id] });
}

/** Adds a pair that is not on the checklist, and queues its check. RFC 8445 §7.3.1.4. */
function insertTriggeredPair(
  context: AgentContext,
  { local }: IncomingCheck,
  remote: IceCandidate,
): AgentContext {
  const { agent, config, now } = context;
  const id = agent.nextId;
  const pair = createPair(id, agent.role, local, remote, 'Waiting', now, 'learned');
  return updateAgent(context, {
    nextId: id + 1,
    pairs: insertPair(agent.pairs, pair, config.maxPairs),
    triggeredQueue: [...agent.triggeredQueue, id],
  });
}

/** USE-CANDIDATE: the pair is nominated, now or when its own check succeeds. §7.3.1.5. */
function acceptNomination(context: AgentContext, pair: CandidatePair): AgentContext {
  if (pair.nomination === 'accepted') return context;
  const valid = context.agent.validList.find(
    (v) => v.generatingPairId === pair.id || areRedundant(v, pair),
  );
  if (pair.state === 'Succeeded' && valid) return selectPair(context, valid);
  const accepted = updatePair(context, pair.id, { nomination: 'accepted' });
  return log(accepted, `accepts the nomination of ${formatPair(pair)}, if its own check succeeds`);
}
