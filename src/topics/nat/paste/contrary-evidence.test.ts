import { describe, expect, test } from 'vitest';
import { readAnyText } from '#catalog/grammars.ts';
import type { Answer } from '#paste/reading.ts';
import { loadReport } from '#paste/testing/cases.ts';
import { expectHeading } from '#paste/testing/heading.ts';
import { getAllText } from '#paste/testing/signatures.ts';

async function read(...lines: readonly string[]): Promise<Answer> {
  const { kind, answer } = (await readAnyText(lines.join('\n'))).analysis!;
  expect(kind).toBe('nat');
  expectHeading(answer);
  return answer;
}

const toReflexive = (ip: string): string =>
  `a=candidate:2 1 udp 1686052607 ${ip} 40001 typ srflx raddr 192.168.1.5 rport 40001`;

// coturn 4.6.1 logs the success of a retransmitted ALLOCATE request again, in the same session.
describe('a TURN log', () => {
  const toLine = (session: number, method = 'ALLOCATE', result = 'success', user = 'ann'): string =>
    `9: : session 00${session}: realm <r> user <${user}>: incoming packet ${method} processed, ${result}`;
  const REPEATED = [toLine(1), toLine(1), toLine(1)];
  const CHALLENGE = toLine(1, 'message', 'error 401: Unauthorized', '');

  test.each([
    ['alone', [loadReport('nat', 'allocate-repeated')], /granted.*7 times/],
    [
      'between other sessions',
      [toLine(1), toLine(2), toLine(1), toLine(1), toLine(2, 'CHANNEL_BIND')],
      /001.*3 times/,
    ],
    ['beside STUN requests', [...REPEATED, toLine(1, 'BINDING')], /3 times/],
    ['before the login', [CHALLENGE, CHALLENGE, CHALLENGE], /401.*3 times/],
  ])('reports retransmissions %s', async (_, lines, evidence) => {
    const { verdict, summary } = await read(...lines);
    expect(verdict).toContain('repeats');
    expect(summary).toMatch(evidence);
  });

  test.each([
    ['three sessions', [toLine(1), toLine(2), toLine(3)]],
    ['a session that goes on', [...REPEATED, toLine(1, 'CREATE_PERMISSION')]],
    ['a late login', [CHALLENGE, CHALLENGE, CHALLENGE, toLine(1)]],
  ])('reports none for %s', async (_, lines) => {
    expect((await read(...lines)).verdict).toContain('granted');
  });

  test('does not let one user’s allocation hide another’s failed login', async () => {
    const { summary } = await read(
      toLine(1, 'message', 'error 401: Unauthorized', 'bob'),
      toLine(2),
    );
    expect(summary).toMatch(/rejected.*bob/);
  });
});

describe('a STUN server inside the network', () => {
  const REPORT = loadReport('nat', 'netcheck-private-address');

  test.each([
    [REPORT, 'private'],
    [REPORT.replace('DestIP: true', 'DestIP: false'), 'private'],
    [REPORT.replace('172.18.0.1', '100.72.0.9'), 'carrier'],
    [REPORT.replace('172.18.0.1', '169.254.3.1'), 'link-local'],
    [REPORT.replace('172.18.0.1', '127.0.0.1'), 'loopback'],
    [`${REPORT}WAN IP: 203.0.113.9`, 'private'],
    ['{"UDP": true, "MappingVariesByDestIP": true, "GlobalV4": "10.0.0.1:4000"}', 'private'],
    ['Mapped address: 10.0.0.1:4000\nNat behavior: Direct Mapping', 'private'],
    [toReflexive('172.17.0.1'), 'private'],
  ])('leaves the NAT type unknown (%#)', async (text, range) => {
    const answer = await read(text);
    expect(answer.summary).toContain(range);
    expect(answer).toMatchObject({ facts: { mapping: 'not known' }, visualization: null });
    expect(getAllText(answer)).not.toMatch(/NAT is symmetric|Enable UPnP|no NAT/);
  });

  test('does not make one socket look symmetric', async () => {
    const { facts } = await read(toReflexive('10.0.0.1'), toReflexive('203.0.113.9'));
    expect(facts.mapping).toBe('not known');
  });

  test('does not show that IPv6 reaches the internet', async () => {
    const text = REPORT.replace('172.18', '172.32').replace(/no, but.*/, 'yes, [fd00::1]:4000');
    expect((await read(text)).verdict).toBe('The NAT is symmetric.');
  });
});

describe('a relay without a latency', () => {
  const REPORT = loadReport('nat', 'netcheck-silent-relay');

  test.each(['depot', 'head-office', '901'])('is named beside the NAT type: %s', async (code) => {
    const { verdict, summary } = await read(REPORT.replace('depot', code));
    expect(verdict).toContain('relay');
    expect(summary).toContain(code);
    expect(summary).toContain('easy NAT');
  });

  test('is no fault once three others have responded', async () => {
    const { verdict, summary } = await read(REPORT, '- fra: 900µs (F)', '- par: 9ms (P)');
    expect(verdict).toContain('easy');
    expect(summary).toContain('depot');
  });
});

describe('an ICE-lite server', () => {
  const SDP = loadReport('nat', 'ice-lite-loopback');

  test.each([
    ['127.0.0.1', 'loopback'],
    ['::1', 'loopback'],
    ['0.0.0.0', 'wildcard'],
    ['172.17.0.2', 'private'],
    ['fd12::2', 'private'],
    ['fe80::2', 'link-local'],
    ['100.64.0.2', 'carrier'],
  ])('must announce another address than %s', async (ip, range) => {
    const answer = await read(SDP.replace('127.0.0.1', ip));
    expect(answer.summary).toContain(`${ip} is a ${range}`);
    expect(answer.advice[0]).toContain('announce');
    expect(getAllText(answer)).not.toMatch(/Configure a STUN|symmetric/);
  });

  test('is told apart from the browser in the same text', async () => {
    expect((await read('v=0', toReflexive('203.0.113.9'), SDP)).verdict).toContain('ICE-lite');
  });

  test.each(['203.0.113.9', '2001:db8::9'])('needs no STUN server at %s', async (ip) => {
    const answer = await read(SDP.replace('127.0.0.1', ip));
    expect(answer.advice).toEqual([]);
    expect(getAllText(answer)).not.toContain('no NAT');
  });

  test('is not the only agent whose loopback address is named', async () => {
    expect((await read(SDP.replace('a=ice-lite\n', ''))).summary).toContain('loopback');
  });
});

describe('tailscale status', () => {
  const STATUS = loadReport('nat', 'status-no-home-relay');
  const DIRECT = '10.44.0.2 nas ops linux active; direct 203.0.113.4:41641, tx 90 rx 70';

  test.each([
    STATUS,
    STATUS.replaceAll('10.44.', '100.64.'),
    STATUS.replaceAll('10.44.0.', 'fd00::'),
    STATUS.replace(/not connected.*/, "Tailscale could not connect to the 'own' relay server."),
  ])('names the home relay and the peer without replies (%#)', async (text) => {
    const answer = await read(text);
    expect(answer.verdict).toContain('relay');
    expect(getAllText(answer)).toContain('from build-2 (rx 0)');
  });

  test('quotes any other health warning', async () => {
    const answer = await read(DIRECT, '# Health check:', '#     - dns: timeout');
    expect(answer).toMatchObject({
      isClear: false,
      summary: expect.stringContaining('dns: timeout'),
    });
  });

  test('reports a direct path without replies', async () => {
    expect((await read(DIRECT)).isClear).toBe(true);
    expect((await read(DIRECT.replace('rx 70', 'rx 0'))).isClear).toBe(false);
  });
});
