import * as v from 'valibot';
import { parseAddress } from './address.ts';
import { fromHex, isHex } from './bytes.ts';
import { EncodeError, encode } from './encode.ts';
import {
  deriveLongTermKey,
  deriveShortTermKey,
  withFingerprint,
  withIntegrity,
  withIntegritySha256,
} from './integrity.ts';
import type { Attribute, AttributeValue, Message } from './message.ts';
import {
  ATTRIBUTES,
  type AttributeFormat,
  CLASSES,
  CLASSIC_ID_BYTES,
  findAttributeEntry,
  getAttributeName,
  METHODS,
  REASON_PHRASES,
  TRANSACTION_ID_BYTES,
} from './registry.ts';
import { SaslprepError } from './saslprep.ts';

/** Error in a JSON message. Its text begins with the path: `attributes.2.value.port`. */
export class MessageJsonError extends Error {
  override readonly name = 'MessageJsonError';
}

/** Bounds the work, since each HMAC or fingerprint covers all preceding attributes. */
const MAX_ATTRIBUTES = 1000;
/** Maximum length of an invalid value in an error message. */
const MAX_QUOTED_CHARS = 60;
/** Text limits for senders (RFC 8489 §14.3, and §14.8 to 14.14). */
const MAX_USERNAME_BYTES = 508;
const MAX_TEXT_CHARS = 127;

const uintSchema = (max: number) => {
  const expectation = `a whole number from 0 to ${max}`;
  return v.pipe(
    v.number(expectation),
    v.integer(expectation),
    v.minValue(0, expectation),
    v.maxValue(max, expectation),
  );
};
const hex = (expectation: string, fits: (bytes: number) => boolean = () => true) =>
  v.pipe(
    v.string(expectation),
    v.check((text) => isHex(text) && fits(text.length / 2), expectation),
    v.transform(fromHex),
  );
const anyBytes = hex('bytes as hexadecimal digits');

const TYPE = 'the name of an attribute, a number from 0 to 65535, or "0x" and four digits';
const Type = v.pipe(
  v.union([uintSchema(0xffff), v.string(TYPE)], TYPE),
  v.check((input) => parseType(input) !== null, TYPE),
  v.transform((input) => parseType(input)!),
);

function parseType(input: number | string): number | null {
  if (typeof input === 'number') return input;
  if (/^0x[0-9a-f]{4}$/i.test(input)) return Number(input);
  return ATTRIBUTES.find(({ name }) => name === input)?.type ?? null;
}

const METHOD = `${Object.keys(METHODS).join(', ')}, or a whole number from 0 to 4095`;
const Method = v.union(
  [
    v.pipe(
      v.picklist(Object.keys(METHODS) as (keyof typeof METHODS)[]),
      v.transform((name): number => METHODS[name]),
    ),
    uintSchema(0xfff),
  ],
  METHOD,
);

const Head = v.strictObject({
  class: v.picklist(CLASSES, CLASSES.join(', ')),
  method: Method,
  transactionId: hex(
    '24 hexadecimal digits, or 32 for a message of RFC 3489',
    (bytes) => bytes === TRANSACTION_ID_BYTES || bytes === CLASSIC_ID_BYTES,
  ),
  attributes: v.pipe(
    v.array(v.unknown(), 'an array'),
    v.maxLength(MAX_ATTRIBUTES, `${MAX_ATTRIBUTES} attributes at most`),
  ),
});

const ADDRESS = 'an IPv4 or IPv6 address';
const Address = v.strictObject(
  {
    address: v.pipe(
      v.string(ADDRESS),
      v.check((text) => parseAddress(text) !== null, ADDRESS),
    ),
    port: uintSchema(0xffff),
  },
  '{"address", "port"}',
);

const TEXT = `a text of ${MAX_TEXT_CHARS} characters at most`;
const Text = v.pipe(
  v.string(TEXT),
  v.check((text) => [...text].length <= MAX_TEXT_CHARS, TEXT),
);
const USERNAME = `a text of ${MAX_USERNAME_BYTES} bytes at most`;
const Username = v.pipe(
  v.string(USERNAME),
  v.check((text) => new TextEncoder().encode(text).length <= MAX_USERNAME_BYTES, USERNAME),
);

const CODE = 'a whole number from 300 to 699';
const ErrorValue = v.strictObject(
  {
    code: v.pipe(v.number(CODE), v.integer(CODE), v.minValue(300, CODE), v.maxValue(699, CODE)),
    reason: v.optional(Text),
  },
  '{"code", "reason"}',
);

const TIE_BREAKER = '"0x" and up to 16 hexadecimal digits';
const TieBreaker = v.pipe(
  v.string(TIE_BREAKER),
  v.regex(/^0x[0-9a-f]{1,16}$/i, TIE_BREAKER),
  v.transform((text): bigint => BigInt(text)),
);

const PROTOCOL = '"UDP", or a whole number from 0 to 255';
const Protocol = v.union(
  [
    v.pipe(
      v.literal('UDP'),
      v.transform(() => 17),
    ),
    uintSchema(0xff),
  ],
  PROTOCOL,
);

const Flags = v.strictObject(
  { ip: v.boolean('true or false'), port: v.boolean('true or false') },
  '{"ip", "port"}',
);

const FAMILY = '"IPv4", "IPv6", or a whole number from 0 to 255';
const Family = v.union(
  [
    v.pipe(
      v.picklist(['IPv4', 'IPv6']),
      v.transform((name) => (name === 'IPv4' ? 1 : 2)),
    ),
    uintSchema(0xff),
  ],
  FAMILY,
);
const Next = v.strictObject({ next: v.boolean('true or false') }, '{"next"}');
const Network = v.strictObject(
  { id: uintSchema(0xffff), cost: uintSchema(0xffff) },
  '{"id", "cost"}',
);

const typed = { type: Type, padding: v.optional(anyBytes) };
const withValue = <Schema extends v.GenericSchema>(value: Schema) =>
  v.strictObject({ ...typed, value });
const withReservedBits = <Schema extends v.GenericSchema>(value: Schema, bits: number) =>
  v.strictObject({ ...typed, value, reserved: v.optional(uintSchema(2 ** bits - 1)) });

/** The attribute of each kind, from what is written in JSON. */
const SCHEMAS = {
  address: createAttributeSchema(withReservedBits(Address, 8), ({ value }) => ({
    kind: 'address',
    address: value,
  })),
  'xor-address': createAttributeSchema(withReservedBits(Address, 8), ({ value }) => ({
    kind: 'xor-address',
    address: value,
  })),
  text: createAttributeSchema(withValue(Text), ({ value }) => ({ kind: 'text', text: value })),
  hmac: createAttributeSchema(withValue(anyBytes), ({ value }) => ({ kind: 'hmac', hmac: value })),
  number: createAttributeSchema(withValue(uintSchema(0xffffffff)), ({ value }) => ({
    kind: 'number',
    number: value,
  })),
  flag: createAttributeSchema(v.strictObject(typed), () => ({ kind: 'flag' })),
  'tie-breaker': createAttributeSchema(withValue(TieBreaker), ({ value }) => ({
    kind: 'tie-breaker',
    tieBreaker: value,
  })),
  error: createAttributeSchema(withReservedBits(ErrorValue, 21), ({ value: { code, reason } }) => ({
    kind: 'error',
    code,
    reason: reason ?? REASON_PHRASES[code] ?? '',
  })),
  types: createAttributeSchema(withValue(v.array(Type, 'an array of types')), ({ value }) => ({
    kind: 'types',
    types: value,
  })),
  'change-request': createAttributeSchema(withReservedBits(Flags, 32), ({ value }) => ({
    kind: 'change-request',
    ...value,
  })),
  channel: createAttributeSchema(withReservedBits(uintSchema(0xffff), 16), ({ value }) => ({
    kind: 'channel',
    channel: value,
  })),
  transport: createAttributeSchema(withReservedBits(Protocol, 24), ({ value }) => ({
    kind: 'transport',
    protocol: value,
  })),
  family: createAttributeSchema(withReservedBits(Family, 24), ({ value }) => ({
    kind: 'family',
    family: value,
  })),
  'even-port': createAttributeSchema(withReservedBits(Next, 7), ({ value }) => ({
    kind: 'even-port',
    ...value,
  })),
  network: createAttributeSchema(withValue(Network), ({ value }) => ({
    kind: 'network',
    ...value,
  })),
  data: createAttributeSchema(withValue(anyBytes), ({ value }) => ({ kind: 'data', data: value })),
  unknown: createAttributeSchema(withValue(anyBytes), ({ value }) => ({
    kind: 'unknown',
    bytes: value,
  })),
} satisfies Record<AttributeFormat | 'unknown', v.GenericSchema<unknown, Attribute>>;

interface Common {
  readonly type: number;
  readonly padding?: Uint8Array;
  readonly reserved?: number;
}

function createAttributeSchema<Input extends Common>(
  schema: v.GenericSchema<unknown, Input>,
  valueFrom: (input: Input) => AttributeValue,
): v.GenericSchema<unknown, Attribute> {
  return v.pipe(
    schema,
    v.transform((input): Attribute => {
      const { type, padding, reserved } = input;
      return {
        type,
        ...valueFrom(input),
        ...(padding && { padding }),
        ...(reserved && { reserved }),
      } as Attribute;
    }),
  );
}

const UsernameAttribute = createAttributeSchema(withValue(Username), ({ value }) => ({
  kind: 'text',
  text: value,
}));

const Secret = v.string('a text');

/** Integrity attribute to compute from a short-term password. */
const ShortTerm = v.strictObject({ type: Type, password: Secret });

/** Integrity attribute to compute from a long-term credential. */
const LongTerm = v.strictObject({
  type: Type,
  username: Secret,
  realm: Secret,
  password: Secret,
  algorithm: v.optional(v.picklist(['MD5', 'SHA-256'], 'MD5 or SHA-256')),
});

/**
 * A message's bytes from its description, which is JSON that has been parsed:
 * `{"class", "method", "transactionId", "attributes": [{"type", "value"}]}`.
 * In place of a value, MESSAGE-INTEGRITY and MESSAGE-INTEGRITY-SHA256 may have
 * a `password`, with `username` and `realm` for a long-term credential, and
 * FINGERPRINT nothing; they are then worked out over what stands before them.
 * Texts are held to what a sender may write, which is less than what is read.
 * Throws `MessageJsonError`.
 */
export function encodeJson(json: unknown): Uint8Array {
  const { attributes, ...head } = parseOrThrow(Head, json, '');
  let message: Message = { ...head, attributes: [] };
  for (const [index, input] of attributes.entries()) {
    const path = `attributes.${index}`;
    try {
      message = withAttribute(message, input, path);
    } catch (error) {
      if (!(error instanceof EncodeError || error instanceof SaslprepError)) throw error;
      throw new MessageJsonError(`${path}: ${error.message}`);
    }
  }
  try {
    return encode(message);
  } catch (error) {
    if (!(error instanceof EncodeError)) throw error;
    const where = error.attribute === null ? 'attributes' : `attributes.${error.attribute}`;
    throw new MessageJsonError(`${where}: ${error.message}`);
  }
}

function withAttribute(message: Message, input: unknown, path: string): Message {
  const type = typeAt(input, path);
  const name = getAttributeName(type);
  const has = (key: string) => typeof input === 'object' && input !== null && key in input;
  if (findAttributeEntry(type)?.format === 'hmac' && !has('value')) {
    const key =
      has('username') || has('realm')
        ? deriveLongTermKey(parseOrThrow(LongTerm, input, path))
        : deriveShortTermKey(parseOrThrow(ShortTerm, input, path).password);
    return (name === 'MESSAGE-INTEGRITY' ? withIntegrity : withIntegritySha256)(message, key);
  }
  if (name === 'FINGERPRINT' && !has('value')) {
    parseOrThrow(v.strictObject({ type: Type }), input, path);
    return withFingerprint(message);
  }
  const schema =
    name === 'USERNAME'
      ? UsernameAttribute
      : SCHEMAS[findAttributeEntry(type)?.format ?? 'unknown'];
  return { ...message, attributes: [...message.attributes, parseOrThrow(schema, input, path)] };
}

function typeAt(input: unknown, path: string): number {
  return parseOrThrow(v.looseObject({ type: Type }), input, path).type;
}

function parseOrThrow<Schema extends v.GenericSchema>(
  schema: Schema,
  value: unknown,
  path: string,
): v.InferOutput<Schema> {
  const { success, output, issues } = v.safeParse(schema, value, { abortEarly: true });
  if (success) return output;
  const [issue] = issues;
  const within = v.getDotPath(issue);
  const place = [path, within].filter(Boolean).join('.') || 'The message';
  if (within !== null && /^(strict|loose)_object$/.test(issue.type) && issue.path) {
    if (issue.expected === 'never') throw new MessageJsonError(`${place} ought not to be there.`);
    if (issue.received === 'undefined') throw new MessageJsonError(`${place} is missing.`);
  }
  const expectation =
    issue.type.endsWith('_object') && within === null ? 'an object' : issue.message;
  const { received } = issue;
  const excerpt =
    received.length > MAX_QUOTED_CHARS ? `${received.slice(0, MAX_QUOTED_CHARS)}…` : received;
  throw new MessageJsonError(`${place} ought to be ${expectation}, not ${excerpt}.`);
}
