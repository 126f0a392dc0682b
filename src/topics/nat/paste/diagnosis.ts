import type { Absence } from './absences.ts';
import { classifyIpv4, describeLocalAddress } from './addresses.ts';
import {
  isSeenFromInside,
  isStrictConsole,
  isTranslated,
  type NetworkReport,
} from './network-report.ts';
import type { NetworkFindings } from './observation.ts';
import { hasCarrierNat, isOffline } from './pair.ts';

/** A heading, a sentence, and the findings that are the fault; none where all is well. */
type Diagnosis = readonly [
  verdict: string,
  summary: string,
  ...faults: readonly (keyof NetworkFindings)[],
];

/** Diagnoses one kind of finding; the first rule that does not return `null` wins. */
type DiagnosisRule = (network: NetworkReport) => Diagnosis | null;

const HARD = 'A hard (symmetric) NAT uses a different public port for each destination';

/** The type of NAT, as the object of “has”. */
export function describeRouter({ findings }: NetworkReport): string {
  if (isOffline(findings)) return 'no reachable relay';
  if (findings.udp === false) return 'no UDP connectivity';
  if (findings.open) return 'no NAT';
  if (!findings.mapping) return 'a NAT of unknown type';
  return findings.mapping === 'endpoint-independent'
    ? 'an endpoint-independent (easy) NAT'
    : 'a hard (symmetric) NAT';
}

const diagnoseCarrierNat: DiagnosisRule = (network) => {
  const { wan, socketAddress, portMapping, mapping } = network.findings;
  if (!hasCarrierNat(network)) return null;
  const subject =
    portMapping === true
      ? 'The router forwarded the port, but it cannot'
      : 'Forwarded ports cannot';
  const kind = !mapping
    ? ''
    : mapping === 'endpoint-independent'
      ? ' The mapping is endpoint-independent (an easy NAT), so hole punching still works.'
      : ' The NAT is also symmetric: it uses a different public port for each destination.';
  if (classifyIpv4(wan ?? '') !== 'carrier')
    return [
      'You are probably behind carrier-grade NAT.',
      `This host’s address ${socketAddress} is in 100.64.0.0/10, which carriers use inside a NAT that many customers share. Some VPNs, such as Tailscale, and some clouds use that range too.${kind}`,
      'mapping',
    ];
  return [
    'You are behind carrier-grade NAT (CGNAT).',
    `${subject} be reached from the internet, because the router’s WAN address ${wan} is inside a carrier’s NAT, which many customers share.${kind}`,
    'wan',
  ];
};

const diagnoseDoubleNat: DiagnosisRule = (network) => {
  const { wan, doubleNat, address } = network.findings;
  if (wan && classifyIpv4(wan) === 'private') {
    return [
      'You are behind a double NAT.',
      `Two routers translate your packets: this router’s WAN address, ${wan}, is private. A port that is forwarded only here is unreachable from the internet.`,
      'wan',
    ];
  }
  if (wan && address && wan !== address && !isSeenFromInside(network)) {
    return [
      'A second NAT or VPN is upstream.',
      `Your public address is ${address}, but the router’s WAN address is ${wan}. Ports that the router forwards are therefore unreachable at the public address.`,
      'wan',
      'address',
    ];
  }
  return doubleNat
    ? [
        'You are behind a double NAT.',
        'Two routers translate your packets, so a port that is forwarded on only one of them is unreachable from the internet.',
        'doubleNat',
      ]
    : null;
};

const diagnoseInsideServer: DiagnosisRule = (network) => {
  if (!isSeenFromInside(network)) return null;
  const address = network.findings.address!;
  return [
    'The STUN server saw no public address.',
    `It saw this host at ${address}, which is ${describeLocalAddress(address)}. The server is therefore inside the same network, or behind a container bridge or proxy that replaces source addresses. That alone can make the mapping appear to vary, so the NAT type is unknown.`,
    'address',
  ];
};

const diagnoseRefusedMapping: DiagnosisRule = ({ findings: { refused: port, error, wan } }) => {
  if (!port) return null;
  const has = wan ? ` and has a public address, ${wan}` : '';
  const why =
    error === 718
      ? ', because the port is mapped to a different host, or because a host may map ports only to itself'
      : ` with error ${error}`;
  return [
    'The router rejected the port mapping.',
    `The router supports UPnP${has}, but it rejected port ${port.port} for ${port.client}${why}.`,
    'refused',
  ];
};

const diagnosePortMapping: DiagnosisRule = ({
  programs,
  findings: { portMapping, wan, mapping },
}) => {
  if (!programs.has('router') || mapping) return null;
  if (portMapping === false) {
    return [
      'Port mapping is unavailable.',
      'The router does not grant port mappings, so programs cannot open a public port.',
      'portMapping',
    ];
  }
  const granted = 'The router granted the port mapping, which leads only to the host named in it.';
  if (!wan) return portMapping ? ['The port is forwarded.', granted] : null;
  return portMapping
    ? ['The port is forwarded.', `${granted} The router’s WAN address ${wan} is public.`]
    : [
        'The router’s WAN address is public.',
        `The router has a public address, ${wan}, which port forwarding requires.`,
      ];
};

const diagnoseOffline: DiagnosisRule = ({ findings }) =>
  isOffline(findings) && !findings.captivePortal
    ? [
        'No Tailscale relay responded.',
        'When UDP fails, netcheck tries the relays (DERP servers) over HTTPS, so a UDP block alone does not explain this report. The client has no usable list of relays, or cannot reach them at all.',
        'noRelay',
      ]
    : null;

const diagnoseBlockedUdp: DiagnosisRule = ({ findings }) =>
  findings.captivePortal
    ? [
        'A captive portal blocks traffic.',
        'This network intercepts connections until you sign in on its login page.',
        'captivePortal',
      ]
    : findings.udp === false
      ? [
          'UDP does not work from this host.',
          'No UDP request got a response, so all traffic has to use a relay. A VPN or exit node, this host’s firewall or the network may be dropping the packets.',
          'udp',
        ]
      : null;

const diagnoseNoNat: DiagnosisRule = ({ findings }) =>
  findings.open
    ? [
        'There is no NAT here.',
        `This host has its own public address${findings.ipv6 ? ' for both IPv4 and IPv6' : ''}, so its packets are not translated.`,
      ]
    : null;

const diagnoseIpv6Only: DiagnosisRule = ({ findings }) =>
  findings.ipv4 === false && findings.ipv6
    ? [
        'Direct connections need IPv6 here.',
        'UDP works over IPv6 but not over IPv4. This host connects directly to peers with IPv6, and needs a relay for IPv4-only peers.',
        'ipv4',
      ]
    : null;

/** Consoles do not say how they test, so their types allow no conclusion about a NAT's mapping. */
const diagnoseConsole: DiagnosisRule = ({ findings: { console: type = '' } }) => {
  if (['Open', 'Type 1', 'A'].includes(type))
    return [
      'The NAT type is open.',
      'The console’s own test found that it accepts inbound connections.',
    ];
  if (['Moderate', 'Type 2', 'B'].includes(type))
    return [
      'The NAT type is moderate.',
      'This type allows connections to most peers, but not to those whose NAT type is strict. That is normal for a home network.',
    ];
  if (isStrictConsole(type))
    return [
      'The NAT type is strict.',
      'Peers cannot connect to this console, so games and voice chat may work only with peers whose NAT type is open.',
      'console',
    ];
  return ['F', 'Failed'].includes(type)
    ? ['The console’s NAT test failed.', 'The console could not determine its NAT type.', 'console']
    : null;
};

const describePortPreservation = ({ findings }: NetworkReport): string =>
  findings.portKept ? ' The NAT preserves the source port.' : '';

const diagnoseEasyNat: DiagnosisRule = (network) => {
  const { mapping, filtering, portMapping } = network.findings;
  if (mapping !== 'endpoint-independent') return null;
  if (filtering === 'endpoint-independent') {
    return [
      `This is a full-cone NAT${isTranslated(network) ? '' : ', or none'}.`,
      'Mapping and filtering are both endpoint-independent: a socket keeps one public port, which accepts packets from any source. Hole punching works through such a NAT.',
    ];
  }
  const filter = filtering
    ? ' Like most home routers, it accepts packets only from hosts that you have sent to.'
    : '';
  return [
    'The NAT is endpoint-independent (easy).',
    `An easy NAT keeps one public port for all destinations, so hole punching usually works unless the peer has a symmetric NAT.${filter}${describePortPreservation(network)}${portMapping === false ? ' Port mapping is unavailable, but hole punching does not need it.' : ''}`,
  ];
};

const diagnoseHardNat: DiagnosisRule = ({ findings: { mapping, portMapping, ipv6 } }) => {
  if (!mapping) return null;
  const six = ipv6
    ? ' This host also has IPv6, so it can connect directly to peers with IPv6.'
    : '';
  return portMapping
    ? [
        'Symmetric NAT, but port mapping is available.',
        `${HARD}. However, the router grants port mappings, which any peer can reach if its WAN address is public.${six}`,
        'mapping',
      ]
    : [
        ipv6 ? 'The NAT is symmetric, but IPv6 works.' : 'The NAT is symmetric.',
        `${HARD}, so most connections to peers behind a NAT need a relay.${six}`,
        'mapping',
      ];
};

const diagnoseIceFailure: DiagnosisRule = ({ findings, candidates }) =>
  findings.iceFailed && (findings.mapping ?? 'endpoint-independent') === 'endpoint-independent'
    ? [
        'ICE failed.',
        `No candidate pair passed its connectivity check${candidates && candidates.relayedCount === 0 ? ', and there was no relay candidate to fall back on' : ''}.`,
        'iceFailed',
      ]
    : null;

/** A browser reports 401 only after it has sent the name and the password. */
const diagnoseTurnLogin: DiagnosisRule = ({ programs, findings: { error } }) =>
  programs.has('browser') && error === 401
    ? [
        'TURN authentication failed.',
        'The TURN server rejected the username or the credential in “iceServers”.',
        'error',
      ]
    : null;

const diagnosePing: DiagnosisRule = ({ findings: { pinged, udp } }) =>
  pinged === undefined || udp !== undefined
    ? null
    : [
        'Ping does not test NAT traversal.',
        `${pinged ? 'The host replied' : 'The host did not reply'}, but ping uses ICMP instead of UDP, so the result says nothing about the NAT type.`,
      ];

const diagnosePartialEvidence: DiagnosisRule = (network) => {
  const { findings, candidates, programs, hasContradiction } = network;
  if (hasContradiction) return null;
  if (findings.udp) {
    const sockets = candidates?.sockets ?? 0;
    const why =
      sockets > 1
        ? ` The ${sockets} public ports ${candidates?.areSocketsKnown ? 'belong' : 'may belong'} to separate sockets (audio, video and RTCP can each have one), so they do not indicate a symmetric NAT.`
        : `${describePortPreservation(network)} One STUN server is not enough to distinguish an endpoint-independent (easy) NAT from a hard (symmetric) one.`;
    return ['The NAT type is still unknown.', `Outbound UDP works.${why}`];
  }
  if (findings.stunFailed) {
    return [
      'The STUN request failed.',
      `The STUN server did not respond, so the public address is unknown.${programs.has('browser') ? ' The browser can connect only to hosts in its own network.' : ''}`,
      'stunFailed',
    ];
  }
  if (!candidates) {
    return programs.has('browser') && Object.keys(findings).length === 0
      ? [
          'There are no ICE candidates yet.',
          'This offer contains no candidates. With trickle ICE, a browser sends them separately, after the offer.',
        ]
      : null;
  }
  if (candidates.reflexiveCount > 0) return null;
  return candidates.relayedCount > 0
    ? [
        'There are only relay candidates.',
        'No server-reflexive (srflx) candidate is offered, so traffic to other networks goes through the TURN server.',
      ]
    : [
        'There are only host candidates.',
        findings.ipv6
          ? 'No server-reflexive (srflx) candidate is offered. One host candidate has a global IPv6 address, which a peer with IPv6 may reach; IPv4-only peers in other networks cannot.'
          : 'No server-reflexive (srflx) candidate is offered, so peers in other networks have no address at which to reach this host.',
      ];
};

/** Tests whether a network's diagnosis reports a success, instead of naming a NAT type. */
export function isClearDiagnosis(network: NetworkReport): boolean {
  const rule = RULES.find((each) => each(network));
  const [, , fault] = rule?.(network) ?? [];
  return !fault && (rule === diagnosePortMapping || rule === diagnoseConsole);
}

/** Lists what the diagnosis of a network, or its advice, takes to be absent from the text. */
export function listAssumedAbsences(network: NetworkReport): readonly Absence[] {
  const { findings, candidates } = network;
  const rule = RULES.find((each) => each(network));
  const isPartial = rule === diagnosePartialEvidence && !findings.udp;
  const absences: readonly (readonly [Absence, unknown])[] = [
    ['a STUN result', isPartial || findings.udp === false || isOffline(findings)],
    ['a STUN result', candidates && (findings.open || candidates.reflexiveCount === 0)],
    ['a relay candidate', candidates?.relayedCount === 0 && (isPartial || findings.iceFailed)],
    ['a candidate', isPartial && !candidates],
    ['a label of the peer’s candidates', candidates],
    ['a port mapping or IPv6', rule === diagnosePortMapping && findings.portMapping === false],
  ];
  return absences.flatMap(([absence, isAssumed]) => (isAssumed ? absence : []));
}

const RULES: readonly DiagnosisRule[] = [
  diagnoseOffline,
  diagnoseBlockedUdp,
  diagnoseCarrierNat,
  diagnoseDoubleNat,
  diagnoseRefusedMapping,
  diagnoseInsideServer,
  diagnosePortMapping,
  diagnoseTurnLogin,
  diagnoseIceFailure,
  diagnoseNoNat,
  diagnoseIpv6Only,
  diagnoseConsole,
  diagnoseEasyNat,
  diagnoseHardNat,
  diagnosePing,
  diagnosePartialEvidence,
];

/** Returns the first matching diagnosis; `null` if there is none. */
export function diagnoseNetwork(network: NetworkReport): Diagnosis | null {
  for (const rule of RULES) {
    const diagnosis = rule(network);
    if (diagnosis) return diagnosis;
  }
  return null;
}
