import { describe, expect, test } from 'vitest';
import { readText } from '#paste/read-text.ts';
import { reading } from './grammar.ts';

const read = async (...lines: string[]) => (await readText(lines.join('\n'), reading)).answer;

describe('miniupnpd 2.3.1, where a second host holds the port', () => {
  const SESSION = ['Local LAN ip address : 192.168.1.10', 'ExternalIPAddress = 203.0.113.7'];

  // The request already came from the host itself; only another external port was granted.
  test('the first remedy for a conflict is another external port', async () => {
    const { advice } = await read(
      ...SESSION,
      'AddPortMapping(27015, 27015, 192.168.1.10) failed with code 718 (ConflictInMappingEntry)',
    );
    expect(advice[0]!.split('. ')[0]).toMatch(/external port/);
  });

  test('a listed mapping is not taken to be this host’s', async () => {
    const { summary } = await read(
      ...SESSION,
      "0 UDP 27015->192.168.1.11:27015 'libminiupnpc' '' 604796",
    );
    expect(summary).toMatch(/only.* host/);
  });
});
