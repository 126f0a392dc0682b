import { parseAddress } from './address.ts';
import { concat, encodeUint, xor } from './bytes.ts';
import { formatByteCount } from './decode-error.ts';
import type { Attribute, Message, TransportAddress } from './message.ts';
import {
  CLASSIC_ID_BYTES,
  encodeMessageType,
  findAttributeEntry,
  getAttributeName,
  MAGIC_COOKIE,
  TRANSACTION_ID_BYTES,
} from './registry.ts';
import { MAX_TEXT_BYTES } from './values.ts';

/** The length in the header has 16 bits, and its last two are zero (RFC 8489 §5). */
const MAX_BODY_BYTES = 0xfffc;

/**
 * Error for a value that does not fit its field. The message names the value and the valid range.
 */
export class EncodeError extends Error {
  override readonly name = 'EncodeError';
  /** The attribute at fault, from 0. */
  readonly attribute: number | null;

  constructor(reason: string, attribute: number | null) {
    super(reason);
    this.attribute = attribute;
  }
}

/**
 * Encodes a message (RFC 8489 §5 and §14). Integrity and fingerprint values are written as given;
 * `withIntegrity` and `withFingerprint` compute them. Throws `EncodeError` if a value does not fit
 * its field.
 */
export function encode(message: Message): Uint8Array {
  const { transactionId } = message;
  assertInRange(
    message.method,
    0xfff,
    'A method has 12 bits, so it ought to be a whole number from 0 to 4095',
  );
  if (![TRANSACTION_ID_BYTES, CLASSIC_ID_BYTES].includes(transactionId.length)) {
    const what = `A transaction ID takes ${formatByteCount(TRANSACTION_ID_BYTES)}, or ${CLASSIC_ID_BYTES} in RFC 3489`;
    throw new EncodeError(`${what}, and this one has ${transactionId.length}.`, null);
  }
  const attributes = message.attributes.map((attribute, index) => {
    try {
      return encodeAttribute(attribute, transactionId);
    } catch (error) {
      if (!(error instanceof EncodeError)) throw error;
      throw new EncodeError(error.message, index);
    }
  });
  const body = concat(...attributes);
  if (body.length > MAX_BODY_BYTES) {
    const what = `The attributes take ${formatByteCount(body.length)}`;
    throw new EncodeError(`${what}, and a message has room for ${MAX_BODY_BYTES}.`, null);
  }
  return concat(
    encodeUint(encodeMessageType(message.class, message.method), 2),
    encodeUint(body.length, 2),
    encodeCookieAndId(transactionId),
    body,
  );
}

/** The header from byte 4 on, which is also what XOR addresses are covered with. */
const encodeCookieAndId = (transactionId: Uint8Array): Uint8Array =>
  transactionId.length === CLASSIC_ID_BYTES
    ? transactionId
    : concat(encodeUint(MAGIC_COOKIE, 4), transactionId);

function assertInRange(value: number, max: number, expectation: string): void {
  if (Number.isInteger(value) && value >= 0 && value <= max) return;
  throw new EncodeError(`${expectation}, not ${value}.`, null);
}

function encodeAttribute(attribute: Attribute, transactionId: Uint8Array): Uint8Array {
  const { type, kind } = attribute;
  assertInRange(type, 0xffff, 'A type ought to be a whole number from 0 to 65535');
  const format = findAttributeEntry(type)?.format ?? 'unknown';
  if (format !== kind) {
    throw new EncodeError(`${getAttributeName(type)} is of the kind ${format}, not ${kind}.`, null);
  }
  const value = encodeValue(attribute, transactionId);
  if (value.length > 0xffff) {
    const what = `${getAttributeName(type)} takes ${formatByteCount(value.length)}`;
    throw new EncodeError(`${what}, and 65535 is the most.`, null);
  }
  const missing = (4 - (value.length % 4)) % 4;
  const padding = attribute.padding ?? new Uint8Array(missing);
  if (padding.length !== missing) {
    const what = `${getAttributeName(type)} takes ${formatByteCount(missing)} of padding`;
    throw new EncodeError(`${what}, and has ${padding.length}.`, null);
  }
  return concat(encodeUint(type, 2), encodeUint(value.length, 2), value, padding);
}

function encodeValue(attribute: Attribute, transactionId: Uint8Array): Uint8Array {
  const number = (value: number, bits: number, what = '') => {
    const max = 2 ** bits - 1;
    const name = `${getAttributeName(attribute.type)}${what}`;
    assertInRange(value, max, `${name} ought to be a whole number from 0 to ${max}`);
    return value;
  };
  const reserved = (value: number | undefined, bits: number) =>
    number(value ?? 0, bits, '’s reserved bits');
  switch (attribute.kind) {
    case 'address':
      return encodeAddress(attribute.address, reserved(attribute.reserved, 8));
    case 'xor-address':
      return maskAddress(
        encodeAddress(attribute.address, reserved(attribute.reserved, 8)),
        transactionId,
      );
    case 'text':
      return encodeText(attribute.text, attribute.type);
    case 'hmac':
      return encodeHmac(attribute.hmac, attribute.type);
    case 'number':
      return encodeUint(number(attribute.number, 32), 4);
    case 'flag':
      return new Uint8Array();
    case 'tie-breaker':
      return encodeTieBreaker(attribute.tieBreaker);
    case 'error':
      return concat(
        encodeErrorCode(attribute.code, reserved(attribute.reserved, 21)),
        encodeText(attribute.reason, attribute.type),
      );
    case 'types':
      return concat(...attribute.types.map((type) => encodeUint(number(type, 16, '’s types'), 2)));
    case 'change-request': {
      const flags = (attribute.ip ? 4 : 0) + (attribute.port ? 2 : 0);
      return encodeUint((flags | reserved(attribute.reserved, 32)) >>> 0, 4);
    }
    case 'channel':
      return concat(
        encodeUint(number(attribute.channel, 16), 2),
        encodeUint(reserved(attribute.reserved, 16), 2),
      );
    case 'transport':
      return concat(
        encodeUint(number(attribute.protocol, 8), 1),
        encodeUint(reserved(attribute.reserved, 24), 3),
      );
    case 'family':
      return concat(
        encodeUint(number(attribute.family, 8), 1),
        encodeUint(reserved(attribute.reserved, 24), 3),
      );
    case 'even-port':
      return encodeUint((attribute.next ? 0x80 : 0) | reserved(attribute.reserved, 7), 1);
    case 'network':
      return concat(
        encodeUint(number(attribute.id, 16), 2),
        encodeUint(number(attribute.cost, 16), 2),
      );
    case 'data':
      return attribute.data;
    case 'unknown':
      return attribute.bytes;
  }
}

function encodeAddress({ address, port }: TransportAddress, reserved: number): Uint8Array {
  const bytes = parseAddress(address);
  if (!bytes) {
    throw new EncodeError(
      `${JSON.stringify(address)} is neither an IPv4 nor an IPv6 address.`,
      null,
    );
  }
  assertInRange(port, 0xffff, 'A port ought to be a whole number from 0 to 65535');
  return concat(Uint8Array.of(reserved, bytes.length === 4 ? 1 : 2), encodeUint(port, 2), bytes);
}

/** RFC 8489 §14.2: port and address, each XORed with the header from the cookie on. */
function maskAddress(plain: Uint8Array, transactionId: Uint8Array): Uint8Array {
  const mask = encodeCookieAndId(transactionId);
  return concat(plain.slice(0, 2), xor(plain.slice(2, 4), mask), xor(plain.slice(4), mask));
}

function encodeText(text: string, type: number): Uint8Array {
  const bytes = new TextEncoder().encode(text);
  if (!text.isWellFormed()) {
    throw new EncodeError(
      `${getAttributeName(type)} has half a surrogate pair, which UTF-8 has not.`,
      null,
    );
  }
  if (bytes.length > MAX_TEXT_BYTES) {
    const what = `${getAttributeName(type)} has a text of ${formatByteCount(bytes.length)}`;
    throw new EncodeError(`${what}, and ${MAX_TEXT_BYTES} is the most.`, null);
  }
  return bytes;
}

function encodeHmac(hmac: Uint8Array, type: number): Uint8Array {
  const lengths = getAttributeName(type) === 'MESSAGE-INTEGRITY' ? [20] : [16, 20, 24, 28, 32];
  if (lengths.includes(hmac.length)) return hmac;
  const expectation = lengths.join(', ').replace(/, (\d+)$/, ' or $1');
  throw new EncodeError(
    `${getAttributeName(type)} takes ${expectation} bytes, not ${hmac.length}.`,
    null,
  );
}

function encodeTieBreaker(value: bigint): Uint8Array {
  if (value < 0n || value >= 1n << 64n) {
    throw new EncodeError(`A tiebreaker has 64 bits, and ${value} does not fit.`, null);
  }
  return encodeUint(value, 8);
}

function encodeErrorCode(code: number, reserved: number): Uint8Array {
  if (!Number.isInteger(code) || code < 300 || code > 699) {
    const expectation = 'An error code ought to be a whole number from 300 to 699';
    throw new EncodeError(`${expectation}, not ${code}.`, null);
  }
  return encodeUint(reserved * 0x800 + Math.floor(code / 100) * 0x100 + (code % 100), 4);
}
