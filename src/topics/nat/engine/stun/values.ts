import { formatXor, readAddress, readXorAddress } from './address-values.ts';
import { encodeUint, formatHexNumber, readUint, toHex, xor } from './bytes.ts';
import { DecodeError, formatByteCount } from './decode-error.ts';
import { formatValue, quoteText } from './format.ts';
import type { AttributeValue } from './message.ts';
import {
  type AttributeFormat,
  findAttributeEntry,
  getAttributeName,
  REASON_PHRASES,
} from './registry.ts';
import {
  createReservedField,
  createSingleFieldValue,
  createWholeField,
  expectLength,
  keepReservedBits,
  type ParsedValue,
  type ValueSpan,
} from './value-fields.ts';

/** Longest text that a receiver must accept (RFC 8489 §14.3 and §14.8 to 14.14). */
export const MAX_TEXT_BYTES = 763;
/** XOR mask of FINGERPRINT: “STUN” in ASCII (RFC 8489 §14.7). */
export const FINGERPRINT_MASK = 0x5354554e;

/** Parses an attribute's value into fields. Throws `DecodeError` if it is malformed. */
export function readValue(span: ValueSpan): ParsedValue {
  const format = findAttributeEntry(span.type)?.format;
  if (format) return READERS[format](span);
  const bytes = span.bytes.slice(span.from, span.to);
  return {
    value: { kind: 'unknown', bytes },
    fields: createWholeField(span, 'Value', toHex(bytes)),
  };
}

const READERS: Readonly<Record<AttributeFormat, (span: ValueSpan) => ParsedValue>> = {
  address: readAddress,
  'xor-address': readXorAddress,
  text: readText,
  hmac: readHmac,
  number: readNumber,
  flag: (span) => {
    expectLength(span, 0);
    return { value: { kind: 'flag' }, fields: [] };
  },
  'tie-breaker': readTieBreaker,
  error: readError,
  types: readTypes,
  'change-request': readChangeRequest,
  channel: readChannel,
  transport: readTransport,
  family: readFamily,
  'even-port': readEvenPort,
  network: readNetwork,
  data: (span) => {
    const data = span.bytes.slice(span.from, span.to);
    return { value: { kind: 'data', data }, fields: createWholeField(span, 'Data', toHex(data)) };
  },
};

function readText(span: ValueSpan): ParsedValue {
  return createSingleFieldValue(span, getAttributeName(span.type), {
    kind: 'text',
    text: readUtf8(span, span.from),
  });
}

/** The text from there to the value's end. A byte order mark is a letter like any other. */
function readUtf8({ bytes, type, from, to }: ValueSpan, start: number): string {
  const where = `${getAttributeName(type)} at byte ${from - 4}`;
  if (to - start > MAX_TEXT_BYTES) {
    throw new DecodeError(
      from - 2,
      `${where} has a text of ${formatByteCount(to - start)}, and ${MAX_TEXT_BYTES} is the most.`,
    );
  }
  try {
    const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
    return decoder.decode(bytes.subarray(start, to));
  } catch {
    throw new DecodeError(start, `${where} is not a text in UTF-8.`);
  }
}

/** RFC 8489 §14.5 and §14.6. */
function readHmac(span: ValueSpan): ParsedValue {
  const { bytes, type, from, to } = span;
  const length = to - from;
  if (getAttributeName(type) === 'MESSAGE-INTEGRITY') expectLength(span, 20);
  else if (length < 16 || length > 32 || length % 4 !== 0) {
    throw new DecodeError(
      from - 2,
      `${getAttributeName(type)} at byte ${from - 4} says it is ${formatByteCount(length)} long; it takes 16, 20, 24, 28 or 32.`,
    );
  }
  return createSingleFieldValue(span, 'HMAC', { kind: 'hmac', hmac: bytes.slice(from, to) });
}

function readNumber(span: ValueSpan): ParsedValue {
  const { bytes, from, to } = span;
  expectLength(span, 4);
  const number = readUint(bytes, from, to);
  const reading = createSingleFieldValue(span, getAttributeName(span.type), {
    kind: 'number',
    number,
  });
  if (getAttributeName(span.type) !== 'FINGERPRINT') return reading;
  const raw = bytes.slice(from, to);
  const mask = encodeUint(FINGERPRINT_MASK, 4);
  const unmasked = { raw, mask, result: xor(raw, mask), maskAt: null };
  const [field] = reading.fields;
  const meaning = `${formatXor(unmasked)}, the CRC-32. The mask is “STUN” in ASCII.`;
  return { ...reading, fields: [{ ...field!, meaning, xor: unmasked }] };
}

function readTieBreaker(span: ValueSpan): ParsedValue {
  const { bytes, from, to } = span;
  expectLength(span, 8);
  const tieBreaker = BigInt(`0x${toHex(bytes.subarray(from, to))}`);
  return createSingleFieldValue(span, 'Tiebreaker', { kind: 'tie-breaker', tieBreaker });
}

/** RFC 8489 §14.8: 21 bits, the hundreds in 3, the rest in 8, and a phrase. */
function readError(span: ValueSpan): ParsedValue {
  const { bytes, type, from, to } = span;
  const where = `${getAttributeName(type)} at byte ${from - 4}`;
  if (to - from < 4) {
    throw new DecodeError(
      from - 2,
      `${where} is ${formatByteCount(to - from)} long; its code alone takes 4.`,
    );
  }
  const hundreds = bytes[from + 2]! & 7;
  const rest = bytes[from + 3]!;
  if (hundreds < 3 || hundreds > 6) {
    throw new DecodeError(
      from + 2,
      `${where} has the class ${hundreds}; errors have 3, 4, 5 or 6.`,
    );
  }
  if (rest > 99) {
    throw new DecodeError(from + 3, `${where} has the number ${rest}; it goes from 0 to 99.`);
  }
  const code = 100 * hundreds + rest;
  const reason = readUtf8(span, from + 4);
  const reserved = readUint(bytes, from, from + 3) >> 3;
  const value: AttributeValue = { kind: 'error', code, reason, ...keepReservedBits(reserved) };
  return {
    value,
    fields: [
      createReservedField(from, from + 2),
      {
        from: from + 2,
        to: from + 3,
        name: 'Class',
        meaning: `${hundreds}, the code’s hundreds, in the lowest three bits; the others are reserved.`,
      },
      {
        from: from + 3,
        to: from + 4,
        name: 'Number',
        meaning: `${rest}, so the code is ${code}${REASON_PHRASES[code] ? `, ${REASON_PHRASES[code]}` : ''}.`,
      },
      ...createWholeField({ ...span, from: from + 4 }, 'Reason phrase', quoteText(reason)),
    ],
  };
}

/** RFC 8489 §14.13. */
function readTypes(span: ValueSpan): ParsedValue {
  const { bytes, type, from, to } = span;
  if ((to - from) % 2 !== 0) {
    throw new DecodeError(
      from - 2,
      `${getAttributeName(type)} at byte ${from - 4} says it is ${formatByteCount(to - from)} long, and a type takes 2.`,
    );
  }
  const starts = Array.from({ length: (to - from) / 2 }, (_, i) => from + 2 * i);
  const types = starts.map((start) => readUint(bytes, start, start + 2));
  return {
    value: { kind: 'types', types },
    fields: starts.map((start, i) => ({
      from: start,
      to: start + 2,
      name: 'Unknown type',
      meaning: `${formatHexNumber(types[i]!, 4)}, ${getAttributeName(types[i]!)}`,
    })),
  };
}

/** RFC 5780 §7.2. */
function readChangeRequest(span: ValueSpan): ParsedValue {
  expectLength(span, 4);
  const bits = readUint(span.bytes, span.from, span.to);
  return createSingleFieldValue(span, 'Flags', {
    kind: 'change-request',
    ip: (bits & 4) !== 0,
    port: (bits & 2) !== 0,
    ...keepReservedBits((bits & ~6) >>> 0),
  });
}

/** RFC 8656 §18.1. */
function readChannel(span: ValueSpan): ParsedValue {
  const { bytes, type, from, to } = span;
  expectLength(span, 4);
  const channel = readUint(bytes, from, from + 2);
  const value: AttributeValue = {
    kind: 'channel',
    channel,
    ...keepReservedBits(readUint(bytes, from + 2, to)),
  };
  return {
    value,
    fields: [
      { from, to: from + 2, name: 'Channel number', meaning: formatValue(type, value) },
      createReservedField(from + 2, to, 'RFFU'),
    ],
  };
}

/** RFC 8656 §18.8. */
function readTransport(span: ValueSpan): ParsedValue {
  const { bytes, type, from, to } = span;
  expectLength(span, 4);
  const value: AttributeValue = {
    kind: 'transport',
    protocol: bytes[from]!,
    ...keepReservedBits(readUint(bytes, from + 1, to)),
  };
  return {
    value,
    fields: [
      { from, to: from + 1, name: 'Protocol', meaning: formatValue(type, value) },
      createReservedField(from + 1, to, 'RFFU'),
    ],
  };
}

/** RFC 8656 §18.6. */
function readFamily(span: ValueSpan): ParsedValue {
  const { bytes, type, from, to } = span;
  expectLength(span, 4);
  const reserved = readUint(bytes, from + 1, to);
  const value: AttributeValue = {
    kind: 'family',
    family: bytes[from]!,
    ...keepReservedBits(reserved),
  };
  return {
    value,
    fields: [
      { from, to: from + 1, name: 'Family', meaning: formatValue(type, value) },
      createReservedField(from + 1, to),
    ],
  };
}

/** RFC 8656 §18.7: one bit, and seven that are reserved. */
function readEvenPort(span: ValueSpan): ParsedValue {
  expectLength(span, 1);
  const bits = span.bytes[span.from]!;
  return createSingleFieldValue(span, 'Next port', {
    kind: 'even-port',
    next: (bits & 0x80) !== 0,
    ...keepReservedBits(bits & 0x7f),
  });
}

/** WebRTC’s `p2p_transport_channel.cc`: the network’s ID in the higher half, its cost in the lower. */
function readNetwork(span: ValueSpan): ParsedValue {
  const { bytes, from, to } = span;
  expectLength(span, 4);
  const [id, cost] = [readUint(bytes, from, from + 2), readUint(bytes, from + 2, to)];
  return {
    value: { kind: 'network', id, cost },
    fields: [
      { from, to: from + 2, name: 'Network', meaning: `${id}, by which the sender knows it.` },
      { from: from + 2, to, name: 'Cost', meaning: `${cost}: the lower, the better.` },
    ],
  };
}
