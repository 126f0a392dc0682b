import { type ActionOf, nonNegativeInteger } from '#core/action.ts';
import type { Step } from '#core/engine.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import { fromHex, toHex } from '../stun/bytes.ts';
import { type DecodedMessage, type DecodeFailure, decode } from '../stun/decode.ts';
import { checkFingerprint, checkIntegrity, deriveShortTermKey } from '../stun/integrity.ts';
import type { Field } from '../stun/message.ts';
import type { InspectorConfig, InspectorEvent, InspectorState } from './types.ts';

const { row, engine } = createEngineTables<InspectorConfig, InspectorState, InspectorEvent>();

/** Decodes the current bytes, including a flipped bit. */
export const decodeMessage = ({ message }: InspectorState): DecodedMessage | DecodeFailure =>
  decode(fromHex(message));

export const listFields = (state: InspectorState): readonly Field[] => decodeMessage(state).fields;

const countMaskedBytes = (field: Field | undefined): number => field?.xor?.raw.length ?? 0;

const hasMaskedBytesLeft = (state: InspectorState): boolean =>
  state.unmaskedBytes < countMaskedBytes(listFields(state)[state.field]);

function flipBit(message: string, bit: number): string {
  const bytes = fromHex(message);
  const at = Math.floor(bit / 8);
  bytes[at] = bytes[at]! ^ (0x80 >> (bit % 8));
  return toHex(bytes);
}

const showField = (state: InspectorState, field: number): Step<InspectorState, InspectorEvent> => ({
  state: { ...state, field, unmaskedBytes: 0 },
  events: [{ kind: 'field', field }],
});

/** Verifies MESSAGE-INTEGRITY and FINGERPRINT; each is `null` if absent or not checkable. */
export function verifyMessage(state: InspectorState): {
  readonly integrity: boolean | null;
  readonly fingerprint: boolean | null;
} {
  const decoding = decodeMessage(state);
  if (!decoding.ok) return { integrity: null, fingerprint: null };
  const { password } = state.config;
  const integrity =
    password === null ? null : checkIntegrity(decoding, deriveShortTermKey(password));
  return {
    integrity: integrity?.isValid ?? null,
    fingerprint: checkFingerprint(decoding)?.isValid ?? null,
  };
}

const hex = (byte: number): string => byte.toString(16).padStart(2, '0');

function caption(state: InspectorState, events: readonly InspectorEvent[]): string {
  const decoding = decodeMessage(state);
  const bytes = state.message.length / 2;
  const [event] = events;
  if (event?.kind === 'flip') return describeBitFlip(state, decoding);
  const field = decoding.fields[state.field];
  if (!field) return `This STUN message has ${bytes} bytes. Each step decodes one field.`;
  const where =
    field.to - field.from === 1 ? `Byte ${field.from}` : `Bytes ${field.from} to ${field.to - 1}`;
  if (event?.kind === 'uncover' && field.xor) {
    const i = event.byte - 1;
    const { raw, mask, result } = field.xor;
    const all =
      event.byte === raw.length ? ` The decoded value is ${describeUnmaskedValue(field)}` : '';
    return `${hex(raw[i]!)} XOR ${hex(mask[i]!)} is ${hex(result[i]!)}.${all}`;
  }
  const last = state.field === decoding.fields.length - 1 && !field.xor;
  const seals = last ? describeVerification(state) : '';
  return `${where}, ${field.name}: ${field.xor ? explainMask(field) : withFullStop(field.meaning)}${seals}`;
}

/** Returns a masked field's meaning without the XOR calculation, which the figure shows. */
const describeUnmaskedValue = ({ meaning }: Field): string =>
  / is [0-9a-f ]+, (.*)$/.exec(meaning)?.[1] ?? meaning;

const withFullStop = (text: string): string => (/[.”]$/.test(text) ? text : `${text}.`);

/** RFC 8489 §14.2, §14.7. */
function explainMask({ name }: Field): string {
  return /address|port/i.test(name)
    ? 'XORed with a mask, so that NATs do not recognize and rewrite it.'
    : 'a checksum, XORed with “STUN” to distinguish it from the checksums of other protocols.';
}

function describeVerification(state: InspectorState): string {
  const { integrity, fingerprint } = verifyMessage(state);
  if (integrity === null && fingerprint === null) return '';
  const formatResult = (isValid: boolean) => (isValid ? 'is valid' : 'is invalid');
  const parts = [
    ...(integrity === null ? [] : [`MESSAGE-INTEGRITY ${formatResult(integrity)}`]),
    ...(fingerprint === null ? [] : [`FINGERPRINT ${formatResult(fingerprint)}`]),
  ];
  return ` ${parts.join(', and ')}.`;
}

function describeBitFlip(state: InspectorState, decoding: DecodedMessage | DecodeFailure): string {
  const bit = state.flippedBit!;
  const place = `Bit ${bit % 8} of byte ${Math.floor(bit / 8)} is flipped.`;
  if (!decoding.ok) return `${place} ${decoding.reason}`;
  return `${place} The message still decodes.${describeVerification(state)}`;
}

export const inspectorEngine = engine({
  init: (config) => ({
    config,
    message: config.message,
    field: -1,
    unmaskedBytes: 0,
    flippedBit: null,
  }),
  actions: {
    /** Unmasks the next byte of an XORed field, or selects the next field. */
    next: {
      refusal: (state) =>
        hasMaskedBytesLeft(state) || state.field + 1 < listFields(state).length
          ? null
          : 'That was the last field.',
      label: () => 'Continue decoding',
      apply(state) {
        const { field } = state;
        if (!hasMaskedBytesLeft(state)) return showField(state, field + 1);
        const unmaskedBytes = state.unmaskedBytes + 1;
        return {
          state: { ...state, unmaskedBytes },
          events: [{ kind: 'uncover', field, byte: unmaskedBytes }],
        };
      },
    },
    /** Selects a field by index. */
    field: row(
      { field: nonNegativeInteger },
      {
        candidates: (state) => listFields(state).map((_, field) => ({ field })),
        refusal(state, { field }) {
          const { length } = listFields(state);
          return field < length ? null : `There are ${length} fields.`;
        },
        label: (state, { field }) => `Inspect ${listFields(state)[field]?.name ?? 'a field'}`,
        apply: (state, { field }) => showField(state, field),
      },
    ),
    /** Flips one bit, counted from the highest of the first byte. */
    flip: row(
      { bit: nonNegativeInteger },
      {
        // The lowest of each field.
        candidates: (state) => listFields(state).map(({ to }) => ({ bit: 8 * to - 1 })),
        refusal({ message, flippedBit }, { bit }) {
          const bits = message.length * 4;
          if (bit >= bits) return `The message has ${bits} bits.`;
          return flippedBit === null ? null : 'One bit has already been flipped.';
        },
        label(state, { bit }) {
          const byte = Math.floor(bit / 8);
          const field = listFields(state).find(({ from, to }) => byte >= from && byte < to);
          return `Flip a bit of ${field?.name ?? `byte ${byte}`}`;
        },
        apply: (state, { bit }) => ({
          state: {
            ...state,
            message: flipBit(state.message, bit),
            flippedBit: bit,
            field: -1,
            unmaskedBytes: 0,
          },
          events: [{ kind: 'flip', bit }],
        }),
      },
    ),
  },
  events: {
    uncover: { mark: ['a byte is unmasked', 'active'] },
    field: { mark: ['a field', 'ink'], stepSize: 'field' },
    flip: { mark: ['a bit is flipped', 'danger'], stepSize: 'field' },
  },
  stepSizes: { byte: 'Byte', field: 'Field' },
  caption,
  invariants: {
    'every byte is in one field': (state) => {
      const decoding = decodeMessage(state);
      let at = 0;
      for (const { from, to } of decoding.fields) {
        if (from !== at) return `Byte ${at} is in no field, or in two.`;
        at = to;
      }
      return decoding.ok && at !== state.message.length / 2 ? `Byte ${at} is in no field.` : null;
    },
  },
});

export type InspectorAction = ActionOf<typeof inspectorEngine.actions>;
