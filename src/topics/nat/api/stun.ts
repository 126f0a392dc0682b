import { BadInput } from '#core/command.ts';
import { assertKnownOptions, toBytes } from '#core/options.ts';
import { fromHex, isHex, toHex } from '../engine/stun/bytes.ts';
import { type DecodedMessage, decode } from '../engine/stun/decode.ts';
import { describeMessage as linesOf } from '../engine/stun/describe.ts';
import { checkFingerprint, checkIntegrity, deriveShortTermKey } from '../engine/stun/integrity.ts';
import { encodeJson } from '../engine/stun/json.ts';
import { type MessageJson, toJson } from '../engine/stun/to-json.ts';

export interface DecodeStunOptions {
  /** Short-term password with which MESSAGE-INTEGRITY is verified. */
  readonly password?: string;
}

/** Range of bytes in a message, with its meaning. */
export interface StunField {
  readonly from: number;
  readonly to: number;
  readonly name: string;
  readonly meaning: string;
}

/** A decoded message, or the reason why the bytes are none and the fields before that place. */
export type DecodeStunReport =
  | { readonly error: string; readonly offset: number; readonly fields: readonly StunField[] }
  | {
      readonly message: MessageJson;
      /** Whether MESSAGE-INTEGRITY is valid; `null` without that attribute or a password. */
      readonly integrity: boolean | null;
      /** Whether FINGERPRINT is valid; `null` without that attribute. */
      readonly fingerprint: boolean | null;
      readonly fields: readonly StunField[];
      readonly lines: ReturnType<typeof linesOf>;
    };

/** Decodes a STUN message from bytes or hexadecimal digits, and verifies its checksums. */
export function decodeStun(
  message: string | Uint8Array,
  options: DecodeStunOptions = {},
): DecodeStunReport {
  assertKnownOptions(options, ['password']);
  const reading = decode(
    typeof message === 'string' ? parseHex(message) : toBytes(message, 'The message'),
  );
  const fields = reading.fields.map(({ from, to, name, meaning }) => ({ from, to, name, meaning }));
  if (!reading.ok) return { error: reading.reason, offset: reading.offset, fields };
  return {
    message: toJson(reading.message),
    ...verifyMessage(reading, options.password),
    fields,
    lines: linesOf(reading.message),
  };
}

function parseHex(text: string): Uint8Array {
  const digits = text.replaceAll(/[\s:]/g, '');
  if (isHex(digits)) return fromHex(digits);
  throw new BadInput('stun decode takes bytes in hexadecimal, two digits each.');
}

function verifyMessage(reading: DecodedMessage, password: string | undefined) {
  const integrity =
    typeof password === 'string' ? checkIntegrity(reading, deriveShortTermKey(password)) : null;
  return {
    integrity: integrity?.isValid ?? null,
    fingerprint: checkFingerprint(reading)?.isValid ?? null,
  };
}

/** Encodes a message that has the form of `message` in the result of `decodeStun`. */
export function encodeStun(message: MessageJson): { readonly hex: string } {
  try {
    return { hex: toHex(encodeJson(message)) };
  } catch (error) {
    throw new BadInput(`The message cannot be encoded: ${(error as Error).message}`);
  }
}
