import { formatAddress } from './address.ts';
import { readUint, toSpacedHex, xor } from './bytes.ts';
import { DecodeError, formatByteCount } from './decode-error.ts';
import type { XorMasking } from './message.ts';
import { getAttributeName } from './registry.ts';
import {
  createReservedField,
  expectLength,
  keepReservedBits,
  type ParsedValue,
  type ValueField,
  type ValueSpan,
} from './value-fields.ts';

/** RFC 8489 §14.1: zero, family, port, address. Returns the pieces before the port. */
function readAddressHeader(span: ValueSpan): { bits: number; pieces: readonly ValueField[] } {
  const { bytes, type, from, to } = span;
  const name = getAttributeName(type);
  if (to - from < 4) {
    throw new DecodeError(
      from - 2,
      `${name} at byte ${from - 4} is ${formatByteCount(to - from)} long; an IPv4 address takes 8, and an IPv6 address 20.`,
    );
  }
  const family = bytes[from + 1]!;
  if (family !== 1 && family !== 2) {
    throw new DecodeError(
      from + 1,
      `${name} at byte ${from - 4} has the address family ${family}; 1 is IPv4, and 2 is IPv6.`,
    );
  }
  expectLength(span, family === 1 ? 8 : 20);
  const meaning = `${family}: the address is IPv${family === 1 ? 4 : 6}.`;
  return {
    bits: bytes[from]!,
    pieces: [
      createReservedField(from, from + 1),
      { from: from + 1, to: from + 2, name: 'Family', meaning },
    ],
  };
}

export function readAddress(span: ValueSpan): ParsedValue {
  const { bytes, from, to } = span;
  const { bits, pieces } = readAddressHeader(span);
  const port = readUint(bytes, from + 2, from + 4);
  const address = formatAddress(bytes.subarray(from + 4, to));
  return {
    value: { kind: 'address', address: { address, port }, ...keepReservedBits(bits) },
    fields: [
      ...pieces,
      { from: from + 2, to: from + 4, name: 'Port', meaning: `${port}` },
      { from: from + 4, to, name: 'Address', meaning: address },
    ],
  };
}

/**
 * RFC 8489 §14.2. The mask is the cookie, its first two bytes for the port, and
 * for IPv6 the transaction id after it: in each case the header from byte 4.
 */
export function readXorAddress(span: ValueSpan): ParsedValue {
  const { bytes, from, to } = span;
  const { bits, pieces } = readAddressHeader(span);
  const unmask = (start: number, end: number): XorMasking => {
    const maskAt = { from: 4, to: 4 + end - start };
    const raw = bytes.slice(start, end);
    const mask = bytes.slice(maskAt.from, maskAt.to);
    return { raw, mask, result: xor(raw, mask), maskAt };
  };
  const xPort = unmask(from + 2, from + 4);
  const xAddress = unmask(from + 4, to);
  const port = readUint(xPort.result, 0, 2);
  const address = formatAddress(xAddress.result);
  const source = xAddress.raw.length === 4 ? 'the cookie' : 'the cookie and the transaction ID';
  return {
    value: { kind: 'xor-address', address: { address, port }, ...keepReservedBits(bits) },
    fields: [
      ...pieces,
      {
        from: from + 2,
        to: from + 4,
        name: 'X-Port',
        meaning: `${formatXor(xPort)}, port ${port}. The mask is the cookie’s first half.`,
        xor: xPort,
      },
      {
        from: from + 4,
        to,
        name: 'X-Address',
        meaning: `${formatXor(xAddress)}, ${address}. The mask is ${source}.`,
        xor: xAddress,
      },
    ],
  };
}

export function formatXor({ raw, mask, result }: XorMasking): string {
  return `${toSpacedHex(raw)} XOR ${toSpacedHex(mask)} is ${toSpacedHex(result)}`;
}
