import { describe, expect, test } from 'vitest';
import { fromHex, toHex } from './bytes.ts';
import { decode } from './decode.ts';
import { describeMessage as inLines } from './describe.ts';
import { encode } from './encode.ts';

const linesOf = (hex: string): readonly string[] => {
  const reading = decode(fromHex(hex));
  if (!reading.ok) throw new Error(reading.reason);
  expect(toHex(encode(reading.message))).toBe(hex);
  return inLines(reading.message);
};

describe('a message of RFC 3489, without a magic cookie', () => {
  // From sile/stun_codec#4.
  const REQUEST = '0001000801ccda1156d95962278603047116cc350003000400000000';
  test('is read: its transaction ID has sixteen bytes', () => {
    expect(linesOf(REQUEST)).toEqual([
      'Binding request of RFC 3489, transaction 01ccda1156d95962278603047116cc35',
      'CHANGE-REQUEST (0x0003): no change',
    ]);
    const { fields } = decode(fromHex(REQUEST));
    expect(fields.map(({ from, to, name }) => `${from}–${to} ${name}`).slice(0, 3)).toEqual([
      '0–2 Message type',
      '2–4 Message length',
      '4–20 Transaction ID',
    ]);
  });
  test('is distinguished from a message with a corrupted cookie', () => {
    // From signalwire/freeswitch#2785.
    const reading = decode(fromHex('000100002112a443e3a946e17c00c26254081000'));
    expect(reading).toMatchObject({ ok: false, offset: 4 });
  });
});

describe('attributes that servers and browsers send', () => {
  const HEAD = '2112a442b7e7a701bc34d686fa87dfae';
  const only = (attribute: string, type = '0101') =>
    linesOf(`${type}${(attribute.length / 2).toString(16).padStart(4, '0')}${HEAD}${attribute}`)[1];
  test('the two addresses of an answer for the classic test: RFC 3489 §11.2', () => {
    expect(only('0004000800010d96c0000201')).toBe('SOURCE-ADDRESS (0x0004): 192.0.2.1:3478');
    expect(only('0005000800010d97c0000202')).toBe('CHANGED-ADDRESS (0x0005): 192.0.2.2:3479');
  });
  test('TURN request attributes: RFC 8656 §18', () => {
    expect(only('0017000402000000', '0003')).toBe('REQUESTED-ADDRESS-FAMILY (0x0017): 2, IPv6');
    expect(only('0018000180000000', '0003')).toBe('EVEN-PORT (0x0018): and the next one too');
    expect(only('0018000100000000', '0003')).toBe('EVEN-PORT (0x0018): that one alone');
    expect(only('001a0000', '0003')).toBe('DONT-FRAGMENT (0x001a): set');
  });
  test('WebRTC attributes', () => {
    // Network ID 0 and cost 999, from a test of its own kind: the cost of one that is not known.
    expect(only('c0570004000003e7', '0001')).toBe(
      'GOOG-NETWORK-INFO (0xc057): network 0, at a cost of 999',
    );
    const origin = `802f0013${Buffer.from('https://example.org').toString('hex')}00`;
    expect(only(origin, '0001')).toBe('ORIGIN (0x802f): “https://example.org”');
  });
});
