import { expect, test } from 'vitest';
import { decodeText } from '#core/decode-text.ts';
import { withCustomConfig } from '#core/engine.ts';
import { roundTripRun } from '#core/testing/round-trip.ts';
import { createMainRun } from '#core/timeline.ts';
import { readText } from '#paste/read-text.ts';
import type { Answer } from '#paste/reading.ts';
import { loadPastedCases } from '#paste/testing/cases.ts';
import { expectHeading, getCauseLines } from '#paste/testing/heading.ts';
import { simulateConnection } from '../engine/connect.ts';
import { withDevice } from '../engine/custom-network/device-chain.ts';
import { HOST_LOCATIONS, TYPICAL_PAIR } from '../engine/custom-network/locations.ts';
import type { PairConfig } from '../engine/pair.ts';
import { customNetworkScenarios } from '../scenarios/custom-network.ts';
import { reading } from './grammar.ts';

const answerTo = async (text: string): Promise<Answer> => (await readText(text, reading)).answer;

/** Patterns that an answer must match, or must not (`never`). A `null` summary expects none. */
interface Expected {
  readonly summary: RegExp | null;
  readonly advice?: readonly RegExp[];
  readonly missing?: readonly RegExp[];
  readonly never?: RegExp;
}

const HARD = /different public port for each destination/;
const KIND = /\(easy\) or symmetric/;
const OTHER_SIDE = /peer/;
const CARRIER: Expected = {
  summary: /cannot be reached.*carrier’s NAT/,
  advice: [/provider.*public IPv4/, /IPv6/],
  missing: [/type of the carrier’s NAT/],
  never: /Forward |Enable|ext_perform_stun/,
};
const SOCKETS: Expected = {
  summary: /^Outbound UDP works.*separate sockets/,
  missing: [KIND],
  never: HARD,
};

/** By the case's id. */
const EXPECTED: Readonly<Record<string, Expected>> = {
  'netcheck-easy': {
    summary: /^An easy NAT.*does not need/,
    missing: [OTHER_SIDE],
    never: /broken/,
  },
  'netcheck-hard-ipv6': { summary: /symmetric.*IPv6/, advice: [/^Use IPv6/], missing: [/IPv6/] },
  'netcheck-json': { summary: HARD, advice: [/UPnP/], missing: [OTHER_SIDE] },
  'portmapping-not-checked': {
    summary: /^An easy NAT/,
    missing: [/port mapping.*upnpc -s/],
    never: /grants port mappings/,
  },
  'varies-empty': { summary: /^Outbound UDP works/, missing: [KIND], never: /^(?:An easy|A hard)/ },
  'ipv6-only': { summary: /IPv6 but not over IPv4/, never: /No UDP|^An easy/ },
  'tailscale-status': {
    summary: /nas is connected directly, but phone is relayed/,
    missing: [/tailscale netcheck/],
    never: /hard|no UDP/i,
  },
  'tailscale-ping-becomes-direct': { summary: /directly/, never: /only/ },
  'netbird-p2p': { summary: /directly.*both NATs/, never: /relay/ },
  'netbird-old-relay': { summary: /through a relay/, missing: [/Which NAT/], never: /hard/ },
  'stunclient-full': { summary: /^An easy NAT.*preserves the source port/, missing: [OTHER_SIDE] },
  'stunclient-behavior-fail': {
    summary: /^Outbound UDP works.*preserves the source port/,
    missing: [/two addresses/],
    never: /^An easy/,
  },
  'coturn-natdiscovery': {
    summary: /endpoint-independent.*any source/,
    missing: [/NAT at all/],
    never: HARD,
  },
  'stun-097-port-dependent': { summary: /^An easy NAT.*only from/, never: HARD },
  'pion-behaviour': { summary: HARD, advice: [/UPnP/, /Static Port/, /Forward/, /IPv6/] },
  'chromium-sound-picture': SOCKETS,
  'firefox-sound-picture': SOCKETS,
  'internals-two-mids': SOCKETS,
  'chromium-shown': {
    summary: /preserves the source port/,
    missing: [KIND],
    never: /^(?:An easy|A hard)/,
  },
  'two-servers-one-socket': { summary: HARD, advice: [/TURN/], missing: [OTHER_SIDE] },
  'host-only-stun-failed': {
    summary: /did not respond/,
    missing: [/different server/],
    never: /No UDP/,
  },
  'esp32-blanks': { summary: /preserves the source port/, missing: [KIND], never: /^An easy/ },
  'public-host': { summary: /own public address/, missing: [/firewall/], never: /behind/ },
  'coturn-401-first': {
    summary: /alice succeeded/,
    missing: [/data flowed/],
    never: /wrong|password/,
  },
  'coturn-403': {
    summary: /forbids.*192\.168\.1\.20/,
    advice: [/^Keep this rule/],
    missing: [/pair/],
  },
  'miniupnpd-reserved': CARRIER,
  'upnpc-carrier': CARRIER,
  'router-page': CARRIER,
  'upnpc-conflict': {
    summary: /supports UPnP.*rejected port 27015/,
    advice: [/27015.*different external port.*192\.168\.1\.95 itself/],
    missing: [/upnpc -l/],
    never: /carrier|is off/,
  },
  'xbox-strict': {
    summary: /^Peers cannot connect/,
    advice: [/^If UPnP is disabled/],
    missing: [/WAN address/],
  },
  'ps-type-2': { summary: /most peers.*home network/, never: HARD },
  'switch-d': { summary: /only.*open/, advice: [/UPnP/], never: /DMZ|symmetric/ },
  'xbox-double': {
    summary: /^Two routers/,
    advice: [/forward the port twice/],
    missing: [/Which two/],
  },
  'two-machines': {
    summary:
      /laptop has a hard \(symmetric\) NAT, server has an endpoint-independent \(easy\) NAT.*depends/,
    advice: [/At laptop or server: Forward/],
    missing: [/filtering at server/],
  },
  'one-line': { summary: HARD, missing: [OTHER_SIDE], never: /grants port mappings/ },
  'ping-output': {
    summary: /ICMP/,
    missing: [/netcheck/],
    never: /easy\)? NAT/,
  },
};

/** The lines at fault, by the case's id; a text that is not here has none. */
const CAUSES: Readonly<Record<string, readonly RegExp[]>> = {
  'netcheck-hard-ipv6': [/Varies/],
  'netcheck-json': [/Varies/],
  'ipv6-only': [/IPv4/],
  'tailscale-status': [/phone/],
  'netbird-old-relay': [/Relayed/],
  'pion-behaviour': [/mapping/],
  'two-servers-one-socket': [/36646/, /21703/],
  'host-only-stun-failed': [/timed out/, /701/],
  'coturn-403': [/denied/],
  'miniupnpd-reserved': [/100\.72\.18\.5/],
  'upnpc-carrier': [/100\.81\.7\.33/],
  'upnpc-conflict': [/718/],
  'router-page': [/^WAN IP/],
  'xbox-strict': [/Strict/],
  'switch-d': [/D$/],
  'xbox-double': [/Double/],
  'two-machines': [/Varies.*true/],
  'one-line': [/Varies/],
};

function expectAnswer(answer: Answer, { summary, advice, missing, never }: Expected): void {
  expectHeading(answer);
  if (summary) expect(answer.summary).toMatch(summary);
  else expect(answer.summary).toBeNull();
  for (const form of advice ?? []) expect(answer.advice.join('\n')).toMatch(form);
  for (const form of missing ?? []) expect(answer.missing.join('\n')).toMatch(form);
  if (never) expect([answer.summary, ...answer.advice].join('\n')).not.toMatch(never);
}

const CASES = loadPastedCases('nat');
test.each(CASES)('$id', async ({ id, bytes, facts }) => {
  const text = decodeText(bytes);
  const answer = await answerTo(text);
  expect(answer.facts).toMatchObject(facts);
  expectAnswer(answer, EXPECTED[id]!);
  const causes = getCauseLines(answer, text);
  const forms = CAUSES[id] ?? [];
  expect(causes).toHaveLength(forms.length);
  for (const [i, form] of forms.entries()) expect(causes[i]).toMatch(form);
  expect(answer.lines.filter(({ status }) => status === 'unknown')).toEqual([]);
});

/** In the forms of programs whose output people bring, with values of our own. */
const TEXTS: readonly (readonly [string, string, Expected])[] = [
  [
    'an office without UDP',
    '* UDP: false\n* IPv4: (no addr found)\n* IPv6: no\n* MappingVariesByDestIP: \n* PortMapping: ',
    { summary: /^No UDP/, advice: [/allow outbound UDP/] },
  ],
  [
    'the router’s name, in a question around the test',
    'I have a pfSense box at home. Any idea?\n* UDP: true\n* MappingVariesByDestIP: true',
    { summary: HARD, advice: [/pfSense.*Static Port/] },
  ],
  [
    'a value that no version prints',
    '* UDP: true\n* MappingVariesByDestIP: sometimes',
    { summary: null, missing: [/What line 2 means/], never: /router/ },
  ],
  [
    'two reports that contradict each other and have no address',
    '* MappingVariesByDestIP: true\n* MappingVariesByDestIP: false',
    { summary: null, missing: [/one host or several/] },
  ],
  [
    'an offer that a log has written into one line',
    String.raw`{"type":"offer","sdp":"v=0\r\no=- 1 2 IN IP4 127.0.0.1\r\na=candidate:1 1 udp 1686052607 203.0.113.7 41000 typ srflx raddr 10.0.0.5 rport 40001\r\na=candidate:2 1 udp 1686052351 203.0.113.7 41001 typ srflx raddr 10.0.0.5 rport 40001\r\n"}`,
    { summary: HARD, advice: [/iceServers/] },
  ],
  [
    'a console log after the connection has failed',
    '[Log] 12.311: candidate:1 1 udp 2113937151 5d0c.local 51000 typ host\nICE connection state changed to failed',
    { summary: /No candidate pair.*no relay/, advice: [/TURN server/] },
  ],
  [
    'a client whose password the relay does not take',
    '3: : session 001: realm <example.org> user <>: incoming packet message processed, error 401: Unauthorized\n3: : session 001: realm <example.org> user <bob>: incoming packet message processed, error 401: Unauthorized',
    { summary: /rejected.*password of bob/, never: /succeeded/ },
  ],
  [
    'a relay whose refusal nobody answers',
    '46: session 01: realm <r> user <>: incoming packet message processed, error 401: Unauthorized\n47: session 02: realm <r> user <>: incoming packet message processed, error 401: Unauthorized',
    { summary: null, missing: [/always rejected with 401/] },
  ],
  [
    'miniupnpd behind another router',
    'STUN: ext interface wan with private IP address 192.168.0.142 is now behind restrictive NAT with public IP address 203.0.113.94: Port forwarding is now impossible',
    { summary: /^Two routers translate/, advice: [/forward the port twice/] },
  ],
  [
    'a phone behind a peer relay',
    'pong from phone (100.70.11.9) via DERP(fra) in 48ms\npong from phone (100.70.11.9) via peer-relay(203.0.113.5:7777:vni:1) in 20ms\ndirect connection not established',
    { summary: /only through a relay/, missing: [/Which of the two/] },
  ],
  [
    'a router behind another one',
    'WAN IP address: 192.168.0.12\nPublic IP: 203.0.113.7',
    { summary: /^Two routers translate/, never: /carrier/ },
  ],
  [
    'a summary of an old tester',
    'NAT Type: Symmetric NAT\nExternal IP: 203.0.113.7\nExternal Port: 54320',
    { summary: HARD },
  ],
  [
    'something else',
    'my cat\nsits on the router',
    { summary: null, missing: [/tailscale netcheck/] },
  ],
];

test.each(TEXTS)('%s', async (_, text, expected) => {
  expectAnswer(await answerTo(text), expected);
});

test('a link holds the pair that a text makes', async () => {
  const [scenario] = customNetworkScenarios;
  const texts = [
    '* MappingVariesByDestIP: true\n* PortMapping: UPnP',
    '* UDP: false',
    'Primary: Firewall',
    'WAN IP: 100.72.18.5\nNat behavior: Endpoint Independent Mapping',
    'a$ stun x\nPrimary: Dependent Mapping, random port\nb$ stun x\nPrimary: Independent Mapping, Port Dependent Filter',
  ];
  for (const text of texts) {
    const { visualization } = await answerTo(text);
    const run = createMainRun(withCustomConfig(scenario!, visualization!.config));
    expect(await roundTripRun(scenario!, run), text).toEqual(run);
  }
});

test('the engine confirms that double NAT defeats a port forward', () => {
  const home = HOST_LOCATIONS.find(({ id }) => id === 'home')!.applyTo;
  const one = home(home(TYPICAL_PAIR, 'a'), 'b');
  const inner: PairConfig = { ...one, b: 'symmetric', forwards: ['a'] };
  const two = withDevice(inner, 'carrier-a', { kind: 'linux', own: true });
  expect(simulateConnection(inner, 7).path).toBe('direct');
  expect(simulateConnection(two, 7).path).toBe('relayed');
});
