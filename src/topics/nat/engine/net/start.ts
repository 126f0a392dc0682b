import { seedRandom } from '#core/random.ts';
import { getAgentKind } from '../agents/registry.ts';
import { dispatchToAgent } from './step.ts';
import type { NatTable, NetState, Topology } from './types.ts';

const FIRST_SEQUENTIAL_PORT = 33_680;

/** Device uptime at the start of a run: a day, so that the epoch reveals a restart. */
const INITIAL_UPTIME_MS = 86_400_000;

export const createNatTable = (now: number): NatTable => ({
  mappings: [],
  localFlows: [],
  nextPort: FIRST_SEQUENTIAL_PORT,
  bootedAt: now,
});

/** The first state: tables empty, every agent about to start. */
export function createNetState(topology: Topology, seed: number): NetState {
  const devices = Object.keys(topology.devices);
  const hosts = Object.values(topology.hosts);
  const fresh: NetState = {
    topology,
    now: 0,
    random: seedRandom(seed),
    tables: Object.fromEntries(devices.map((id) => [id, createNatTable(-INITIAL_UPTIME_MS)])),
    agents: Object.fromEntries(
      hosts.map(({ id, agent: config }) => [id, getAgentKind(config).init(config)]),
    ),
    queue: [],
    nextId: 1,
  };
  return hosts.reduce(
    (state, { id }) => dispatchToAgent(state, id, { kind: 'start' }, []).state,
    fresh,
  );
}
