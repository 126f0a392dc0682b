import type { SlicedTask } from '#core/slices.ts';
import { isHard, isSeenFromInside, isStrictConsole, type NetworkReport } from './network-report.ts';
import { canSimulate, hasCarrierNat, hasDoubleNat, isOffline, pairWithHome } from './pair.ts';
import { recommendRemedies, TURN_ADVICE } from './remedies.ts';

const CARRIER_ADVICE: readonly string[] = [
  'Ask your provider for a public IPv4 address, which may cost extra. Forwarded ports then become reachable.',
  'Alternatively, use IPv6 if the peer also has it.',
  'If neither is possible, use a relay, such as a TURN server. No setting of your router changes the carrier’s NAT.',
];

/** Returns the advice for a finding that does not depend on the NAT's type; `null` without one. */
function adviseOnFinding(network: NetworkReport): readonly string[] | null {
  const { findings, programs } = network;
  const { refused } = findings;
  if (hasCarrierNat(network)) return programs.has('browser') ? [TURN_ADVICE] : CARRIER_ADVICE;
  if (findings.captivePortal)
    return ['Open a browser, sign in if a login page appears, and run the test again.'];
  if (isOffline(findings))
    return [
      'Check with “tailscale status” that the client is running and logged in. Then check this host’s DNS, default route and outbound HTTPS, and the DERP map if you run your own relays.',
    ];
  if (refused)
    return [
      `If another host holds port ${refused.port}, request a different external port, which peers must then use. Otherwise, check that the request comes from ${refused.client} itself.`,
    ];
  if (hasDoubleNat(network))
    return [
      'If you control both routers, forward the port twice: from the outer router to the inner router, and from there to the host. This exposes the port to the internet.',
    ];
  if (isSeenFromInside(network))
    return [
      'If your own STUN server or relay runs in a container, check whether its network replaces the clients’ addresses. Host networking does not, but exposes every port of the container.',
    ];
  if (isStrictConsole(findings.console))
    return [
      'If UPnP is disabled on the router, enable it and repeat the console’s test. Any program in this network can then open a public port.',
    ];
  return null;
}

/** Returns recommendations, each with its cost or condition. */
export function* recommendForNetwork(network: NetworkReport): SlicedTask<void, readonly string[]> {
  const advice = adviseOnFinding(network);
  if (advice) return advice;
  const { findings, programs, candidates } = network;
  if (findings.udp !== false && !isHard(network))
    return findings.iceFailed && !candidates?.relayedCount ? [TURN_ADVICE] : [];
  if (findings.portMapping === true || !canSimulate(network)) return [];
  return yield* recommendRemedies(pairWithHome(network), {
    programs,
    ipv6: findings.ipv6 === true,
  });
}
