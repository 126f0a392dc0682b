import { hmac } from '@noble/hashes/hmac.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import crc32 from 'crc-32';
import { areBytesEqual, encodeUint } from './bytes.ts';
import type { DecodedMessage } from './decode.ts';
import { encode } from './encode.ts';
import type { Attribute, ByteRange, Message } from './message.ts';
import { getAttributeType, HEADER_BYTES } from './registry.ts';
import { saslprep } from './saslprep.ts';
import { FINGERPRINT_MASK } from './values.ts';

const INTEGRITY = getAttributeType('MESSAGE-INTEGRITY');
const INTEGRITY_SHA256 = getAttributeType('MESSAGE-INTEGRITY-SHA256');
const FINGERPRINT = getAttributeType('FINGERPRINT');

const utf8 = (text: string) => new TextEncoder().encode(text);

/** RFC 8489 §9.1.1: the password. Throws `SaslprepError` where SASLprep refuses it. */
export function deriveShortTermKey(password: string): Uint8Array {
  return utf8(saslprep(password));
}

export interface LongTermCredential {
  /** As in USERNAME: already prepared, and without quotes. */
  readonly username: string;
  readonly realm: string;
  readonly password: string;
  /** MD5 where the message has no PASSWORD-ALGORITHM. */
  readonly algorithm?: 'MD5' | 'SHA-256';
}

/**
 * RFC 8489 §9.2.2 and §18.5.1: the hash of `username:realm:password`, 16 bytes
 * of MD5 or 32 of SHA-256. Throws `SaslprepError` where SASLprep refuses realm or password.
 */
export function deriveLongTermKey(credential: LongTermCredential): Uint8Array {
  const { username, realm, password, algorithm = 'MD5' } = credential;
  const text = utf8(`${username}:${saslprep(realm)}:${saslprep(password)}`);
  return algorithm === 'MD5' ? md5(text) : sha256(text);
}

/** The message with MESSAGE-INTEGRITY behind its attributes (RFC 8489 §14.5). */
export function withIntegrity(message: Message, key: Uint8Array): Message {
  return withHmac(message, INTEGRITY, 20, (text) => hmac(sha1, key, text));
}

/**
 * The message with MESSAGE-INTEGRITY-SHA256 behind its attributes (RFC 8489
 * §14.6), cut to `length` bytes: 32, or a multiple of 4 from 16 up where a usage allows it.
 */
export function withIntegritySha256(message: Message, key: Uint8Array, length = 32): Message {
  return withHmac(message, INTEGRITY_SHA256, length, (text) => hmac(sha256, key, text));
}

/** The length in the header counts the attribute, and the hash ends before it. */
function withHmac(
  message: Message,
  type: number,
  length: number,
  digest: (text: Uint8Array) => Uint8Array,
): Message {
  const filled = (value: Uint8Array) =>
    appendAttribute(message, { type, kind: 'hmac', hmac: value.slice(0, length) });
  const dummy = encode(filled(new Uint8Array(length)));
  return filled(digest(dummy.subarray(0, dummy.length - length - 4)));
}

/** The message with FINGERPRINT behind its attributes, as its last (RFC 8489 §14.7). */
export function withFingerprint(message: Message): Message {
  const filled = (number: number) =>
    appendAttribute(message, { type: FINGERPRINT, kind: 'number', number });
  const dummy = encode(filled(0));
  return filled(computeFingerprint(dummy.subarray(0, dummy.length - 8)));
}

function appendAttribute(message: Message, attribute: Attribute): Message {
  return { ...message, attributes: [...message.attributes, attribute] };
}

function computeFingerprint(text: Uint8Array): number {
  return (crc32.buf(text) ^ FINGERPRINT_MASK) >>> 0;
}

/** Result of recomputing a MESSAGE-INTEGRITY or FINGERPRINT attribute. */
export interface Verification {
  /** Index of the attribute, from 0. */
  readonly attribute: number;
  /** The bytes that were hashed. */
  readonly covered: ByteRange;
  /** Value of the header's length field during hashing: the bytes up to the attribute's end. */
  readonly headerLength: number;
  /** Recomputed value, truncated to the length of `received`. */
  readonly computed: Uint8Array;
  readonly received: Uint8Array;
  readonly isValid: boolean;
}

/** Verifies the first MESSAGE-INTEGRITY; `null` if there is none. */
export function checkIntegrity(decoded: DecodedMessage, key: Uint8Array): Verification | null {
  return checkFirst(decoded, INTEGRITY, (text) => hmac(sha1, key, text));
}

/**
 * Verifies the first FINGERPRINT, which is valid only as the last attribute; `null` if there is
 * none.
 */
export function checkFingerprint(decoded: DecodedMessage): Verification | null {
  const check = checkFirst(decoded, FINGERPRINT, (text) => encodeUint(computeFingerprint(text), 4));
  const last = check?.attribute === decoded.attributes.length - 1;
  return check && { ...check, isValid: check.isValid && last };
}

function checkFirst(
  { bytes, message, attributes }: DecodedMessage,
  type: number,
  digest: (text: Uint8Array) => Uint8Array,
): Verification | null {
  const attribute = message.attributes.findIndex((each) => each.type === type);
  const place = attributes[attribute];
  if (!place) return null;
  const covered = { from: 0, to: place.from };
  const headerLength = place.to - HEADER_BYTES;
  const text = bytes.slice(0, place.from);
  text.set(encodeUint(headerLength, 2), 2);
  const received = bytes.slice(place.from + 4, place.to);
  const computed = digest(text).slice(0, received.length);
  return {
    attribute,
    covered,
    headerLength,
    computed,
    received,
    isValid: areBytesEqual(computed, received),
  };
}
