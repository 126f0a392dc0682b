import type { Candidate } from '../agents/types.ts';
import { type Endpoint, formatEndpoint, isSameEndpoint } from '../net/address.ts';
import type { Payload, TurnPayload } from '../net/payloads.ts';
import {
  addCandidate,
  computeLocalPreference,
  type GatheredAddress,
  toSignalledCandidate,
} from './candidates.ts';
import { type AgentContext, addEffects, log, setTimer, updateAgent } from './context.ts';
import { startChecks } from './start-checks.ts';
import { computeGatheringRto, removeTransaction } from './transactions.ts';
import { LIFETIME_SECONDS } from './turn-server.ts';
import type {
  CandidateType,
  IceCandidate,
  IceState,
  ServerRequest,
  TransactionPurpose,
} from './types.ts';

const isGathering = ({ is }: TransactionPurpose): boolean => is === 'binding' || is === 'allocate';

/** Adds the host candidates, and queues their STUN and TURN requests. RFC 8445 §5.1.1.1–2. */
export function startGathering(context: AgentContext): AgentContext {
  const { config, ips } = context;
  let next = updateAgent(context, { phase: 'gathering' });
  const requests: ServerRequest[] = [];
  for (const [i, port] of config.ports.entries()) {
    for (const [address, ip] of ips.entries()) {
      const base = { ip, port };
      const preference = computeLocalPreference(address, 0, 1);
      next = addLocalCandidate(next, base, 'host', base, { component: i + 1, preference });
      for (const server of config.stun) requests.push({ is: 'binding', client: base, server });
      for (const { server, protocol } of config.turn) {
        requests.push({ is: 'allocate', allocation: { client: base, server, protocol } });
      }
    }
  }
  return concludeGatheringIfDone(
    setTimer(updateAgent(next, { requests }), 'gathered', config.gatheringTimeoutMs),
  );
}

function addLocalCandidate(
  context: AgentContext,
  at: Endpoint,
  type: CandidateType,
  base: Endpoint,
  more: Pick<GatheredAddress, 'component' | 'preference'> & Partial<GatheredAddress>,
): AgentContext {
  const { ip, port } = at;
  const all = { server: null, protocol: 'udp', allocation: null, ...more } as const;
  const agent = addCandidate(context.agent, { ip, port, type, base, ...all });
  return agent === context.agent ? context : { ...context, agent };
}

export function createRequestPayload(request: ServerRequest, transaction: number): Payload {
  if (request.is === 'binding') return { is: 'stun-request', transaction };
  const method = request.is === 'permission' ? 'create-permission' : request.is;
  const peers = request.is === 'permission' ? request.peers : [];
  return { is: 'turn-request', transaction, method, lifetime: LIFETIME_SECONDS.default, peers };
}

/**
 * Returns the RTO in milliseconds. A STUN server yields one candidate, a TURN server over UDP two.
 * RFC 8445 §14.3.
 */
export function computeRequestRto({ config, ips }: AgentContext, ta: number): number {
  const sources = config.turn.reduce(
    (sum, { protocol }) => sum + (protocol === 'udp' ? 2 : 1),
    config.stun.length,
  );
  return computeGatheringRto(ta, sources * ips.length * config.ports.length);
}

/** Returns the address index and component ID of a local endpoint. */
function locateEndpoint({ config, ips }: AgentContext, { ip, port }: Endpoint) {
  return { address: ips.indexOf(ip), component: config.ports.indexOf(port) + 1 };
}

/** Adds the server-reflexive candidate from a Binding response. */
export function handleBindingResponse(
  context: AgentContext,
  client: Endpoint,
  server: Endpoint,
  mapped: Endpoint,
): AgentContext {
  if (context.agent.phase !== 'gathering') return context;
  const { stun, turn } = context.config;
  const { address, component } = locateEndpoint(context, client);
  const source = stun.findIndex((s) => isSameEndpoint(s, server));
  const preference = computeLocalPreference(address, source, stun.length + turn.length);
  return concludeGatheringIfDone(
    addLocalCandidate(context, mapped, 'server-reflexive', client, {
      component,
      preference,
      server,
    }),
  );
}

/** An Allocate response: a relayed candidate, and over UDP a reflexive one. RFC 8445 §5.1.1.2. */
export function handleAllocateResponse(
  context: AgentContext,
  allocation: NonNullable<GatheredAddress['allocation']>,
  answer: Extract<TurnPayload, { readonly is: 'turn-answer' }>,
): AgentContext {
  const { relayed, mapped } = answer;
  if (context.agent.phase !== 'gathering') return context;
  if (!relayed)
    return concludeGatheringIfDone(log(context, `gets no relayed address: error ${answer.error}`));
  const { stun, turn } = context.config;
  const { client, server, protocol } = allocation;
  const { address, component } = locateEndpoint(context, client);
  const at = turn.findIndex((t) => isSameEndpoint(t.server, server) && t.protocol === protocol);
  const preference = computeLocalPreference(address, at, turn.length);
  const more = { component, preference, server, protocol, allocation };
  const next = addLocalCandidate(context, relayed, 'relayed', relayed, more);
  // The mapped address of a TCP connection does not apply to UDP.
  if (protocol === 'tcp') return concludeGatheringIfDone(next);
  const rank = computeLocalPreference(address, stun.length + at, stun.length + turn.length);
  const seen = { component, preference: rank, server };
  return concludeGatheringIfDone(addLocalCandidate(next, mapped, 'server-reflexive', client, seen));
}

/** Concludes gathering if no Binding or Allocate request is outstanding. */
export function concludeGatheringIfDone(context: AgentContext): AgentContext {
  const { requests, transactions } = context.agent;
  const open = [...requests, ...transactions.map(({ purpose }) => purpose)];
  return open.some(isGathering) ? context : concludeGathering(context);
}

/** Abandons outstanding requests, and signals the candidates to the peer. RFC 8445 §5.3. */
export function concludeGathering(context: AgentContext): AgentContext {
  const { agent, config } = context;
  if (agent.phase !== 'gathering') return context;
  const left = agent.transactions.filter(({ purpose }) => isGathering(purpose));
  const done = left.reduce(
    removeTransaction,
    updateAgent(context, { phase: 'gathered', requests: [] }),
  );
  const candidates = agent.local.map(toSignalledCandidate);
  const { ufrag, password, ta } = config;
  const signalled = addEffects(done, {
    kind: 'signal',
    to: config.peer,
    signal: {
      candidates: candidates.map(toBasicCandidate),
      hard: false,
      ice: { ufrag, password, ta, candidates },
    },
    after: config.signallingDelayMs,
  });
  const kept = setTimer(
    log(signalled, `offers ${formatCandidates(candidates)}`),
    'alive',
    config.tr,
  );
  return agent.remoteDescription ? startChecks(kept) : kept;
}

const KIND_BY_TYPE: Readonly<Record<CandidateType, Candidate['kind']>> = {
  host: 'host',
  'server-reflexive': 'reflexive',
  'peer-reflexive': 'reflexive',
  relayed: 'relayed',
};

const toBasicCandidate = ({ ip, port, type }: IceCandidate): Candidate => ({
  ip,
  port,
  kind: KIND_BY_TYPE[type],
});

const formatCandidates = (candidates: readonly IceCandidate[]): string =>
  candidates.map((c) => `${c.type} ${formatEndpoint(c)}`).join(', ');

/**
 * Lists each base with each STUN server, for Binding requests that keep mappings alive. RFC 8445
 * §5.1.1.4.
 */
export function listBindingRefreshes({ local }: IceState, stun: readonly Endpoint[]) {
  const bases = local.filter(({ type }) => type === 'host');
  return bases.flatMap(({ base }) => stun.map((server) => ({ base, server })));
}
