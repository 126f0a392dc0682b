import { expect, test } from 'vitest';
import { withCustomConfig } from '../../lab/engine.ts';
import { roundTripRun } from '../../lab/testing/round-trip.ts';
import { createMainRun } from '../../lab/timeline.ts';
import { readText } from '../../reading/read-text.ts';
import type { Answer } from '../../reading/reading.ts';
import { loadPastedCases } from '../../reading/testing/cases.ts';
import { expectHeading, getCauseLines } from '../../reading/testing/heading.ts';
import { decodeText } from '../../reading/text.ts';
import { connect } from './engine/connect.ts';
import { withDevice } from './engine/own/line.ts';
import { PLACES, USUAL } from './engine/own/places.ts';
import type { PairConfig } from './engine/pair.ts';
import { reading } from './reading.ts';
import { yoursScenarios } from './yours-scenarios.ts';

const answerTo = async (text: string): Promise<Answer> => (await readText(text, reading)).answer;

/** What an answer has to say, and what it must not; `null` where nothing can be said. */
interface Expected {
  readonly says: RegExp | null;
  readonly advice?: readonly RegExp[];
  readonly missing?: readonly RegExp[];
  readonly never?: RegExp;
}

const HARD = /another port for each destination/;
const KIND = /easy or a hard one/;
const OTHER_SIDE = /other side/;
const CARRIER: Expected = {
  says: /cannot be reached|can be reached.*carrier’s NAT/,
  advice: [/provider.*address of your own/, /IPv6/],
  missing: [/carrier’s NAT is like/],
  never: /Forward|Switch on|ext_perform_stun/,
};
const SOCKETS: Expected = {
  says: /^UDP comes out.*sockets of their own/,
  missing: [KIND],
  never: HARD,
};

/** By the case's id. */
const EXPECTED: Readonly<Record<string, Expected>> = {
  'netcheck-easy': { says: /^An easy router.*needs none/, missing: [OTHER_SIDE], never: /broken/ },
  'netcheck-hard-ipv6': { says: /hard router.*IPv6/, advice: [/^Use IPv6/], missing: [/IPv6/] },
  'netcheck-json': { says: HARD, advice: [/UPnP/], missing: [OTHER_SIDE] },
  'portmapping-not-checked': {
    says: /^An easy router/,
    missing: [/gives out ports: no test/],
    never: /gives out ports when/,
  },
  'varies-empty': { says: /^UDP comes out/, missing: [KIND], never: /^(?:An easy|A hard)/ },
  'ipv6-only': { says: /IPv6, and no way out over UDP in IPv4/, never: /No UDP|^An easy/ },
  'tailscale-status': {
    says: /nas is reached directly, and phone over a relay.*probably/,
    missing: [/tailscale netcheck/],
    never: /hard|no UDP/i,
  },
  'tailscale-ping-becomes-direct': { says: /^Healthy.*directly/, never: /only/ },
  'netbird-p2p': { says: /^Healthy.*directly.*both routers/, never: /relay/ },
  'netbird-old-relay': { says: /over a relay/, missing: [/Why the direct ways/], never: /hard/ },
  'stunclient-full': { says: /^An easy router.*keeps the port/, missing: [OTHER_SIDE] },
  'stunclient-behavior-fail': {
    says: /^UDP comes out.*keeps the port/,
    missing: [/two addresses/],
    never: /^An easy/,
  },
  'coturn-natdiscovery': { says: /easiest kind.*everybody/, missing: [/NAT at all/], never: HARD },
  'stun-097-port-dependent': { says: /^An easy router that lets in only/, never: HARD },
  'pion-behaviour': { says: HARD, advice: [/UPnP/, /Static Port/, /Forward/, /IPv6/] },
  'chromium-sound-picture': SOCKETS,
  'firefox-sound-picture': SOCKETS,
  'internals-two-mids': SOCKETS,
  'chromium-shown': { says: /keeps the port/, missing: [KIND], never: /^(?:An easy|A hard)/ },
  'two-servers-one-socket': { says: HARD, advice: [/TURN/], missing: [OTHER_SIDE] },
  'host-only-stun-failed': { says: /did not answer/, missing: [/another server/], never: /No UDP/ },
  'esp32-blanks': { says: /keeps the port/, missing: [KIND], never: /^An easy/ },
  'public-host': { says: /address of its own/, missing: [/firewall/], never: /behind/ },
  'coturn-401-first': {
    says: /^Healthy: alice/,
    missing: [/data flowed/],
    never: /wrong|password/,
  },
  'coturn-403': {
    says: /relay works.*192\.168\.1\.20/,
    advice: [/^Leave that/],
    missing: [/pair/],
  },
  'miniupnpd-reserved': CARRIER,
  'upnpc-carrier': CARRIER,
  'router-page': CARRIER,
  'upnpc-conflict': {
    says: /does UPnP.*refused port 27015/,
    advice: [/192\.168\.1\.95 itself.*another port/],
    missing: [/upnpc -l/],
    never: /carrier|is off/,
  },
  'xbox-strict': { says: /^Others cannot open/, advice: [/^If UPnP is off/], missing: [/^Why/] },
  'ps-type-2': { says: /^Healthy.*nothing needs to be changed/, never: HARD },
  'switch-d': { says: /only those with type A/, advice: [/UPnP/, /Static Port/], never: /DMZ/ },
  'xbox-double': { says: /^Two routers/, advice: [/only bridge/], missing: [/Which two/] },
  'two-machines': {
    says: /laptop has a hard router, server an easy router.*depends/,
    advice: [/At laptop or server: Forward/],
    missing: [/let in at server/],
  },
  'one-line': { says: HARD, missing: [OTHER_SIDE], never: /gives out ports when/ },
  'ping-output': {
    says: /tells nothing of the router/,
    missing: [/netcheck/],
    never: /easy router/,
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

function expectAnswer(answer: Answer, { says, advice, missing, never }: Expected): void {
  expectHeading(answer);
  if (says) expect(answer.summary).toMatch(says);
  else expect(answer.summary).toBeNull();
  for (const form of advice ?? []) expect(answer.advice.join('\n')).toMatch(form);
  for (const form of missing ?? []) expect(answer.missing.join('\n')).toMatch(form);
  if (never) expect([answer.summary, ...answer.advice].join('\n')).not.toMatch(never);
}

const CASES = loadPastedCases('nat');
test.skipIf(CASES.length === 0).each(CASES)('$id', async ({ id, bytes, facts }) => {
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
    { says: /^No UDP comes out/, advice: [/^Let UDP out.*agrees/] },
  ],
  [
    'the router’s name, in a question around the test',
    'I have a pfSense box at home. Any idea?\n* UDP: true\n* MappingVariesByDestIP: true',
    { says: HARD, advice: [/pfSense: Firewall › NAT › Outbound/], never: /OPNsense/ },
  ],
  [
    'a value that no version prints',
    '* UDP: true\n* MappingVariesByDestIP: sometimes',
    { says: null, missing: [/What line 2 means/], never: /router/ },
  ],
  [
    'two reports that contradict each other and have no address',
    '* MappingVariesByDestIP: true\n* MappingVariesByDestIP: false',
    { says: null, missing: [/one machine or of several/] },
  ],
  [
    'an offer that a log has written into one line',
    String.raw`{"type":"offer","sdp":"v=0\r\no=- 1 2 IN IP4 127.0.0.1\r\na=candidate:1 1 udp 1686052607 203.0.113.7 41000 typ srflx raddr 10.0.0.5 rport 40001\r\na=candidate:2 1 udp 1686052351 203.0.113.7 41001 typ srflx raddr 10.0.0.5 rport 40001\r\n"}`,
    { says: HARD, advice: [/iceServers/] },
  ],
  [
    'a console log after the connection has failed',
    '[Log] 12.311: candidate:1 1 udp 2113937151 5d0c.local 51000 typ host\nICE connection state changed to failed',
    { says: /No direct way.*no relay/, advice: [/TURN server/] },
  ],
  [
    'a client whose password the relay does not take',
    '3: : session 001: realm <example.org> user <>: incoming packet message processed, error 401: Unauthorized\n3: : session 001: realm <example.org> user <bob>: incoming packet message processed, error 401: Unauthorized',
    { says: /did not accept.*password of bob/, never: /Healthy/ },
  ],
  [
    'a relay whose refusal nobody answers',
    '46: session 01: realm <r> user <>: incoming packet message processed, error 401: Unauthorized\n47: session 02: realm <r> user <>: incoming packet message processed, error 401: Unauthorized',
    { says: null, missing: [/always refused with 401/] },
  ],
  [
    'miniupnpd behind another router',
    'STUN: ext interface wan with private IP address 192.168.0.142 is now behind restrictive NAT with public IP address 203.0.113.94: Port forwarding is now impossible',
    { says: /^Two routers translate/, advice: [/only bridge/] },
  ],
  [
    'a phone behind a peer relay',
    'pong from phone (100.70.11.9) via DERP(fra) in 48ms\npong from phone (100.70.11.9) via peer-relay(203.0.113.5:7777:vni:1) in 20ms\ndirect connection not established',
    { says: /over a relay only/, missing: [/Which of the two/] },
  ],
  [
    'a router behind another one',
    'WAN IP address: 192.168.0.12\nPublic IP: 203.0.113.7',
    { says: /^Two routers translate/, never: /carrier/ },
  ],
  [
    'a summary of an old tester',
    'NAT Type: Symmetric NAT\nExternal IP: 203.0.113.7\nExternal Port: 54320',
    { says: HARD },
  ],
  ['something else', 'my cat\nsits on the router', { says: null, missing: [/tailscale netcheck/] }],
];

test.each(TEXTS)('%s', async (_, text, expected) => {
  expectAnswer(await answerTo(text), expected);
});

test('a link holds the pair that a text makes', async () => {
  const [scenario] = yoursScenarios;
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

test('what is told of two routers at home is so in the engine', () => {
  const home = PLACES.find(({ id }) => id === 'home')!.put;
  const one = home(home(USUAL, 'a'), 'b');
  const inner: PairConfig = { ...one, b: 'symmetric', forwards: ['a'] };
  const two = withDevice(inner, 'carrier-a', { kind: 'linux', own: true });
  expect(connect(inner, 7).path).toBe('direct');
  expect(connect(two, 7).path).toBe('relayed');
});
