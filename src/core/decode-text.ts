import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { BadInput } from './command.ts';

/* The one place where a reader's file becomes text: UTF-8, or UTF-16 after a byte order mark. */

const decode = (bytes: Uint8Array, fatal: boolean): string =>
  new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal }).decode(bytes);

export const describeBadEncoding = (subject: string): string =>
  `${subject} is in an unsupported encoding, or damaged. Save it as UTF-8.`;

/** Throws `BadInput` for invalid bytes. `name` is the subject of its message. */
export function decodeText(bytes: Uint8Array, name = 'The file'): string {
  try {
    return decode(bytes, true);
  } catch (error) {
    throw error instanceof TypeError ? new BadInput(describeBadEncoding(name)) : error;
  }
}

/** Decodes what may be a log, which can contain binary keys. Invalid bytes become U+FFFD. */
export const decodeLog = (bytes: Uint8Array): string => decode(bytes, false);
