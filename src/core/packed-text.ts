import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';

/** Deflate needs at least two bits for a repetition, which has at most 258 bytes. */
const MAX_EXPANSION = 258 * 4;

/** Encodes a text for a URL: deflated, in base64url. */
export function packText(text: string): string {
  const bytes = deflateSync(strToU8(text), { level: 9 });
  const binary = Array.from(bytes, (b) => String.fromCharCode(b)).join('');
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** Reverses `packText`. Throws if the input is damaged; decodes `maxBytes` at most. */
export function unpackText(packed: string, maxBytes: number): string {
  const binary = atob(packed.replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = Uint8Array.from(binary, (c) => c.charCodeAt(0));
  const out = new Uint8Array(Math.min(maxBytes, MAX_EXPANSION * bytes.length));
  return strFromU8(inflateSync(bytes, { out }));
}
