import type { RandomState } from '#core/random.ts';
import type { AgentReaction } from './react.ts';
import type { AgentConfig, AgentInput, AgentState } from './types.ts';

/** Implementation of one kind of agent (the program on a host). Both functions are pure. */
export interface AgentKind<Config, State> {
  init(config: Config): State;
  react(
    config: Config,
    /** IP addresses of the host, primary first. */
    addresses: readonly string[],
    agent: State,
    input: AgentInput,
    now: number,
    random: RandomState,
  ): AgentReaction<State>;
}

type AnyKind = AgentKind<AgentConfig, AgentState>;

/**
 * Filled by side-effect imports in the topology builders, so that a page bundles only the agents
 * that its figures need.
 */
const registry = new Map<AgentConfig['is'], AnyKind>();

/** Registers an implementation under the `is` tags of its configurations. */
export function registerAgent<Config extends AgentConfig, State extends AgentState>(
  names: readonly Config['is'][],
  kind: AgentKind<Config, State>,
): void {
  for (const name of names) registry.set(name, kind as unknown as AnyKind);
}

/** Throws if the agent is not registered: the topology builder must import its module. */
export function getAgentKind(config: AgentConfig): AnyKind {
  const kind = registry.get(config.is);
  if (!kind) throw new Error(`No agent is known as ${config.is}.`);
  return kind;
}
