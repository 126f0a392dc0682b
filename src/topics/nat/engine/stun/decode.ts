import { formatHexNumber, readUint, toHex, toSpacedHex } from './bytes.ts';
import { DecodeError, formatByteCount } from './decode-error.ts';
import type { Attribute, ByteRange, Field, Message } from './message.ts';
import {
  decodeMessageType,
  findAttributeEntry,
  formatMessageName,
  HEADER_BYTES,
  isComprehensionRequired,
  MAGIC_COOKIE,
} from './registry.ts';
import { readValue } from './values.ts';

export interface DecodedMessage {
  readonly ok: true;
  /** Copy of the input. */
  readonly bytes: Uint8Array;
  readonly message: Message;
  /** Annotated byte ranges, in order; each byte is in exactly one. */
  readonly fields: readonly Field[];
  /** The bytes of each of the message's attributes, with header and padding. */
  readonly attributes: readonly ByteRange[];
}

export interface DecodeFailure {
  readonly ok: false;
  /** The byte at fault, from 0; the message's length where it ends too early. */
  readonly offset: number;
  /** Error message, as a sentence. */
  readonly reason: string;
  /** Fields decoded before the error. */
  readonly fields: readonly Field[];
}

/**
 * Decodes exactly one STUN message (RFC 8489 §5 and §14); missing or trailing bytes are an error.
 * Never throws, and runs in linear time. `integrity.ts` verifies integrity and fingerprint.
 */
export function decode(bytes: Uint8Array): DecodedMessage | DecodeFailure {
  const fields: Field[] = [];
  try {
    const header = readHeader(bytes, fields);
    const copy = new Uint8Array(bytes);
    const read = readAttributes(copy, fields);
    const attributes = read.map(({ attribute }) => attribute);
    return {
      ok: true,
      bytes: copy,
      message: { ...header, attributes },
      fields,
      attributes: read.map(({ range }) => range),
    };
  } catch (fault) {
    if (!(fault instanceof DecodeError)) throw fault;
    return { ok: false, offset: fault.offset, reason: fault.message, fields };
  }
}

function readHeader(bytes: Uint8Array, fields: Field[]): Omit<Message, 'attributes'> {
  const add = (from: number, to: number, name: string, meaning: string) =>
    fields.push({ from, to, name, meaning, attribute: null });
  if (bytes.length > 0 && bytes[0]! > 0x3f) {
    const channel = bytes[0]! < 0x80 ? ' 01 begins a TURN channel message.' : '';
    throw new DecodeError(
      0,
      `A STUN message begins with two bits of zero, and these are ${(bytes[0]! >> 6).toString(2).padStart(2, '0')}.${channel}`,
    );
  }
  if (bytes.length < HEADER_BYTES) {
    throw new DecodeError(
      bytes.length,
      `The message ends after ${formatByteCount(bytes.length)}, and its header takes ${HEADER_BYTES}.`,
    );
  }
  const { class: kind, method } = decodeMessageType(readUint(bytes, 0, 2));
  const bits = readUint(bytes, 0, 2) & 0x0110;
  add(
    0,
    2,
    'Message type',
    `${formatMessageName(kind, method)}. Bits 8 and 4 are ${(bits >> 8) & 1}${(bits >> 4) & 1}, the class; the others are the method, ${formatHexNumber(method, 3)}.`,
  );
  readLength(bytes, fields);
  const classic = isClassic(bytes);
  if (!classic) {
    add(4, 8, 'Magic cookie', 'The same in every message, and the mask of XOR addresses.');
  }
  const from = classic ? 4 : 8;
  const transactionId = new Uint8Array(bytes.subarray(from, HEADER_BYTES));
  const old = classic ? ' There is no magic cookie before it: the message is one of RFC 3489.' : '';
  add(
    from,
    HEADER_BYTES,
    'Transaction ID',
    `${toHex(transactionId)}: chosen at random for a request, and sent back in its response.${old}`,
  );
  return { class: kind, method, transactionId };
}

/** Bits in which four bytes may differ from the cookie and still be meant for it. */
const MAX_COOKIE_BIT_ERRORS = 4;

/**
 * RFC 8489 §11: where the cookie is missing, those four bytes belong to the transaction ID of
 * RFC 3489, which is random. Throws `DecodeError` where they are nearly the cookie: of a hundred
 * thousand random ones not one comes so close.
 */
function isClassic(bytes: Uint8Array): boolean {
  let differs = (readUint(bytes, 4, 8) ^ MAGIC_COOKIE) >>> 0;
  if (differs === 0) return false;
  let bits = 0;
  for (; differs > 0; differs >>>= 1) bits += differs & 1;
  if (bits > MAX_COOKIE_BIT_ERRORS) return true;
  throw new DecodeError(
    4,
    `Bytes 4 to 7 are ${toSpacedHex(bytes.subarray(4, 8))}, and a STUN message has the magic cookie 21 12 a4 42 there.`,
  );
}

function readLength(bytes: Uint8Array, fields: Field[]): void {
  const length = readUint(bytes, 2, 4);
  const left = bytes.length - HEADER_BYTES;
  if (length % 4 !== 0) {
    throw new DecodeError(
      2,
      `The header says that ${formatByteCount(length)} follow it, and that is always a multiple of 4.`,
    );
  }
  if (length > left) {
    throw new DecodeError(
      2,
      `The header says that ${formatByteCount(length)} follow it, but there ${left === 1 ? 'is' : 'are'} ${left}.`,
    );
  }
  if (length < left) {
    throw new DecodeError(
      HEADER_BYTES + length,
      `The header says that ${formatByteCount(length)} follow it, but there are ${left}.`,
    );
  }
  fields.push({
    from: 2,
    to: 4,
    name: 'Message length',
    meaning: `${formatByteCount(length)} follow the header.`,
    attribute: null,
  });
}

interface ParsedAttribute {
  readonly attribute: Attribute;
  readonly range: ByteRange;
}

function readAttributes(bytes: Uint8Array, fields: Field[]): readonly ParsedAttribute[] {
  const read: ParsedAttribute[] = [];
  // Lengths are multiples of four and each attribute takes four or more, so this ends.
  for (let from = HEADER_BYTES; from < bytes.length; from = read.at(-1)!.range.to) {
    read.push(readAttribute(bytes, from, read.length, fields));
  }
  return read;
}

function readAttribute(
  bytes: Uint8Array,
  at: number,
  index: number,
  fields: Field[],
): ParsedAttribute {
  const add = (from: number, to: number, name: string, meaning: string) =>
    fields.push({ from, to, name, meaning, attribute: index });
  const type = readUint(bytes, at, at + 2);
  const length = readUint(bytes, at + 2, at + 4);
  const from = at + 4;
  const left = bytes.length - from;
  if (length > left) {
    throw new DecodeError(
      at + 2,
      `The attribute at byte ${at} says it is ${formatByteCount(length)} long, but ${left} are left.`,
    );
  }
  const to = from + length;
  const end = to + getPaddedLength(length) - length;
  add(at, at + 2, 'Attribute type', describeAttributeType(type));
  const filled = end === to ? '' : `; ${end - to} more fill it to a multiple of 4`;
  add(at + 2, from, 'Attribute length', `The value is ${formatByteCount(length)} long${filled}.`);
  const { value, fields: pieces } = readValue({ bytes, type, from, to });
  for (const piece of pieces) fields.push({ ...piece, attribute: index });
  if (to < end) add(to, end, 'Padding', 'Fills the attribute to a multiple of 4, and is ignored.');
  const padding = bytes.slice(to, end);
  const kept = padding.some((byte) => byte !== 0) ? { padding } : {};
  return { attribute: { type, ...value, ...kept }, range: { from: at, to: end } };
}

function getPaddedLength(length: number): number {
  return Math.ceil(length / 4) * 4;
}

function describeAttributeType(type: number): string {
  const known = findAttributeEntry(type);
  const comprehension = isComprehensionRequired(type)
    ? 'A receiver that does not know it must not process the message.'
    : 'A receiver that does not know it may ignore it.';
  const name = known ? `${known.name}: ${known.purpose}.` : `No attribute that is known here.`;
  return `${formatHexNumber(type, 4)}, ${name} ${comprehension}`;
}
