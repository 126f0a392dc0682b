import type { DeviceKindId } from '../kinds.ts';
import { isSameEndpoint } from '../net/address.ts';
import { type DiscoveryLog, runDiscovery } from './discover.ts';
import type { TestRun } from './tests.ts';
import type { DiscoveryConfig } from './topology.ts';

/** The names of RFC 3489 §5 and §10.1, as most testers still print them. */
export type ClassicVerdict =
  | 'unknown'
  | 'UDP blocked'
  | 'open internet'
  | 'symmetric UDP firewall'
  | 'full cone'
  | 'symmetric'
  | 'restricted cone'
  | 'port restricted cone';

function classifyNat([one, two, again, three]: readonly TestRun[]): ClassicVerdict {
  if (!one?.response) return 'UDP blocked';
  if (isSameEndpoint(one.response.mapped, one.from)) {
    return two?.response ? 'open internet' : 'symmetric UDP firewall';
  }
  if (two?.response) return 'full cone';
  // The server responded earlier, so a packet was lost.
  if (!again?.response) return 'unknown';
  if (!isSameEndpoint(again.response.mapped, one.response.mapped)) return 'symmetric';
  return three?.response ? 'restricted cone' : 'port restricted cone';
}

/** Classifies a device with the test of RFC 3489. `more` overrides the default configuration. */
export function discoverClassic(
  kind: DeviceKindId,
  seed: number,
  more: Partial<Omit<DiscoveryConfig, 'kind' | 'test' | 'fresh'>> = {},
): { readonly verdict: ClassicVerdict } & DiscoveryLog {
  const { tests, log } = runDiscovery({ kind, ...more, test: 'classic', fresh: false }, seed);
  return { verdict: classifyNat(tests), ...log };
}
