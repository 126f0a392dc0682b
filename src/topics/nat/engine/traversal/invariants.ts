import { formatEndpoint, isSameEndpoint } from '../net/address.ts';
import type { Mapping, NetState } from '../net/types.ts';
import type { TraversalState } from './types.ts';

type Check = (state: TraversalState) => string | null;

/**
 * Reports two internal sockets that share an external endpoint, unless their destinations separate
 * them.
 */
function checkUniqueTuples({ topology, tables }: NetState): string | null {
  for (const [device, { mappings }] of Object.entries(tables)) {
    const held = new Map<string, Mapping>();
    const { ports } = topology.devices[device]!.rules;
    const shares = ports === 'linux' || ports === 'static';
    for (const mapping of mappings) {
      const toward = shares ? ` ${mapping.destinationScope}` : '';
      const key = `${mapping.protocol} ${formatEndpoint(mapping.outside)}${toward}`;
      const other = held.get(key);
      if (other && !isSameEndpoint(other.inside, mapping.inside)) {
        return `${formatEndpoint(other.inside)} and ${formatEndpoint(mapping.inside)} are both mapped to ${formatEndpoint(mapping.outside)}.`;
      }
      held.set(key, mapping);
    }
  }
  return null;
}

/** Reports a table entry that has outlived its expiry. */
function checkExpiry({ now, tables, topology }: NetState): string | null {
  for (const [device, { mappings, localFlows }] of Object.entries(tables)) {
    const rows = [
      ...mappings,
      ...mappings.flatMap(({ filterRules }) => filterRules),
      ...localFlows,
    ];
    const late = rows.find(({ expires }) => expires < now);
    if (late) return `An entry of ${topology.devices[device]!.name} has outlived its timeout.`;
  }
  return null;
}

/** Checks by name; each returns a violation message or `null`. */
export const invariants: Readonly<Record<string, Check>> = {
  'no two mappings share an outside endpoint': ({ net }) => checkUniqueTuples(net),
  'no row outlives its timer': ({ net }) => checkExpiry(net),
};
