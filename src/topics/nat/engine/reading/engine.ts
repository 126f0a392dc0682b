import { type ActionOf, nonNegativeInteger } from '../../../../lab/action.ts';
import type { Step } from '../../../../lab/engine.ts';
import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { bytesOf, hexOf } from '../stun/bytes.ts';
import { type Decoded, decode, type Undecodable } from '../stun/decode.ts';
import { checkFingerprint, checkIntegrity, shortTermKey } from '../stun/integrity.ts';
import type { Field } from '../stun/message.ts';
import type { ReadingConfig, ReadingEvent, ReadingState } from './types.ts';

const { row, engine } = createEngineTables<ReadingConfig, ReadingState, ReadingEvent>();

/** What a message says; a message that says nothing says where it stops making sense. */
export const readingOf = ({ message }: ReadingState): Decoded | Undecodable =>
  decode(bytesOf(message));

export const fieldsOf = (state: ReadingState): readonly Field[] => readingOf(state).fields;

/** How many bytes of a field are covered by a mask. */
const covered = (field: Field | undefined): number => field?.xor?.raw.length ?? 0;

const isCovered = (state: ReadingState): boolean =>
  state.uncovered < covered(fieldsOf(state)[state.field]);

/** The message with one bit turned over. */
function flipBit(message: string, bit: number): string {
  const bytes = bytesOf(message);
  const at = Math.floor(bit / 8);
  bytes[at] = bytes[at]! ^ (0x80 >> (bit % 8));
  return hexOf(bytes);
}

const showField = (state: ReadingState, field: number): Step<ReadingState, ReadingEvent> => ({
  state: { ...state, field, uncovered: 0 },
  events: [{ kind: 'field', field }],
});

/** What the seals say; `null` where the message has none, or cannot be read. */
export function sealsOf(state: ReadingState): {
  readonly integrity: boolean | null;
  readonly fingerprint: boolean | null;
} {
  const reading = readingOf(state);
  if (!reading.ok) return { integrity: null, fingerprint: null };
  const { password } = state.config;
  const integrity = password === null ? null : checkIntegrity(reading, shortTermKey(password));
  return {
    integrity: integrity?.holds ?? null,
    fingerprint: checkFingerprint(reading)?.holds ?? null,
  };
}

const hex = (byte: number): string => byte.toString(16).padStart(2, '0');

function caption(state: ReadingState, events: readonly ReadingEvent[]): string {
  const reading = readingOf(state);
  const bytes = state.message.length / 2;
  const [event] = events;
  if (event?.kind === 'flip') return flipWords(state, reading);
  const field = reading.fields[state.field];
  if (!field) return `A STUN message of ${bytes} bytes, as they came: nothing has been read yet.`;
  const where =
    field.to - field.from === 1 ? `Byte ${field.from}` : `Bytes ${field.from} to ${field.to - 1}`;
  if (event?.kind === 'uncover' && field.xor) {
    const i = event.byte - 1;
    const { raw, mask, result } = field.xor;
    const all = event.byte === raw.length ? ` All of it is ${uncoveredWords(field)}` : '';
    return `${hex(raw[i]!)} xor ${hex(mask[i]!)} is ${hex(result[i]!)}.${all}`;
  }
  const last = state.field === reading.fields.length - 1 && !field.xor;
  const seals = last ? sealWords(state) : '';
  return `${where}, ${field.name}: ${field.xor ? maskWords(field) : stopped(field.meaning)}${seals}`;
}

/** What a covered field means, without its sum, which the picture has. */
const uncoveredWords = ({ meaning }: Field): string =>
  / is [0-9a-f ]+, (.*)$/.exec(meaning)?.[1] ?? meaning;

const stopped = (words: string): string => (/[.”]$/.test(words) ? words : `${words}.`);

/** Why a field is covered. RFC 8489 §14.2, §14.7. */
function maskWords({ name }: Field): string {
  return /address|port/i.test(name)
    ? 'covered with a mask, so that a NAT that looks for addresses to rewrite finds none.'
    : 'a checksum, covered with “STUN” so that it is not taken for another protocol’s.';
}

function sealWords(state: ReadingState): string {
  const { integrity, fingerprint } = sealsOf(state);
  if (integrity === null && fingerprint === null) return '';
  const says = (holds: boolean) => (holds ? 'holds' : 'does not hold');
  const parts = [
    ...(integrity === null ? [] : [`its integrity ${says(integrity)}`]),
    ...(fingerprint === null ? [] : [`its fingerprint ${says(fingerprint)}`]),
  ];
  return ` Over the whole message, ${parts.join(', and ')}.`;
}

function flipWords(state: ReadingState, reading: Decoded | Undecodable): string {
  const bit = state.flipped!;
  const place = `Bit ${bit % 8} of byte ${Math.floor(bit / 8)} is flipped.`;
  if (!reading.ok) return `${place} ${reading.reason}`;
  return `${place} It can still be read.${sealWords(state)}`;
}

export const readingEngine = engine({
  init: (config) => ({ config, message: config.message, field: -1, uncovered: 0, flipped: null }),
  actions: {
    /** The next field, or the next byte of a covered address. */
    next: {
      refusal: (state) =>
        isCovered(state) || state.field + 1 < fieldsOf(state).length
          ? null
          : 'That was the last field.',
      label: () => 'Read on',
      apply(state) {
        const { field } = state;
        if (!isCovered(state)) return showField(state, field + 1);
        const uncovered = state.uncovered + 1;
        return {
          state: { ...state, uncovered },
          events: [{ kind: 'uncover', field, byte: uncovered }],
        };
      },
    },
    /** To a field, by its place. */
    field: row(
      { field: nonNegativeInteger },
      {
        candidates: (state) => fieldsOf(state).map((_, field) => ({ field })),
        refusal(state, { field }) {
          const { length } = fieldsOf(state);
          return field < length ? null : `There are ${length} fields.`;
        },
        label: (state, { field }) => `Look at ${fieldsOf(state)[field]?.name ?? 'a field'}`,
        apply: (state, { field }) => showField(state, field),
      },
    ),
    /** Flips one bit, counted from the highest of the first byte. */
    flip: row(
      { bit: nonNegativeInteger },
      {
        // The lowest of each field.
        candidates: (state) => fieldsOf(state).map(({ to }) => ({ bit: 8 * to - 1 })),
        refusal({ message, flipped }, { bit }) {
          const bits = message.length * 4;
          if (bit >= bits) return `The message has ${bits} bits.`;
          return flipped === null ? null : 'One bit is flipped already.';
        },
        label(state, { bit }) {
          const byte = Math.floor(bit / 8);
          const field = fieldsOf(state).find(({ from, to }) => byte >= from && byte < to);
          return `Flip a bit of ${field?.name ?? `byte ${byte}`}`;
        },
        apply: (state, { bit }) => ({
          state: {
            ...state,
            message: flipBit(state.message, bit),
            flipped: bit,
            field: -1,
            uncovered: 0,
          },
          events: [{ kind: 'flip', bit }],
        }),
      },
    ),
  },
  events: {
    uncover: { mark: ['a byte is uncovered', 'active'] },
    field: { mark: ['a field', 'ink'], stepSize: 'field' },
    flip: { mark: ['a bit is flipped', 'danger'], stepSize: 'field' },
  },
  stepSizes: { byte: 'Byte', field: 'Field' },
  caption,
  invariants: {
    'every byte is in one field': (state) => {
      const reading = readingOf(state);
      let at = 0;
      for (const { from, to } of reading.fields) {
        if (from !== at) return `Byte ${at} is in no field, or in two.`;
        at = to;
      }
      return reading.ok && at !== state.message.length / 2 ? `Byte ${at} is in no field.` : null;
    },
  },
});

export type ReadingAction = ActionOf<typeof readingEngine.actions>;
