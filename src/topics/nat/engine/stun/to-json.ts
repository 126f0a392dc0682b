import { formatHexNumber, toHex } from './bytes.ts';
import type { AttributeValue, Message } from './message.ts';
import { findAttributeEntry, getMethodName } from './registry.ts';

/** An attribute in JSON, as `encodeJson` takes it. */
export interface AttributeJson {
  /** Attribute name, or `0x` and four digits. */
  readonly type: string;
  readonly value?: unknown;
  /** Reserved bits; like `padding`, present only if not zero. */
  readonly reserved?: number;
  readonly padding?: string;
}

export interface MessageJson {
  readonly class: string;
  readonly method: string | number;
  readonly transactionId: string;
  readonly attributes: readonly AttributeJson[];
}

/** A message as `encodeJson` takes it, bytes as hexadecimal digits. */
export function toJson(message: Message): MessageJson {
  return {
    class: message.class,
    method: getMethodName(message.method) ?? message.method,
    transactionId: toHex(message.transactionId),
    attributes: message.attributes.map((attribute) => {
      const { type, padding } = attribute;
      const value = jsonValue(attribute);
      const reserved = 'reserved' in attribute ? attribute.reserved : undefined;
      return {
        type: findAttributeEntry(type)?.name ?? formatHexNumber(type, 4),
        ...(value !== undefined && { value }),
        ...(reserved && { reserved }),
        ...(padding && { padding: toHex(padding) }),
      };
    }),
  };
}

function jsonValue(value: AttributeValue): unknown {
  switch (value.kind) {
    case 'address':
    case 'xor-address':
      return value.address;
    case 'text':
      return value.text;
    case 'hmac':
      return toHex(value.hmac);
    case 'number':
      return value.number;
    case 'flag':
      return undefined;
    case 'tie-breaker':
      return formatHexNumber(value.tieBreaker, 16);
    case 'error':
      return { code: value.code, reason: value.reason };
    case 'types':
      return value.types.map((type) => findAttributeEntry(type)?.name ?? formatHexNumber(type, 4));
    case 'change-request':
      return { ip: value.ip, port: value.port };
    case 'channel':
      return value.channel;
    case 'transport':
      return value.protocol;
    case 'family':
      return value.family;
    case 'even-port':
      return { next: value.next };
    case 'network':
      return { id: value.id, cost: value.cost };
    case 'data':
      return toHex(value.data);
    case 'unknown':
      return toHex(value.bytes);
  }
}
