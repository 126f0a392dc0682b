import { classifyIpv4 } from './addresses.ts';
import type { NetworkReport } from './evidence.ts';
import type { NetworkFindings } from './observation.ts';
import { hasCarrierNat } from './pair.ts';

/** A heading, a sentence, and the findings that are the fault; none where all is well. */
type Diagnosis = readonly [
  verdict: string,
  summary: string,
  ...faults: readonly (keyof NetworkFindings)[],
];

/** Diagnoses one kind of finding; the first rule that does not return `null` wins. */
type DiagnosisRule = (network: NetworkReport) => Diagnosis | null;

const HARD = 'A hard router: it opens another port for each destination';

/** The kind of the router, after “is behind”. */
export function describeRouter({ findings }: NetworkReport): string {
  if (findings.udp === false) return 'a network that lets no UDP out';
  if (findings.open) return 'no router at all';
  if (!findings.mapping) return 'a router whose kind is not known';
  return findings.mapping === 'endpoint-independent' ? 'an easy router' : 'a hard router';
}

const diagnoseCarrierNat: DiagnosisRule = (network) => {
  const { wan, portMapping, mapping } = network.findings;
  if (!hasCarrierNat(network)) return null;
  const subject =
    portMapping === true
      ? 'The router forwarded the port, and it still cannot'
      : 'No port of the router can';
  const kind = !mapping
    ? ''
    : mapping === 'endpoint-independent'
      ? ' Towards others that NAT is an easy one, so that direct connections from inside still work.'
      : ' That NAT is a hard one too: it opens another port for each destination.';
  return [
    'This address is shared with others.',
    `${subject} be reached from the internet: its outside address ${wan} belongs to a carrier’s NAT, which many customers share.${kind}`,
    'wan',
  ];
};

const diagnoseDoubleNat: DiagnosisRule = ({ findings: { wan, doubleNat, address } }) => {
  if (wan && classifyIpv4(wan) === 'private') {
    return [
      'A second router is in front.',
      `Two routers translate one after the other: the outside address of this one, ${wan}, is private, so that a port forwarded here alone is not reached from the internet.`,
      'wan',
    ];
  }
  if (wan && address && wan !== address) {
    return [
      'Forwarded ports cannot be reached.',
      `The internet sees ${address} and not the router’s own address ${wan}: another NAT or a VPN is in between, and ports forwarded at the router are not reached there.`,
      'wan',
      'address',
    ];
  }
  return doubleNat
    ? [
        'One router is too many.',
        'Two routers translate one after the other, so that a port forwarded at one alone is not reached from the internet.',
        'doubleNat',
      ]
    : null;
};

const diagnoseRefusedMapping: DiagnosisRule = ({ findings: { refused: port, error, wan } }) => {
  if (!port) return null;
  const has = wan ? ` and has a public address, ${wan}` : '';
  const why =
    error === 718
      ? ': another machine has the port, or one may ask only for oneself'
      : ` with error ${error}`;
  return [
    'This machine did not get the port.',
    `The router does UPnP${has}; it refused port ${port.port} for ${port.client}${why}.`,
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
      'Programs cannot open a port here.',
      'The router gives out no ports, so that no program can ask for one.',
      'portMapping',
    ];
  }
  if (!wan) return portMapping ? ['The port is forwarded.', 'The router gave out the port.'] : null;
  return portMapping
    ? [
        'The port is forwarded.',
        `The router gave out the port, and its address ${wan} is public: it can be reached from the internet.`,
      ]
    : [
        'Forwarding a port works here.',
        `The router has a public address, ${wan}: a port that it forwards can be reached from the internet.`,
      ];
};

const diagnoseBlockedUdp: DiagnosisRule = ({ findings }) =>
  findings.captivePortal
    ? [
        'Somebody has to sign in first.',
        'A captive portal is in the way: nothing else works before somebody has signed in on its page.',
        'captivePortal',
      ]
    : findings.udp === false
      ? [
          'This network blocks direct connections.',
          'No UDP comes out of this network, so that everything goes over a relay.',
          'udp',
        ]
      : null;

const diagnoseNoNat: DiagnosisRule = ({ findings }) =>
  findings.open
    ? [
        'There is no NAT here.',
        `This machine has an address of its own on the internet${findings.ipv6 ? ', for IPv4 and IPv6' : ''}: no router translates in front of it.`,
      ]
    : null;

const diagnoseIpv6Only: DiagnosisRule = ({ findings }) =>
  findings.ipv4 === false && findings.ipv6
    ? [
        'Direct connections need IPv6 here.',
        'This network has IPv6, and no way out over UDP in IPv4: it meets machines with IPv6 directly, and those that have only IPv4 over a relay.',
        'ipv4',
      ]
    : null;

const OPEN: Diagnosis = [
  'This console is well connected.',
  'This console can be reached by everybody; nothing needs to be changed.',
];
const UNTESTED: Diagnosis = [
  'The console’s test failed.',
  'The console’s test got no answer over UDP.',
  'console',
];

/** The letters and words of consoles; the usual ones are no fault. */
const CONSOLE: Readonly<Record<string, Diagnosis>> = {
  Open: OPEN,
  'Type 1': OPEN,
  A: OPEN,
  Moderate: [
    'This console has the usual type.',
    'This console is reached by most others, and not by those whose type is Strict; most homes have this.',
  ],
  'Type 2': [
    'This console has the usual type.',
    'Healthy: the console is behind a router, as nearly every one is, and is reached well enough; nothing needs to be changed.',
  ],
  B: [
    'This console has the usual type.',
    'Healthy: the console is behind a router, as most are, and is reached well enough; nothing needs to be changed.',
  ],
  Strict: [
    'This console cannot be reached.',
    'Others cannot open a connection to this console, so that it plays and talks only with those whose type is Open.',
    'console',
  ],
  'Type 3': [
    'This console cannot be reached.',
    'Others cannot open a connection to this console, so that it plays and talks only with those who can be reached.',
    'console',
  ],
  C: [
    'Some others cannot be met.',
    'The router opens another port for each destination, though one that can be guessed, so that some others are not reached.',
    'console',
  ],
  D: [
    'Most others cannot be met.',
    'The router opens another port for each destination, so that this console meets only those with type A.',
    'console',
  ],
  F: UNTESTED,
  Failed: UNTESTED,
};

const diagnoseConsole: DiagnosisRule = ({ findings }) => CONSOLE[findings.console ?? ''] ?? null;

const describePortPreservation = ({ findings }: NetworkReport): string =>
  findings.portKept ? ', and it keeps the port' : '';

const diagnoseEasyNat: DiagnosisRule = (network) => {
  const { mapping, filtering, portMapping } = network.findings;
  if (mapping !== 'endpoint-independent') return null;
  if (filtering === 'endpoint-independent') {
    return [
      'Direct connections work here.',
      'The easiest kind: one outside port for all destinations, and everybody is let in.',
    ];
  }
  const lets = filtering ? ' that lets in only those it has written to, as most homes have' : '';
  return [
    'Nothing is wrong with this router.',
    `An easy router${lets}: it has one outside port for all destinations${describePortPreservation(network)}, so that direct connections work with all but the hard ones.${portMapping === false ? ' It gives out no ports when it is asked, and needs none.' : ''}`,
  ];
};

const diagnoseHardNat: DiagnosisRule = ({ findings: { mapping, portMapping, ipv6 } }) => {
  if (!mapping) return null;
  const six = ipv6
    ? ' But this machine has IPv6, and meets others that have it directly there.'
    : '';
  return portMapping
    ? [
        'It depends on a forwarded port.',
        `${HARD}. But it gives out ports when it is asked, and everybody reaches such a port if the router’s own address is a public one.${six}`,
        'mapping',
      ]
    : [
        ipv6 ? 'Direct connections work best over IPv6.' : 'Direct connections mostly fail here.',
        `${HARD}, so that most others behind a router are reached over a relay only.${six}`,
        'mapping',
      ];
};

const diagnoseIceFailure: DiagnosisRule = ({ findings, candidates }) =>
  findings.iceFailed
    ? [
        'The connection failed.',
        `No direct way was found between the two${candidates && candidates.relayedCount === 0 ? ', and there was no relay to fall back on' : ''}.`,
        'iceFailed',
      ]
    : null;

/** A browser reports 401 only after it has sent the name and the password. */
const diagnoseTurnLogin: DiagnosisRule = ({ programs, findings: { error } }) =>
  programs.has('browser') && error === 401
    ? [
        'The relay refused the login.',
        'The TURN server did not accept the name or the password in “iceServers”.',
        'error',
      ]
    : null;

const diagnosePing: DiagnosisRule = ({ findings: { pinged, udp } }) =>
  pinged === undefined || udp !== undefined
    ? null
    : [
        'A ping is the wrong test.',
        `${pinged ? 'The other machine answers' : 'Nobody answered'}; a ping uses no UDP, and tells nothing of the router.`,
      ];

const diagnosePartialEvidence: DiagnosisRule = (network) => {
  const { findings, candidates, programs, hasContradiction } = network;
  if (hasContradiction) return null;
  if (findings.udp) {
    const sockets = candidates?.sockets ?? 0;
    const why =
      sockets > 1
        ? `: its ${sockets} outside ports belong to sockets of their own, as behind every router; sound, picture and RTCP have one each`
        : `${describePortPreservation(network)}; one server alone does not tell an easy router from a hard one`;
    return [
      'The router may be either kind.',
      `UDP comes out of this network${sockets > 1 ? '. Nothing is said of the kind of router' : ''}${why}.`,
    ];
  }
  if (findings.stunFailed) {
    return [
      'There is no outside address yet.',
      `The STUN server did not answer, so that no outside address is known${programs.has('browser') ? ': the browser can meet only machines in its own network' : ''}.`,
      'stunFailed',
    ];
  }
  if (!candidates) {
    return programs.has('browser') && Object.keys(findings).length === 0
      ? [
          'The addresses come later.',
          'This offer has no candidates, which browsers send later, one by one.',
        ]
      : null;
  }
  if (candidates.reflexiveCount > 0) return null;
  return candidates.relayedCount > 0
    ? [
        'No direct way is offered.',
        'Only a place on a relay is offered, so that everything goes over it.',
      ]
    : [
        'No outside address is offered.',
        'These candidates are addresses of the machine’s own network alone, so that it meets only machines there.',
      ];
};

const RULES: readonly DiagnosisRule[] = [
  diagnoseBlockedUdp,
  diagnoseCarrierNat,
  diagnoseDoubleNat,
  diagnoseRefusedMapping,
  diagnosePortMapping,
  diagnoseNoNat,
  diagnoseIpv6Only,
  diagnoseConsole,
  diagnoseEasyNat,
  diagnoseHardNat,
  diagnoseIceFailure,
  diagnoseTurnLogin,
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
