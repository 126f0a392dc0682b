import { formatEndpoint, isSameEndpoint } from '../net/address.ts';
import { getDiscoveryClient } from './discover.ts';
import {
  type BehaviorVerdict,
  inferBehavior,
  inferFiltering,
  inferMapping,
  type TestId,
  type TestRun,
} from './tests.ts';
import { getDeviceBehavior } from './topology.ts';
import type { DiscoveryState } from './types.ts';

/** Display texts of a test: the mapped endpoint or “no response”, and what follows from it. */
export interface TestFinding {
  readonly response: string;
  readonly conclusion: string;
}

/** Returns `null` until the test has finished. */
export function getFinding(tests: readonly TestRun[], id: TestId): TestFinding | null {
  const run = tests.find((test) => test.id === id && test.finished);
  if (!run) return null;
  const response = run.response ? formatEndpoint(run.response.mapped) : 'no response';
  return { response, conclusion: CONCLUSIONS[id](run, tests) };
}

const getMappedEndpoint = (tests: readonly TestRun[], id: TestId) =>
  tests.find((test) => test.id === id)?.response?.mapped;

const hasSameMapping = (run: TestRun, tests: readonly TestRun[], id: TestId): boolean => {
  const other = getMappedEndpoint(tests, id);
  return run.response !== null && other !== undefined && isSameEndpoint(run.response.mapped, other);
};

type ConclusionRule = (run: TestRun, tests: readonly TestRun[]) => string;
const NO_MAPPING = 'The mapping is unknown';

/** RFC 5780 §4.3 and §4.4, one branch each. */
const CONCLUSIONS: Readonly<Record<TestId, ConclusionRule>> = {
  'mapping-1': (run) => {
    if (!run.response) return 'UDP is blocked, or the server is down';
    return isSameEndpoint(run.response.mapped, run.from)
      ? 'Same as the local address: no NAT'
      : 'Not the local address: behind a NAT';
  },
  'mapping-2': (run, tests) => {
    if (!run.response) return NO_MAPPING;
    return hasSameMapping(run, tests, 'mapping-1')
      ? 'Same port: endpoint-independent'
      : 'Different port: endpoint-dependent';
  },
  'mapping-3': (run, tests) => {
    if (!run.response) return NO_MAPPING;
    return hasSameMapping(run, tests, 'mapping-2')
      ? 'Same port: address-dependent'
      : 'New port: address-and-port-dependent';
  },
  'filtering-2': ({ response }) =>
    response ? 'The filter accepts any source' : 'The filter checks the address',
  'filtering-3': ({ response }) =>
    response ? 'The filter ignores the port' : 'The filter also checks the port',
};

/** Returns `null` if the test ran or may still run. */
export function getSkipReason(tests: readonly TestRun[], id: TestId): string | null {
  const first = tests.find((test) => test.id === 'mapping-1' && test.finished);
  if (!first || tests.some((test) => test.id === id)) return null;
  if (!first.response) return 'skipped: no first response';
  const mapping = inferMapping(tests);
  if (mapping === 'none' && id.startsWith('mapping')) return 'skipped: there is no NAT';
  const settled =
    id === 'mapping-3' ? mapping : id === 'filtering-3' ? inferFiltering(tests) : null;
  if (settled === null) return null;
  return settled === 'unknown' ? 'skipped: previous test failed' : 'skipped: result already known';
}

/** Returns the texts for mapping and for filtering. */
export const formatVerdict = ({
  mapping,
  filtering,
}: BehaviorVerdict): readonly [string, string] => [
  mapping === 'none' ? 'none: there is no NAT' : mapping,
  filtering,
];

/** Explains why the verdict differs from the device's real behavior; `null` if it does not. */
export function explainWrongVerdict(state: DiscoveryState): string | null {
  const { net, config } = state;
  const { mapping, filtering } = inferBehavior(getDiscoveryClient(net).tests);
  const rules = getDeviceBehavior(config);
  const truth: BehaviorVerdict =
    rules?.translation === 'nat'
      ? { mapping: rules.mapping, filtering: rules.filtering }
      : { mapping: 'none', filtering: rules?.filtering ?? 'endpoint-independent' };
  if (rules?.udp === 'blocked') return null;
  if (filtering !== truth.filtering) {
    return config.fresh
      ? `The filter is ${truth.filtering}: a packet was lost.`
      : `But the filter is ${truth.filtering}: this socket had sent to 192.0.2.2 before.`;
  }
  if (mapping === truth.mapping) return null;
  switch (rules?.ports) {
    case 'linux':
      return 'But Linux keeps a port only while no other flow conflicts with it.';
    case 'preserve':
    case 'static':
      return 'But the NAT has one mapping per destination, each with the same port.';
    default:
      return `The mapping is ${truth.mapping}: a packet was lost.`;
  }
}
