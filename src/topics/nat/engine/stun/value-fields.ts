import { DecodeError, formatByteCount } from './decode-error.ts';
import { formatValue } from './format.ts';
import type { AttributeValue, Field } from './message.ts';
import { getAttributeName } from './registry.ts';

/** Range of an attribute's value in `bytes`, the whole message, which also holds the XOR mask. */
export interface ValueSpan {
  readonly bytes: Uint8Array;
  readonly type: number;
  readonly from: number;
  readonly to: number;
}

export type ValueField = Omit<Field, 'attribute'>;

export interface ParsedValue {
  readonly value: AttributeValue;
  /** Fields that cover the value without gaps. */
  readonly fields: readonly ValueField[];
}

/** One piece for the whole value, or none where the value is empty. */
export function createWholeField(
  { from, to }: ValueSpan,
  name: string,
  meaning: string,
): readonly ValueField[] {
  return from === to ? [] : [{ from, to, name, meaning }];
}

export function createSingleFieldValue(
  span: ValueSpan,
  name: string,
  value: AttributeValue,
): ParsedValue {
  return { value, fields: createWholeField(span, name, formatValue(span.type, value)) };
}

export function expectLength({ type, from, to }: ValueSpan, length: number): void {
  if (to - from === length) return;
  throw new DecodeError(
    from - 2,
    `${getAttributeName(type)} at byte ${from - 4} says it is ${formatByteCount(to - from)} long, and it is always ${formatByteCount(length)}.`,
  );
}

const IGNORED = 'Sent as zero, and ignored by the receiver.';

export function createReservedField(from: number, to: number, name = 'Reserved'): ValueField {
  return { from, to, name, meaning: IGNORED };
}

/** `{ reserved }` where a sender did not leave those bits zero. */
export function keepReservedBits(reserved: number): { readonly reserved?: number } {
  return reserved === 0 ? {} : { reserved };
}
