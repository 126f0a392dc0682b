import { comparePairs } from './checklist.ts';
import {
  type AgentContext,
  findPair,
  formatPair,
  listActivePairs,
  log,
  setTimer,
  updateAgent,
  updatePair,
} from './context.ts';
import type { IceState, PairState, ValidPair } from './types.ts';

/** Whether data would go through a server, at either end. */
const isRelayed = ({ local, remote }: ValidPair): boolean =>
  local.type === 'relayed' || remote.type === 'relayed';

const listComponents = ({ config }: AgentContext): readonly number[] =>
  config.ports.map((_, i) => i + 1);

/** The pair that a component’s data takes, once there is one. RFC 8445 §8.1.1. */
export const findSelectedPair = (agent: IceState, component: number): ValidPair | undefined =>
  agent.validList.find((v) => v.nominated && v.component === component);

const PENDING_STATES: readonly PairState[] = ['Frozen', 'Waiting', 'In-Progress'];

/**
 * Nominates each component's best valid pair if the agent is controlling: at once if no better one
 * is pending, else after the nomination delay. RFC 8445 §8.1.1 leaves the policy to the agent.
 */
export function considerNomination(context: AgentContext): AgentContext {
  return listComponents(context).reduce(considerComponent, context);
}

function considerComponent(context: AgentContext, component: number): AgentContext {
  const { agent, config, now } = context;
  if (agent.role !== 'controlling' || agent.checklist !== 'Running') return context;
  const pairs = listActivePairs(agent).filter((p) => p.component === component);
  if (pairs.some(({ nomination }) => nomination === 'wanted')) return context;
  const valid = agent.validList.filter((v) => v.component === component).toSorted(comparePairs);
  const bound = pairs.find(({ nomination }) => nomination === 'bound');
  if (bound && PENDING_STATES.includes(bound.state)) return context;
  const best = valid.find(({ generatingPairId }) => generatingPairId === bound?.id) ?? valid[0];
  if (!best || pairs.length === 0) return context;
  if (!agent.isRoleConfirmed) return confirmRole(context, valid);
  const better = pairs.some((p) => PENDING_STATES.includes(p.state) && comparePairs(p, best) < 0);
  const first = Math.min(...valid.map(({ validatedAt }) => validatedAt));
  const patience = config.nominationDelayMs[isRelayed(best) ? 'relayed' : 'direct'];
  const left = first + patience - now;
  if (!bound && better && left > 0) return setTimer(context, 'patience', left);
  const enqueued = agent.triggeredQueue.filter((id) => id !== best.generatingPairId);
  const wanted = updatePair(context, best.generatingPairId, { nomination: 'wanted' });
  const queued = updateAgent(wanted, { triggeredQueue: [...enqueued, best.generatingPairId] });
  return log(queued, `nominates ${formatPair(best)}`);
}

/**
 * Queues one check without USE-CANDIDATE to confirm that the peer is controlled; otherwise it
 * responds with 487. After a role conflict both agents may briefly be controlling, and would
 * nominate different pairs. RFC 8445 §8.1.1 leaves this to the agent.
 */
function confirmRole(context: AgentContext, valid: readonly ValidPair[]): AgentContext {
  const { agent } = context;
  const stateOf = ({ generatingPairId }: ValidPair): PairState | undefined =>
    findPair(agent, generatingPairId)?.state;
  const asking = valid.some((v) => ['Waiting', 'In-Progress'].includes(stateOf(v) ?? ''));
  const pair = valid.find((v) => stateOf(v) === 'Succeeded');
  if (asking || !pair || agent.triggeredQueue.includes(pair.generatingPairId)) return context;
  return updateAgent(context, { triggeredQueue: [...agent.triggeredQueue, pair.generatingPairId] });
}

/**
 * Marks a valid pair as nominated, and removes its component's pairs from the checklist. The last
 * component completes ICE. RFC 8445 §8.1.2.
 */
export function selectPair(context: AgentContext, pair: ValidPair): AgentContext {
  const { component } = pair;
  if (findSelectedPair(context.agent, component)) return context;
  const { agent, now } = context;
  const concludedIds = new Set(
    agent.pairs.filter((p) => p.component === component).map(({ id }) => id),
  );
  const concluded = updateAgent(context, {
    validList: agent.validList.map((v) => (v === pair ? { ...v, nominated: true } : v)),
    pairs: agent.pairs.map((p) =>
      concludedIds.has(p.id) ? { ...p, removed: true, nomination: 'none' as const } : p,
    ),
    triggeredQueue: agent.triggeredQueue.filter((id) => !concludedIds.has(id)),
    transactions: agent.transactions.filter(
      ({ purpose }) => purpose.is !== 'check' || !concludedIds.has(purpose.pair),
    ),
  });
  const logged = log(concluded, `has selected ${formatPair(pair)}`);
  const left = listComponents(context).some((c) => !findSelectedPair(logged.agent, c));
  if (left) return logged;
  const { tr } = context.config;
  const completed = updateAgent(logged, { checklist: 'Completed', concludedAt: now });
  return setTimer(completed, 'keepalive', tr);
}

/** Fails the checklist after a failed nomination. RFC 8445 §7.2.5.3.4. */
export function failNomination(context: AgentContext, pair: number): AgentContext {
  const validList = context.agent.validList.filter(
    ({ generatingPairId }) => generatingPairId !== pair,
  );
  const failed = updateAgent(context, {
    validList,
    checklist: 'Failed',
    nominationFailed: true,
    triggeredQueue: [],
    concludedAt: context.now,
  });
  return log(failed, 'has no answer to its nomination, and fails');
}

/**
 * Sets the checklist to Failed once all checks have ended and a component has no valid pair, and
 * back to Running if a failed pair is triggered. RFC 8445 §7.2.5.4, §7.3.1.4.
 */
export function updateChecklist(context: AgentContext): AgentContext {
  const { agent } = context;
  if (agent.checklist === 'Completed' || agent.checklist === null || agent.nominationFailed) {
    return context;
  }
  const areChecksDone = listActivePairs(agent).every(
    ({ state }) => !PENDING_STATES.includes(state),
  );
  const lacks = listComponents(context).some(
    (c) => !agent.validList.some((v) => v.component === c),
  );
  const state = areChecksDone && lacks ? 'Failed' : 'Running';
  if (state === agent.checklist) return context;
  const next = updateAgent(context, {
    checklist: state,
    concludedAt: state === 'Failed' ? context.now : null,
  });
  return log(next, state === 'Failed' ? 'has no pair left to check, and fails' : 'tries again');
}
