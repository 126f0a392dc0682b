import { formatHexNumber, toHex, toSpacedHex } from './bytes.ts';
import { formatValue } from './format.ts';
import type { Attribute, Message } from './message.ts';
import {
  CLASSIC_ID_BYTES,
  formatMessageName,
  getAttributeName,
  isComprehensionRequired,
} from './registry.ts';

/** A message in plain lines: what it is, then one line for each attribute. */
export function describeMessage(message: Message): readonly string[] {
  const { class: kind, method, transactionId, attributes } = message;
  const old = transactionId.length === CLASSIC_ID_BYTES ? ' of RFC 3489' : '';
  return [
    `${formatMessageName(kind, method)}${old}, transaction ${toHex(transactionId)}`,
    ...attributes.map(describeAttribute),
  ];
}

function describeAttribute(attribute: Attribute): string {
  const { type, kind, padding } = attribute;
  const name = getAttributeName(type);
  const filled = padding?.some((byte) => byte !== 0) ? `, padded with ${toSpacedHex(padding)}` : '';
  if (kind !== 'unknown') {
    return `${name} (${formatHexNumber(type, 4)}): ${formatValue(type, attribute)}${filled}`;
  }
  const must = isComprehensionRequired(type) ? 'must be understood' : 'may be ignored';
  return `Unknown ${name}, which ${must}: ${formatValue(type, attribute)}${filled}`;
}
