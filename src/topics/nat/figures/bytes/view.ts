import type { Frame } from '#core/engine.ts';
import {
  decodeMessage,
  type InspectorAction,
  verifyMessage,
} from '../../engine/inspector/engine.ts';
import type { InspectorEvent, InspectorState } from '../../engine/inspector/types.ts';
import { fromHex } from '../../engine/stun/bytes.ts';
import type { Field } from '../../engine/stun/message.ts';

export type InspectorFrame = Frame<InspectorState, InspectorAction, InspectorEvent>;

export interface ByteView {
  readonly offset: number;
  readonly hex: string;
  readonly field: number;
  readonly isVisited: boolean;
  readonly isSelected: boolean;
  /** Whether one of the byte's bits was flipped. */
  readonly flipped: boolean;
  /** Whether the byte belongs to the selected field's XOR mask. */
  readonly isMask: boolean;
}

/** Bytes of one attribute, or of the header, that stand together. */
export interface GroupView {
  readonly name: string;
  readonly from: number;
}

export interface XorRow {
  readonly name: string;
  readonly bytes: readonly string[];
}

export interface BytesView {
  readonly bytes: readonly ByteView[];
  readonly groups: readonly GroupView[];
  readonly fields: readonly Field[];
  readonly selectedField: number;
  /** Raw bytes, mask, and the result as far as it is unmasked. */
  readonly xorRows: readonly XorRow[];
  readonly verifications: readonly { readonly name: string; readonly isValid: boolean }[];
  readonly fault: { readonly at: number; readonly message: string } | null;
}

const hex = (byte: number): string => byte.toString(16).padStart(2, '0');

export function createBytesView({ state }: InspectorFrame): BytesView {
  const reading = decodeMessage(state);
  const { fields } = reading;
  const here = fields[state.field];
  const bytes = [...fromHex(state.message)].map((byte, offset): ByteView => {
    const field = fields.findIndex(({ from, to }) => offset >= from && offset < to);
    const mask = here?.xor?.maskAt;
    return {
      offset,
      hex: hex(byte),
      field,
      isVisited: field >= 0 && field <= state.field,
      isSelected: field >= 0 && field === state.field,
      flipped: state.flippedBit !== null && Math.floor(state.flippedBit / 8) === offset,
      isMask: !!mask && offset >= mask.from && offset < mask.to,
    };
  });
  const { integrity, fingerprint } = verifyMessage(state);
  const whole = state.field >= fields.length - 1 || state.flippedBit !== null;
  return {
    bytes,
    groups: groupFields(fields),
    fields,
    selectedField: state.field,
    xorRows: here?.xor ? createXorRows(here, state.unmaskedBytes) : [],
    verifications: whole
      ? [
          ...(integrity === null ? [] : [{ name: 'Integrity', isValid: integrity }]),
          ...(fingerprint === null ? [] : [{ name: 'Fingerprint', isValid: fingerprint }]),
        ]
      : [],
    fault: reading.ok ? null : { at: reading.offset, message: reading.reason },
  };
}

function createXorRows({ xor }: Field, uncovered: number): readonly XorRow[] {
  const { raw, mask, result } = xor!;
  return [
    { name: 'sent', bytes: [...raw].map(hex) },
    { name: 'mask', bytes: [...mask].map(hex) },
    { name: 'is', bytes: [...result].map((byte, i) => (i < uncovered ? hex(byte) : '··')) },
  ];
}

/** The header, and each attribute by the first words of its type’s meaning. */
function groupFields(fields: readonly Field[]): readonly GroupView[] {
  const groups: GroupView[] = [{ name: 'Header', from: 0 }];
  for (const { name, from, meaning } of fields) {
    if (name !== 'Attribute type') continue;
    const word = /^0x[0-9a-f]+, ([A-Z0-9-]+)/.exec(meaning)?.[1] ?? meaning.slice(0, 6);
    groups.push({ name: word, from });
  }
  return groups;
}
