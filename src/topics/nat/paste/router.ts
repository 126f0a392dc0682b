import { classifyIpv4 } from './addresses.ts';
import {
  createIgnoreRule,
  type LineRule,
  type NetworkFindings,
  type Observation,
} from './observation.ts';

/** Clients and servers of UPnP and NAT-PMP, pages of routers, and the words of game consoles. */

const createRouterObservation = (
  field: string,
  meaning: string,
  findings: NetworkFindings,
): Observation => ({
  kind: 'network',
  program: 'router',
  field,
  meaning,
  findings,
});

/** An outer address of the router itself. */
function parseWanAddress(address: string): Observation | null {
  const range = classifyIpv4(address);
  if (!range) return null;
  if (range === 'hidden')
    return createRouterObservation('wan', 'the router has no outer address', {});
  const of = {
    carrier: ', of a carrier’s NAT',
    private: ', of another router',
    public: '',
    other: '',
  };
  return createRouterObservation('wan', `the router’s outer address is ${address}${of[range]}`, {
    wan: address,
  });
}

/**
 * Parses an ambiguous label: the address range distinguishes the WAN address from the public one.
 */
function parseExternalAddress(address: string): Observation | null {
  const range = classifyIpv4(address);
  if (!range) return null;
  return range === 'public'
    ? createRouterObservation('address', `the internet sees ${address}`, { address })
    : parseWanAddress(address);
}

/** UPnP IGD, WANIPConnection: ConflictInMappingEntry, and “not authorized” of IGD 2. */
const UPNP_ERRORS: Readonly<Record<string, string>> = {
  '606': 'it does not allow this machine to ask',
  '718': 'the port is taken, or one may ask only for oneself',
  '725': 'it only takes ports without an end date',
};

const IP = String.raw`(\d+\.\d+\.\d+\.\d+)`;

export const ROUTER_RULES: readonly LineRule[] = [
  [
    new RegExp(
      String.raw`^(?:router.?s? )?(?:WAN|Internet)(?: ?-?IP(?:v4)?)?(?:[ -]address)?\s*[:=]\s*${IP}`,
      'i',
    ),
    ([, ip]) => parseWanAddress(ip!),
  ],
  [new RegExp(`^Public IP address : ${IP}`), ([, ip]) => parseWanAddress(ip!)],
  [new RegExp(`^ExternalIPAddress = ${IP}`), ([, ip]) => parseWanAddress(ip!)],
  [
    new RegExp(`^Reserved / private IP address ${IP} on ext interface`),
    ([, ip]) => parseWanAddress(ip!),
  ],
  [
    new RegExp(
      String.raw`^(?:what.?s?.?(?:is)?.?my.?ip(?:[ .]\S+)?|(?:my )?public ip(?: address)?|external ip(?: address)?|ifconfig\.me|ipify)\s*[:=]\s*${IP}`,
      'i',
    ),
    ([, ip]) => parseExternalAddress(ip!),
  ],
  [
    /^\d+ (?:TCP|UDP) +(\d+)->(\S+)/,
    ([, port, to]) =>
      createRouterObservation(`given ${port}`, `port ${port} goes to ${to}`, { portMapping: true }),
  ],
  [
    new RegExp(
      `^STUN: ext interface \\S+ with (?:private )?IP address ${IP} is now behind .*NAT with public IP address (\\S+?):?(?: |$)`,
    ),
    ([, ip, address]) =>
      createRouterObservation(
        'behind NAT',
        `the router’s outer address is ${ip}, and another NAT is in front`,
        {
          wan: ip!,
          portMapping: false,
          ...(classifyIpv4(address!) === 'public' && { address: address! }),
        },
      ),
  ],
  [
    /^redirecting port (\d+) to (\S+) protocol/,
    ([, port, to]) => ({ kind: 'nothing', meaning: `port ${port} was asked for by ${to}` }),
  ],
  [
    /^Returning UPnPError (\d+): (\w+)/,
    ([, code, name]) => ({ kind: 'nothing', meaning: `the router answered with ${code}, ${name}` }),
  ],
  [
    /^You are probably behind NAT, enable option ext_perform_stun/,
    () =>
      createRouterObservation('impossible', 'the router gives out no ports', {
        portMapping: false,
      }),
  ],
  [
    /^external \S+:(\d+) (?:TCP|UDP) is redirected to internal (\S+)/,
    ([, port, to]) =>
      createRouterObservation(`redirected ${port}`, `port ${port} goes to ${to}`, {
        portMapping: true,
      }),
  ],
  [
    /^Mapped public port (\d+) protocol/,
    ([, port]) =>
      createRouterObservation(`mapped ${port}`, `the router gave out port ${port}`, {
        portMapping: true,
      }),
  ],
  [
    /^Add(?:Any)?PortMapping\((\d+), (\d+), (\S+)\) failed with code (\d+)/,
    ([, port, , client, code]) =>
      createRouterObservation(
        `refused ${port}`,
        `port ${port} for ${client} was refused: ${UPNP_ERRORS[code!] ?? `error ${code}`}`,
        {
          error: Number(code),
          refused: { port: Number(port), client: client! },
          ...(code === '718' && { portMapping: 'for oneself' }),
        },
      ),
  ],
  [
    /^No (?:valid )?(?:IGD )?UPnP (?:Internet Gateway )?Device found/i,
    () =>
      createRouterObservation('no UPnP', 'no router answered over UPnP', { portMapping: false }),
  ],
  createIgnoreRule(
    /^(?:Found valid IGD|Local LAN ip address|InternalIP:Port|upnpc ?:|List of UPNP devices|desc:|st:|Connection Type :|Status : |Time started :|MaxBitRate|i protocol exPort|\(c\) \d{4}|Get\w+Entry\(\) returned 713|HTTP REQUEST from|SOAPAction:|Host: |Found a \(not connected\?\) IGD|Trying to continue anyway|Go to http|for more information|initnatpmp\(\)|using gateway|epoch = )/i,
    'a detail of UPnP',
  ),
  createIgnoreRule(
    /^(?:Or use ext_ip=|Public IP address is required by UPnP)/,
    'a remark of miniupnpd',
  ),
];

const createConsoleObservation = (meaning: string, findings: NetworkFindings): Observation => ({
  kind: 'network',
  program: 'console',
  field: 'NAT type',
  meaning,
  findings,
});

const TYPE =
  /^(?:your )?NAT[ -]?Typ[e]?\s*(?:is\b|[:=-])?\s*(?:Typ[e]?\s*)?(open|moderate|strict|failed|[1-4]|[A-DF])\b\.?(?:\s*\(?(?:open|moderate|strict)\)?)?$/i;

/** Findings by Nintendo NAT type: D is any endpoint-dependent mapping, F no response. */
const LETTERS: Readonly<Record<string, NetworkFindings>> = {
  A: { mapping: 'endpoint-independent' },
  B: { mapping: 'endpoint-independent', filtering: 'address-and-port-dependent' },
  C: { mapping: 'address-dependent' },
  D: { mapping: 'address-dependent' },
  F: { stunFailed: true },
  Failed: { stunFailed: true },
};

export const CONSOLE_RULES: readonly LineRule[] = [
  [
    TYPE,
    ([, word]) => {
      const letter = word!.length === 1 ? word!.toUpperCase() : null;
      const verdict =
        letter === null
          ? `${word![0]!.toUpperCase()}${word!.slice(1).toLowerCase()}`
          : /\d/.test(letter)
            ? `Type ${letter}`
            : letter;
      return createConsoleObservation(`a console’s verdict: ${verdict}`, {
        console: verdict,
        ...LETTERS[verdict],
      });
    },
  ],
  [
    /\bDouble NAT\b/i,
    () =>
      createConsoleObservation('two routers translate one after the other', { doubleNat: true }),
  ],
  [
    /^UPnP (?:not|un)[ -]?successful/i,
    () =>
      createRouterObservation('UPnP', 'the console got no port over UPnP', { portMapping: false }),
  ],
  createIgnoreRule(
    /^(?:Obtain IP Address|Internet Connection|PlayStation.?Network Sign-?In|Connection Speed|Network Name|SSID|Connection Status|MTU|DNS)\b/i,
    'another line of a console',
  ),
];
