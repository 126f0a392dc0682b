import type { NetworkReport } from './evidence.ts';
import { hasCarrierNat } from './pair.ts';

/** Facts that a pasted report lacks, each with the test that would supply it. */

/** A test of the mapping that runs where the text came from. */
const suggestMappingTest = ({ programs }: NetworkReport): string =>
  programs.has('tailscale')
    ? '“tailscale netcheck” once more'
    : programs.has('console') || programs.has('router')
      ? '“tailscale netcheck” on a computer in the same network (no account is needed)'
      : '“tailscale netcheck”, or “stunclient --mode behavior SERVER” with a server that has two addresses';

const isHard = ({ findings }: NetworkReport): boolean =>
  findings.mapping !== undefined && findings.mapping !== 'endpoint-independent';

function listRouterQuestions(network: NetworkReport): readonly string[] {
  const { findings, hasContradiction, candidates } = network;
  if (hasContradiction) {
    return [
      `Whether the router is an easy or a hard one: two tests contradict each other. Ask again: ${suggestMappingTest(network)}.`,
    ];
  }
  if (findings.stunFailed && !findings.udp) {
    return [
      'Whether UDP is blocked or only this STUN server is out of reach: the same test with another server tells.',
    ];
  }
  if (hasCarrierNat(network) && !findings.mapping) {
    return [`What the carrier’s NAT is like: ${suggestMappingTest(network)}.`];
  }
  if (findings.console) return listConsoleQuestions(network);
  if (findings.ipv4 === false && findings.ipv6) {
    return ['Whether the other side has IPv6: “tailscale netcheck” there.'];
  }
  if (findings.mapping || findings.open || findings.udp === false || findings.doubleNat) return [];
  if (network.programs.has('router')) return [];
  const servers = candidates ? 'one socket that asks two STUN servers, or ' : '';
  return [`Whether the router is an easy or a hard one: ${servers}${suggestMappingTest(network)}.`];
}

function listConsoleQuestions({ findings }: NetworkReport): readonly string[] {
  if (['Strict', 'Type 3', 'F'].includes(findings.console!)) {
    return [
      'Why it is so: UPnP may be off, a second router or a carrier’s NAT in front. The router’s status page has its outside (WAN) address and whether UPnP is on.',
    ];
  }
  return findings.console === 'D' || findings.console === 'C'
    ? [
        'Whether a carrier’s NAT is in front: the router’s outside (WAN) address begins with 100.64 to 100.127 then.',
      ]
    : [];
}

export function listOpenQuestions(network: NetworkReport): readonly string[] {
  const { findings, programs, candidates } = network;
  const missing = [...listRouterQuestions(network)];
  if (programs.has('tailscale') && findings.portMapping === undefined && findings.udp !== false) {
    missing.push('Whether the router gives out ports: no test here tells. “upnpc -s” asks it.');
  }
  if (
    findings.portMapping === true &&
    !findings.wan &&
    findings.mapping !== 'endpoint-independent'
  ) {
    missing.push(
      'Whether the router’s own address is public, without which its ports are not reached: “upnpc -s” prints it as ExternalIPAddress.',
    );
  }
  if (findings.open) {
    const port = candidates ? ' to the port of the candidates' : '';
    missing.push(`Whether a firewall lets UDP in${port}: a try from another network tells.`);
  }
  if (
    findings.mapping === 'endpoint-independent' &&
    findings.filtering === 'endpoint-independent'
  ) {
    missing.push(
      'Whether there is a NAT at all: there is none if the machine’s own address (“ip addr”) is the outside one.',
    );
  }
  if (findings.doubleNat) {
    missing.push(
      'Which two routers they are: the one whose outside (WAN) address is private is the inner one.',
    );
  }
  if (findings.refused) missing.push('Who has the port: “upnpc -l” lists them.');
  if (findings.mapping && !findings.console && !hasCarrierNat(network)) {
    missing.push(
      isHard(network) && findings.ipv6
        ? 'Whether the other side has IPv6: “tailscale netcheck” there.'
        : 'What the other side’s router is like, on which it depends as much: the same test there.',
    );
  }
  return missing;
}
