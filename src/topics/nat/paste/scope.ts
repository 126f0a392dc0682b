import type { Answer } from '#paste/reading.ts';
import type { Evidence } from './evidence.ts';
import type { SourceProgram } from './observation.ts';

const SUBJECTS: Readonly<Record<SourceProgram, string>> = {
  tailscale: 'the report of tailscale netcheck',
  browser: 'the ICE candidates and events',
  stun: 'the results of the STUN test',
  router: 'the router’s addresses and port mappings',
  console: 'the console’s NAT type',
};

const LIMITS: Readonly<Record<SourceProgram, string>> = {
  tailscale:
    'A netcheck report cannot show whether a peer is reachable, or whether a relay forwards traffic.',
  browser:
    'ICE candidates cannot show whether the peer received them or can reach their addresses.',
  stun: 'A test against a server cannot show whether a peer’s packets reach this host.',
  router:
    'A router’s output cannot show whether a firewall on the host or at the provider drops inbound packets.',
  console:
    'A console’s NAT type cannot show the other players’ NAT types, or whether a game’s own ports are reachable.',
};
const PEER_LIMIT =
  'A peer’s current path cannot show whether it lasts, or whether access rules let your application’s traffic through.';
const TURN_LIMIT =
  'Requests in a TURN log cannot show whether each response reached the client, or whether peers can reach the relay address.';

/** Lists the kinds of output that were examined, and what their interpretation depends on. */
export function describeScope({
  networks,
  peers,
  turn,
  candidates,
}: Evidence): Pick<Answer, 'checked' | 'assumptions' | 'cannotShow'> {
  const programs = new Set(networks.flatMap((network) => [...network.programs]));
  if (candidates.length > 0) programs.add('browser');
  const isInferred = networks.some((network) => network.candidates?.splitMappingLines.length);
  return {
    checked: [
      ...[...programs].map((program) => SUBJECTS[program]),
      ...(peers.length > 0 ? ['the current path to each active peer'] : []),
      ...(turn.length > 0 ? ['the TURN allocation requests in this log'] : []),
    ],
    cannotShow: [
      ...[...programs].map((program) => LIMITS[program]),
      ...(peers.length > 0 ? [PEER_LIMIT] : []),
      ...(turn.length > 0 ? [TURN_LIMIT] : []),
    ],
    assumptions: [
      ...(networks.length > 0 ? ['The test ran in the network that has the problem.'] : []),
      ...(isInferred ? ['The candidates come from one host with one route to the internet.'] : []),
    ],
  };
}
