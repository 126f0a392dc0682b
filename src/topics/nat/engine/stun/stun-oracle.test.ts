import * as fc from 'fast-check';
import * as stun from 'stun';
import { expect, test } from 'vitest';
import { scaleRunsToTenth } from '#core/testing/thorough.ts';
import { encodeUint, readUint, toHex } from './bytes.ts';
import { decode } from './decode.ts';
import { encode } from './encode.ts';
import {
  checkFingerprint,
  checkIntegrity,
  deriveShortTermKey,
  withFingerprint,
  withIntegrity,
} from './integrity.ts';
import type { Attribute, Message } from './message.ts';
import { encodeMessageType, getAttributeType } from './registry.ts';
import { anyMessage, isSameAddress, plainMessage } from './testing/random-message.ts';

const SEED = 2100;
/** Number of messages in each direction. */
const MESSAGES = scaleRunsToTenth(2000);

const key = deriveShortTermKey('VOkJxbRl1RmTxUk/WvJxBt');

/** Types that npm's `stun` (the oracle) leaves as bytes, and cannot write. */
const UNSUPPORTED_BY_ORACLE = ['SOURCE-ADDRESS', 'CHANGED-ADDRESS', 'REQUESTED-ADDRESS-FAMILY'].map(
  getAttributeType,
);
const isSupportedByOracle = ({ type }: Attribute): boolean => !UNSUPPORTED_BY_ORACLE.includes(type);

/** An attribute’s value as we write it. */
function bytesOfValue(attribute: Attribute, transactionId: Uint8Array): string {
  const alone = encode({ class: 'request', method: 1, transactionId, attributes: [attribute] });
  return toHex(alone.subarray(24, 24 + readUint(alone, 22, 24)));
}

/** Asserts that the oracle's address, family and port equal ours. */
function expectAddress(value: unknown, { address, port }: { address: string; port: number }) {
  const theirs = value as { address: string; port: number; family: string };
  expect(theirs.port).toBe(port);
  expect(theirs.family).toBe(address.includes(':') ? 'IPv6' : 'IPv4');
  expect([theirs.address, isSameAddress(theirs.address, address)]).toEqual([theirs.address, true]);
}

/** Asserts that the oracle's attribute value equals ours. */
function expectSame(value: unknown, ours: Attribute): void {
  const bytes = () => toHex(new Uint8Array(value as Buffer));
  if (!isSupportedByOracle(ours)) {
    expect(bytes()).toBe(bytesOfValue(ours, new Uint8Array(12)));
    return;
  }
  switch (ours.kind) {
    case 'address':
    case 'xor-address':
      expectAddress(value, ours.address);
      break;
    case 'text':
      expect((value as Buffer).toString()).toBe(ours.text);
      break;
    case 'hmac':
      expect(bytes()).toBe(toHex(ours.hmac));
      break;
    case 'number':
      expect(value).toBe(ours.number);
      break;
    case 'flag':
      expect(bytes()).toBe('');
      break;
    case 'tie-breaker':
      expect(bytes()).toBe(toHex(encodeUint(ours.tieBreaker, 8)));
      break;
    case 'error': {
      // 2.1.0 reads 4 · (1 + 100) where 401 is 4 · 100 + 1, and takes five reserved bits for
      // the class’s. Both parts of the code are in what it reads.
      const third = ((ours.reserved ?? 0) & 0x1f) * 8 + Math.floor(ours.code / 100);
      // The oracle reads the reason as ASCII, and drops one of 128 bytes and more.
      const ascii = Buffer.from(ours.reason).toString('ascii');
      const reason = ascii.length < 128 ? ascii : '';
      expect(value).toEqual({ code: third * ((ours.code % 100) + 100), reason });
      break;
    }
    case 'types':
      expect(value).toEqual(ours.types);
      break;
    case 'change-request':
      expect(value).toBe(((ours.reserved ?? 0) | (ours.ip ? 4 : 0) | (ours.port ? 2 : 0)) >>> 0);
      break;
    case 'channel':
      expect(value).toBe(ours.channel * 0x10000 + (ours.reserved ?? 0));
      break;
    case 'transport':
      expect(value).toBe(ours.protocol * 0x1000000 + (ours.reserved ?? 0));
      break;
    case 'even-port':
      expect(bytes()).toBe(bytesOfValue(ours, new Uint8Array(12)));
      break;
    case 'network':
      expect(value).toBe(ours.id * 0x10000 + ours.cost);
      break;
    case 'data':
      expect(bytes()).toBe(toHex(ours.data));
      break;
    case 'unknown':
      expect(bytes()).toBe(toHex(ours.bytes));
      break;
  }
}

/** Returns the arguments for the oracle's `addAttribute`. */
function valuesFor(ours: Attribute): readonly unknown[] {
  switch (ours.kind) {
    case 'address':
    case 'xor-address':
      return [ours.address.address, ours.address.port];
    case 'text':
      return [ours.text];
    case 'number':
      return [ours.number];
    case 'flag':
      return [];
    case 'tie-breaker':
      return [Buffer.from(encodeUint(ours.tieBreaker, 8))];
    case 'error':
      return [ours.code, ours.reason];
    case 'types':
      return [ours.types];
    case 'change-request':
      return [(ours.ip ? 4 : 0) + (ours.port ? 2 : 0)];
    case 'channel':
      return [ours.channel * 0x10000];
    case 'transport':
      return [ours.protocol * 0x1000000];
    case 'even-port':
      return [Buffer.from(encodeUint(ours.next ? 0x80 : 0, 1))];
    case 'network':
      return [ours.id * 0x10000 + ours.cost];
    case 'data':
      return [Buffer.from(ours.data)];
    default:
      throw new Error(`They cannot write ${ours.kind}.`);
  }
}

/** Messages that the oracle can encode. */
const writable = plainMessage.map((message) => ({
  ...message,
  attributes: message.attributes.filter(isSupportedByOracle),
}));

/** The oracle rejects port 0 unless it is XORed. */
const hasPort = (message: Message) =>
  message.attributes.every((each) => each.kind !== 'address' || each.address.port !== 0);

test(`stun 2.1.0 reads what we write (${MESSAGES} messages, seed ${SEED})`, async () => {
  await fc.assert(
    fc.property(anyMessage.filter(hasPort), (message) => {
      const theirs = stun.decode(Buffer.from(encode(message)));
      expect(theirs.type).toBe(encodeMessageType(message.class, message.method));
      expect(toHex(theirs.transactionId)).toBe(toHex(message.transactionId));
      const attributes = [...theirs];
      expect(attributes.map(({ type }) => type)).toEqual(
        message.attributes.map(({ type }) => type),
      );
      for (const [i, ours] of message.attributes.entries()) {
        expectSame(attributes[i]!.value, ours);
      }
    }),
    { numRuns: MESSAGES, seed: SEED },
  );
});

test(`we read what stun 2.1.0 writes (${MESSAGES} messages, seed ${SEED})`, async () => {
  await fc.assert(
    fc.property(writable.filter(hasPort), (message) => {
      const type = encodeMessageType(message.class, message.method);
      const theirs = stun.createMessage(type, Buffer.from(message.transactionId));
      for (const ours of message.attributes) theirs.addAttribute(ours.type, ...valuesFor(ours));
      theirs.addMessageIntegrity(key);
      theirs.addFingerprint();
      const decoding = decode(theirs.toBuffer());
      if (!decoding.ok) throw new Error(decoding.reason);
      expect(checkIntegrity(decoding, key)?.isValid).toBe(true);
      expect(checkFingerprint(decoding)?.isValid).toBe(true);
      const { attributes } = decoding.message;
      expect({ ...decoding.message, attributes: attributes.slice(0, -2) }).toEqual(message);
      // And as we write it, byte for byte.
      const sealed = withFingerprint(withIntegrity(message, key));
      expect(toHex(encode(sealed))).toBe(toHex(theirs.toBuffer()));
    }),
    { numRuns: MESSAGES, seed: SEED },
  );
});

test(`stun 2.1.0 validates our integrity and fingerprint, and rejects corrupted ones (seed ${SEED})`, async () => {
  // The oracle re-encodes a message to verify it, and misreads ERROR-CODE.
  const readable = writable.filter(
    (message) => hasPort(message) && message.attributes.every(({ kind }) => kind !== 'error'),
  );
  await fc.assert(
    fc.property(readable, (message) => {
      const bytes = Buffer.from(encode(withFingerprint(withIntegrity(message, key))));
      const theirs = stun.decode(bytes);
      expect(stun.validateMessageIntegrity(theirs, key)).toBe(true);
      expect(stun.validateFingerprint(theirs)).toBe(true);
      bytes[19]! ^= 1;
      expect(stun.validateMessageIntegrity(stun.decode(bytes), key)).toBe(false);
      expect(stun.validateFingerprint(stun.decode(bytes))).toBe(false);
    }),
    { numRuns: 300, seed: SEED },
  );
});
