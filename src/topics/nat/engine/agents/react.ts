import type { RandomState } from '#core/random.ts';
import type { Host } from '../net/types.ts';
import { getAgentKind } from './registry.ts';
import type { AgentEffect, AgentInput, AgentState } from './types.ts';

/** Result of one input: the agent's next state, its effects, and the advanced random state. */
export interface AgentReaction<S> {
  readonly agent: S;
  readonly effects: readonly AgentEffect[];
  readonly random: RandomState;
}

/** Passes an input to a host's agent. Pure; `now` is in milliseconds. */
export function stepAgent(
  { agent: config, ip, additionalIps }: Host,
  agent: AgentState,
  input: AgentInput,
  now: number,
  random: RandomState,
): AgentReaction<AgentState> {
  return getAgentKind(config).react(
    config,
    [ip, ...(additionalIps ?? [])],
    agent,
    input,
    now,
    random,
  );
}
