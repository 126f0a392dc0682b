import { isSameFiveTuple } from './candidates.ts';
import { formChecklist } from './checklist.ts';
import { type AgentContext, log, setTimer, updateAgent } from './context.ts';
import { processIncomingCheck } from './incoming.ts';
import type { PermissionRequest, TurnPermission } from './types.ts';

/** Milliseconds between two refreshes: well within the 300 s of a permission. RFC 8656 §9. */
export const TURN_REFRESH_MS = 240_000;

/**
 * Forms the checklist once both candidate sets are available, then processes early checks. RFC 8445
 * §6.1.2, §7.3.
 */
export function startChecks(context: AgentContext): AgentContext {
  const { agent, config } = context;
  const { local, role, nextId, earlyChecks } = agent;
  const remote = agent.remoteDescription!.candidates;
  const pairs = formChecklist(local, remote, role, config.maxPairs, context.now, nextId);
  const permissions = listRequiredPermissions(context);
  const formed = updateAgent(context, {
    phase: 'checking',
    remote,
    pairs,
    nextId: nextId + pairs.length,
    checklist: 'Running',
    earlyChecks: [],
    permissions,
    requests: [...agent.requests, ...createPermissionRequests(permissions)],
  });
  const logged = log(formed, `has ${pairs.length} pairs to check, and is ${role}`);
  const kept = permissions.length > 0 ? setTimer(logged, 'refresh', TURN_REFRESH_MS) : logged;
  return earlyChecks.reduce(processIncomingCheck, kept);
}

/** Lists one permission for each allocation and remote address. RFC 8445 §7.2.1. */
function listRequiredPermissions({ agent }: AgentContext): readonly TurnPermission[] {
  const peers = [...new Set(agent.remoteDescription!.candidates.map(({ ip }) => ip))];
  return agent.local.flatMap(({ allocation }) =>
    allocation ? peers.map((peer): TurnPermission => ({ allocation, peer, state: 'asked' })) : [],
  );
}

/** One CreatePermission for each allocation: it may name many addresses. RFC 8656 §10.1. */
export function createPermissionRequests(
  permissions: readonly TurnPermission[],
): readonly PermissionRequest[] {
  const allocations = permissions
    .map(({ allocation }) => allocation)
    .filter((a, i, all) => all.findIndex((b) => isSameFiveTuple(a, b)) === i);
  return allocations.map((allocation) => ({
    is: 'permission',
    allocation,
    peers: permissions
      .filter((p) => isSameFiveTuple(p.allocation, allocation))
      .map(({ peer }) => peer),
  }));
}
