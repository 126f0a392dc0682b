import * as v from 'valibot';
import { formatEndpoint } from '../net/address.ts';
import type { FilterRule, LocalFlow, Mapping, NatTable } from '../net/types.ts';

/** Row of a NAT table: a mapping, one of its filter rules, or a flow to the device itself. */
export interface TableRow {
  readonly id: number;
  /** Key built from the row's endpoints. Links use it because it is independent of ID numbering. */
  readonly key: string;
  readonly mapping?: Mapping;
  readonly filterRule?: FilterRule;
  readonly localFlow?: LocalFlow;
}

/** The key of a row, as links hold it. */
export const rowKeySchema = v.pipe(v.string(), v.maxLength(200));

export function listTableRows({ mappings, localFlows }: NatTable): readonly TableRow[] {
  return [
    ...mappings.flatMap((mapping): readonly TableRow[] => {
      const key = `${mapping.protocol} ${formatEndpoint(mapping.inside)} to ${mapping.destinationScope}`;
      return [
        { id: mapping.id, key, mapping },
        ...mapping.filterRules.map((filterRule) => ({
          id: filterRule.id,
          key: `${key} from ${filterRule.remote}`,
          mapping,
          filterRule,
        })),
      ];
    }),
    ...localFlows.map((flow) => ({
      id: flow.id,
      key: `${flow.protocol} local from ${formatEndpoint(flow.remote)}`,
      localFlow: flow,
    })),
  ];
}
