import { hash } from 'node:crypto';

/** Sorts the keys of an object, so that their order does not change its JSON. */
export const sortKeys = (_: string, value: unknown): unknown =>
  value && typeof value === 'object' && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value;

/** Hashes JSON data that is too large for a record to six characters (36 bits). */
export const fingerprint = (data: unknown): string =>
  hash('sha256', JSON.stringify(data, sortKeys), 'base64url').slice(0, 6);
