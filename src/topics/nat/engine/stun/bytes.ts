import { sum } from 'd3-array';

/** Bytes as lower-case hexadecimal digits, two to a byte. */
export function toHex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Formats bytes as `21 12 a4 42`. */
export function toSpacedHex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(' ');
}

/** Whether a text is whole bytes in hexadecimal digits. */
export function isHex(text: string): boolean {
  return text.length % 2 === 0 && /^[0-9a-f]*$/i.test(text);
}

/** The bytes that hexadecimal digits stand for. Throws `RangeError` for any other text. */
export function fromHex(hex: string): Uint8Array {
  if (!isHex(hex)) throw new RangeError(`${JSON.stringify(hex)} is not bytes in hexadecimal.`);
  return Uint8Array.from({ length: hex.length / 2 }, (_, i) =>
    Number.parseInt(hex.slice(2 * i, 2 * i + 2), 16),
  );
}

/** A number as `0x` and at least so many digits: `0x0020`. */
export function formatHexNumber(value: number | bigint, digits: number): string {
  return `0x${value.toString(16).padStart(digits, '0')}`;
}

export function concat(...parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(sum(parts, (part) => part.length));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

/** XORs byte by byte, up to the length of the shorter input. */
export function xor(a: Uint8Array, b: Uint8Array): Uint8Array {
  return Uint8Array.from({ length: Math.min(a.length, b.length) }, (_, i) => a[i]! ^ b[i]!);
}

export function areBytesEqual(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}

/** An unsigned number in network byte order. */
export function encodeUint(value: number | bigint, bytes: number): Uint8Array {
  const hex = value.toString(16).padStart(2 * bytes, '0');
  return fromHex(hex);
}

/** The number that up to six bytes are in network byte order. */
export function readUint(bytes: Uint8Array, from: number, to: number): number {
  let value = 0;
  for (let i = from; i < to; i++) value = value * 256 + bytes[i]!;
  return value;
}
