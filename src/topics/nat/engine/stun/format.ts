import { formatHexNumber, toHex } from './bytes.ts';
import type { AttributeValue, TransportAddress } from './message.ts';
import { getAttributeName, REASON_PHRASES } from './registry.ts';

/** `192.0.2.1:32853`, `[2001:db8::1]:32853`. */
export function formatTransportAddress({ address, port }: TransportAddress): string {
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;
}

/** A text between quotes, with what cannot be seen written as `\u0000`. */
export function quoteText(text: string): string {
  const seen = text.replace(
    /[\p{C}\p{Zl}\p{Zp}]/gu,
    (hidden) => `\\u{${hidden.codePointAt(0)!.toString(16)}}`,
  );
  return `“${seen}”`;
}

/**
 * Formats an attribute value on one line: `192.0.2.1:32853`, `401 Unauthenticated`, `“test
 * vector”`.
 */
export function formatValue(type: number, value: AttributeValue): string {
  switch (value.kind) {
    case 'address':
    case 'xor-address':
      return formatTransportAddress(value.address);
    case 'text':
      return quoteText(value.text);
    case 'hmac':
      return toHex(value.hmac);
    case 'number':
      return formatNumber(type, value.number);
    case 'flag':
      return 'set';
    case 'tie-breaker':
      return formatHexNumber(value.tieBreaker, 16);
    case 'error':
      return formatError(value.code, value.reason);
    case 'types':
      return value.types.map(getAttributeName).join(', ') || 'none';
    case 'change-request':
      return formatChangeRequest(value.ip, value.port);
    case 'channel':
      return formatChannel(value.channel);
    case 'transport':
      return formatProtocol(value.protocol);
    case 'family':
      return formatFamily(value.family);
    case 'even-port':
      return value.next ? 'and the next one too' : 'that one alone';
    case 'network':
      return `network ${value.id}, at a cost of ${value.cost}`;
    case 'data':
      return toHex(value.data) || 'nothing';
    case 'unknown':
      return toHex(value.bytes) || 'nothing';
  }
}

function formatNumber(type: number, number: number): string {
  switch (getAttributeName(type)) {
    case 'PRIORITY':
      return formatPriority(number);
    case 'LIFETIME':
      return `${number} s`;
    default:
      return formatHexNumber(number, 8);
  }
}

/** RFC 8445 §5.1.2.2 recommends 126, 110, 100 and 0 as preferences of the four types. */
const CANDIDATE_TYPES: Readonly<Record<number, string>> = {
  126: 'host',
  110: 'peer-reflexive',
  100: 'server-reflexive',
  0: 'relayed',
};

/** RFC 8445 §5.1.2.1: 2²⁴ · type preference + 2⁸ · local preference + (256 − component). */
function formatPriority(priority: number): string {
  const type = priority >>> 24;
  const local = (priority >>> 8) & 0xffff;
  const component = 256 - (priority & 0xff);
  const known = CANDIDATE_TYPES[type];
  const named = known ? ` (${known})` : '';
  return `${priority}: type preference ${type}${named}, local preference ${local}, component ${component}`;
}

function formatError(code: number, reason: string): string {
  const known = REASON_PHRASES[code];
  const own = reason === '' || reason === known ? '' : ` ${quoteText(reason)}`;
  return `${code}${known ? ` ${known}` : ''}${own}`;
}

/** RFC 5780 §7.2. */
function formatChangeRequest(ip: boolean, port: boolean): string {
  const parts = [...(ip ? ['another IP address'] : []), ...(port ? ['another port'] : [])];
  return parts.length === 0 ? 'no change' : `from ${parts.join(' and ')}`;
}

/** RFC 8656 §12 gives out 0x4000 to 0x4FFF. */
function formatChannel(channel: number): string {
  const usual = channel >= 0x4000 && channel <= 0x4fff;
  return `${formatHexNumber(channel, 4)}${usual ? '' : ', not one from 0x4000 to 0x4fff'}`;
}

function formatProtocol(protocol: number): string {
  const known = { 6: 'TCP', 17: 'UDP' }[protocol];
  return known ? `${protocol}, ${known}` : `${protocol}`;
}

function formatFamily(family: number): string {
  const known = { 1: 'IPv4', 2: 'IPv6' }[family];
  return known ? `${family}, ${known}` : `${family}`;
}
