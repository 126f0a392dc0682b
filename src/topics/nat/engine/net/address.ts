/** An address and a port. IPv6 addresses are written as RFC 5952 does, in lower case. */
export interface Endpoint {
  readonly ip: string;
  readonly port: number;
}

/** Returns the form for display and comparison: `192.0.2.1:3478`, `[2001:db8::1]:3478`. */
export const formatEndpoint = ({ ip, port }: Endpoint): string =>
  ip.includes(':') ? `[${ip}]:${port}` : `${ip}:${port}`;

export const isSameEndpoint = (a: Endpoint, b: Endpoint): boolean =>
  a.port === b.port && a.ip === b.ip;

/** The well-known prefix that stands for IPv4 in IPv6. RFC 6052 §2.1. */
const NAT64_PREFIX = '64:ff9b::';

/** `192.0.2.33` as `64:ff9b::192.0.2.33`. RFC 6052 §2.4. */
export const synthesizeIpv6 = (v4: string): string => `${NAT64_PREFIX}${v4}`;

/** The IPv4 address that a synthesised one stands for; `null` for any other. */
export const extractIpv4 = (v6: string): string | null =>
  v6.startsWith(NAT64_PREFIX) && v6.includes('.') ? v6.slice(NAT64_PREFIX.length) : null;
