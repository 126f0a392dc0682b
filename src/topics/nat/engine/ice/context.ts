import type { RandomState } from '#core/random.ts';
import type { AgentEffect } from '../agents/types.ts';
import { formatEndpoint } from '../net/address.ts';
import type {
  CandidatePair,
  IceCandidate,
  IceConfig,
  IceState,
  PairState,
  TransitionCause,
} from './types.ts';

/**
 * Immutable context of one agent step: its inputs, the state so far, and the accumulated effects.
 */
export interface AgentContext {
  readonly config: IceConfig;
  /** The host’s addresses. */
  readonly ips: readonly string[];
  /** Milliseconds. */
  readonly now: number;
  readonly agent: IceState;
  readonly effects: readonly AgentEffect[];
  readonly random: RandomState;
}

export const updateAgent = (context: AgentContext, change: Partial<IceState>): AgentContext => ({
  ...context,
  agent: { ...context.agent, ...change },
});

export const addEffects = (
  context: AgentContext,
  ...effects: readonly AgentEffect[]
): AgentContext => ({
  ...context,
  effects: [...context.effects, ...effects],
});

/** Adds a log line that begins with the agent's name. */
export const log = (context: AgentContext, text: string): AgentContext =>
  addEffects(context, { kind: 'note', text: `${context.config.name} ${text}.` });

/** Sets a timer, in milliseconds from now; an earlier one of that name stays. */
export function setTimer(context: AgentContext, timer: string, after: number): AgentContext {
  const due = context.now + after;
  const set = context.agent.timers[timer];
  if (set !== undefined && set <= due) return context;
  const timers = { ...context.agent.timers, [timer]: due };
  return addEffects(updateAgent(context, { timers }), { kind: 'wake', timer, after });
}

/** Removes a timer that is due now; returns `null` if the wake-up is stale. */
export function consumeTimer(context: AgentContext, timer: string): AgentContext | null {
  const { [timer]: due, ...timers } = context.agent.timers;
  return due === context.now ? updateAgent(context, { timers }) : null;
}

/** Pairs that are on the checklist. */
export const listActivePairs = ({ pairs }: IceState): readonly CandidatePair[] =>
  pairs.filter(({ removed }) => !removed);

export const findPair = ({ pairs }: IceState, id: number): CandidatePair | undefined =>
  pairs.find((pair) => pair.id === id);

export function updatePair(
  context: AgentContext,
  id: number,
  change: Partial<CandidatePair>,
): AgentContext {
  const pairs = context.agent.pairs.map((pair) => (pair.id === id ? { ...pair, ...change } : pair));
  return updateAgent(context, { pairs });
}

/** Sets a pair's state and records the transition, unless it is in that state already. */
export function setPairState(
  context: AgentContext,
  id: number,
  to: PairState,
  cause: TransitionCause,
): AgentContext {
  const pair = findPair(context.agent, id);
  if (!pair || pair.state === to) return context;
  const history = [...pair.history, { at: context.now, to, cause }];
  return updatePair(context, id, { state: to, history });
}

const formatCandidate = (candidate: IceCandidate): string =>
  `${candidate.type} ${formatEndpoint(candidate)}`;

export const formatPair = ({
  local,
  remote,
}: {
  readonly local: IceCandidate;
  readonly remote: IceCandidate;
}): string => `${formatCandidate(local)} → ${formatCandidate(remote)}`;
