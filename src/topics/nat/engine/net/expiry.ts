import { formatEndpoint } from './address.ts';
import type { NatTable, NetEvent, NetState } from './types.ts';

/** Earliest expiry by table; safe to cache because tables are immutable. */
const expiryCache = new WeakMap<NatTable, number>();

function getEarliestExpiry(table: NatTable): number {
  const before = expiryCache.get(table);
  if (before !== undefined) return before;
  let first = Number.POSITIVE_INFINITY;
  for (const { expires, filterRules } of table.mappings) {
    first = Math.min(first, expires);
    for (const permission of filterRules) first = Math.min(first, permission.expires);
  }
  for (const { expires } of table.localFlows) first = Math.min(first, expires);
  expiryCache.set(table, first);
  return first;
}

/** Returns the earliest expiry in any NAT table, in milliseconds; `null` if all are empty. */
export function getNextExpiry({ tables }: NetState): number | null {
  let first = Number.POSITIVE_INFINITY;
  for (const table of Object.values(tables)) first = Math.min(first, getEarliestExpiry(table));
  return Number.isFinite(first) ? first : null;
}

/** Advances the clock to `now`, removes expired entries, and lists them in an event. */
export function expireEntries(
  state: NetState,
  now: number,
): { state: NetState; events: NetEvent[] } {
  const rows: { device: string; remote: string; outside: string }[] = [];
  const tables: Record<string, NatTable> = {};
  for (const [device, table] of Object.entries(state.tables)) {
    const isExpired = (row: { readonly expires: number }) => row.expires <= now;
    for (const { outside, filterRules } of table.mappings) {
      for (const { remote } of filterRules.filter(isExpired)) {
        rows.push({ device, remote, outside: formatEndpoint(outside) });
      }
    }
    for (const mapping of table.mappings) {
      if (mapping.isExplicit && isExpired(mapping)) {
        rows.push({ device, remote: '*', outside: formatEndpoint(mapping.outside) });
      }
    }
    for (const { remote, outside } of table.localFlows.filter(isExpired)) {
      rows.push({ device, remote: formatEndpoint(remote), outside: formatEndpoint(outside) });
    }
    tables[device] = {
      ...table,
      mappings: table.mappings
        .filter((mapping) => !isExpired(mapping))
        .map((mapping) =>
          mapping.filterRules.some(isExpired)
            ? { ...mapping, filterRules: mapping.filterRules.filter((p) => !isExpired(p)) }
            : mapping,
        ),
      localFlows: table.localFlows.filter((flow) => !isExpired(flow)),
    };
  }
  return { state: { ...state, now, tables }, events: [{ kind: 'expire', rows }] };
}
