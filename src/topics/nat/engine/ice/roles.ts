import { drawInt, type RandomState } from '#core/random.ts';
import { comparePairs, computePriorityForRole } from './checklist.ts';
import { type AgentContext, findPair, log, setPairState, updateAgent } from './context.ts';
import { considerNomination } from './nominate.ts';
import { cancelChecks } from './transactions.ts';
import type { CheckPayload, IceState, Role } from './types.ts';

const getOppositeRole = (role: Role): Role =>
  role === 'controlling' ? 'controlled' : 'controlling';

/**
 * Decides on the role that a check claims: no conflict, respond with 487, or switch roles. RFC 8445
 * §7.3.1.1.
 */
export function resolveRoleConflict(
  { role, tiebreaker }: Pick<IceState, 'role' | 'tiebreaker'>,
  check: Pick<CheckPayload, 'role' | 'tiebreaker'>,
): 'none' | 'refuse' | 'switch' {
  if (check.role !== role) return 'none';
  const larger = BigInt(tiebreaker) >= BigInt(check.tiebreaker);
  // The agent with the larger or equal tiebreaker ends up controlling.
  if (role === 'controlling') return larger ? 'refuse' : 'switch';
  return larger ? 'switch' : 'refuse';
}

/**
 * Switches roles and recomputes all priorities (RFC 8445 §7.3.1.1). Checks in the old role are
 * replaced by triggered checks: with equal tiebreakers a retransmission would cause a new conflict.
 */
export function switchRole(context: AgentContext): AgentContext {
  const { agent } = context;
  const role = getOppositeRole(agent.role);
  const pairs = agent.pairs
    .map((p) => ({
      ...p,
      priority: computePriorityForRole(role, p.local, p.remote),
      nomination: p.nomination === 'none' ? ('none' as const) : ('bound' as const),
    }))
    .toSorted(comparePairs);
  const inProgress = pairs.filter((p) => !p.removed && p.state === 'In-Progress');
  const waits = agent.triggeredQueue.filter((id) => findPair(agent, id)?.state === 'Waiting');
  const switched = updateAgent(context, {
    role,
    isRoleConfirmed: false,
    roleSwitches: agent.roleSwitches + 1,
    pairs,
    validList: agent.validList.map((v) => ({
      ...v,
      priority: computePriorityForRole(role, v.local, v.remote),
    })),
    triggeredQueue: [...waits, ...inProgress.map(({ id }) => id)],
  });
  const stopped = inProgress.reduce(
    (done, { id }) => setPairState(cancelChecks(done, id), id, 'Waiting', 'role-conflict'),
    switched,
  );
  return considerNomination(log(stopped, `is ${role} from now on: both were ${agent.role}`));
}

/**
 * Switches roles and draws a new tiebreaker after a 487, unless either has changed since the
 * request. RFC 8445 §7.2.5.1.
 */
export function handleRoleConflictError(
  context: AgentContext,
  request: Pick<IceState, 'role' | 'tiebreaker'>,
): AgentContext {
  const { role, tiebreaker: current } = context.agent;
  if (role !== request.role || current !== request.tiebreaker) return context;
  const [tiebreaker, random] = drawTiebreaker(context.random);
  return switchRole(updateAgent({ ...context, random }, { tiebreaker }));
}

/** 64 random bits, in decimal. */
export function drawTiebreaker(random: RandomState): readonly [string, RandomState] {
  let bits = 0n;
  let state = random;
  for (let i = 0; i < 4; i += 1) {
    const [word, next] = drawInt(state, 0, 0xffff);
    bits = (bits << 16n) | BigInt(word);
    state = next;
  }
  return [bits.toString(), state];
}
