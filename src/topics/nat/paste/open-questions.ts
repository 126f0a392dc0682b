import {
  isHard,
  isSeenFromInside,
  isStrictConsole,
  isTranslated,
  type NetworkReport,
} from './network-report.ts';
import { hasCarrierNat, isOffline } from './pair.ts';

/** Facts that a pasted report lacks, each with the test that would supply it. */

/** A test of the mapping that runs where the text came from. */
const suggestMappingTest = ({ programs }: NetworkReport): string =>
  programs.has('tailscale')
    ? '“tailscale netcheck” again, while at least two relays answer over UDP'
    : programs.has('console') || programs.has('router')
      ? '“tailscale netcheck” on a computer in the same network (no account is needed)'
      : '“tailscale netcheck”, or “stunclient --mode behavior SERVER” with a server that has two addresses';

function listRouterQuestions(network: NetworkReport): readonly string[] {
  const { findings, hasContradiction, candidates } = network;
  if (isSeenFromInside(network))
    return [
      'The NAT type: repeat the test with only STUN servers that see this host from the internet.',
    ];
  if (hasContradiction) {
    return [
      `Whether the NAT is endpoint-independent (easy) or symmetric (hard): two tests disagree. Run ${suggestMappingTest(network)}.`,
    ];
  }
  if (findings.stunFailed && !findings.udp) {
    return [
      'Whether UDP is blocked or only this STUN server is unreachable: repeat the test with a different server.',
    ];
  }
  if (hasCarrierNat(network) && !findings.mapping) {
    return [`The type of the carrier’s NAT: run ${suggestMappingTest(network)}.`];
  }
  if (isStrictConsole(findings.console)) {
    return [
      'The cause, which may be disabled UPnP, a double NAT or carrier-grade NAT: check the WAN address and the UPnP setting on the router’s status page.',
    ];
  }
  if (findings.console) return [];
  if (findings.ipv4 === false && findings.ipv6) {
    return ['Whether the peer has IPv6: run “tailscale netcheck” there.'];
  }
  if (findings.mapping || findings.open || findings.udp === false || findings.doubleNat) return [];
  if (network.programs.has('router')) return [];
  const servers = candidates ? 'query two STUN servers from one socket, or ' : '';
  return [
    `Whether the NAT is endpoint-independent (easy) or symmetric (hard): ${servers}run ${suggestMappingTest(network)}.`,
  ];
}

export function listOpenQuestions(network: NetworkReport): readonly string[] {
  const { findings, programs, candidates } = network;
  if (isOffline(findings))
    return ['Whether UDP works: run “tailscale netcheck” again once a relay responds.'];
  const missing = [...listRouterQuestions(network)];
  if (programs.has('tailscale') && findings.portMapping === undefined && findings.udp !== false) {
    missing.push('Whether the router supports port mapping: run “upnpc -s”.');
  }
  if (
    findings.portMapping === true &&
    !findings.wan &&
    findings.mapping !== 'endpoint-independent'
  ) {
    missing.push(
      'Whether the router’s WAN address is public, which a port mapping requires: read it on the router’s status page.',
    );
  }
  if (findings.open) {
    const port = candidates ? ' to the candidates’ port' : '';
    missing.push(`Whether a firewall allows inbound UDP${port}: test from a different network.`);
  }
  if (
    findings.mapping === 'endpoint-independent' &&
    findings.filtering === 'endpoint-independent' &&
    !findings.open &&
    !isTranslated(network)
  ) {
    missing.push(
      'Whether there is a NAT at all: run “ip addr”. If it lists the public address, there is none.',
    );
  }
  if (findings.doubleNat) {
    missing.push(
      'Which two routers translate: check their WAN addresses. The inner router has a private one.',
    );
  }
  if (findings.refused) missing.push('Which host has the port: list the mappings with “upnpc -l”.');
  if (findings.mapping && !findings.console && !hasCarrierNat(network)) {
    missing.push(
      isHard(network) && findings.ipv6
        ? 'Whether the peer has IPv6: run “tailscale netcheck” there.'
        : 'The peer’s NAT type, which matters just as much: run the same test there.',
    );
  }
  return missing;
}
