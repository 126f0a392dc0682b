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

/** Display texts of a test: the mapped endpoint or “no answer”, and what follows from it. */
export interface TestFinding {
  readonly response: string;
  readonly conclusion: string;
}

/** Returns `null` until the test has finished. */
export function getFinding(tests: readonly TestRun[], id: TestId): TestFinding | null {
  const run = tests.find((test) => test.id === id && test.finished);
  if (!run) return null;
  const response = run.response ? formatEndpoint(run.response.mapped) : 'no answer';
  return { response, conclusion: CONCLUSIONS[id](run, tests) };
}

const getMappedEndpoint = (tests: readonly TestRun[], id: TestId) =>
  tests.find((test) => test.id === id)?.response?.mapped;

const hasSameMapping = (run: TestRun, tests: readonly TestRun[], id: TestId): boolean => {
  const other = getMappedEndpoint(tests, id);
  return run.response !== null && other !== undefined && isSameEndpoint(run.response.mapped, other);
};

type ConclusionRule = (run: TestRun, tests: readonly TestRun[]) => string;
const NO_MAPPING = 'Nothing can be said about the mapping';

/** RFC 5780 §4.3 and §4.4, one branch each. */
const CONCLUSIONS: Readonly<Record<TestId, ConclusionRule>> = {
  'mapping-1': (run) => {
    if (!run.response) return 'UDP is blocked, or the server is away';
    return isSameEndpoint(run.response.mapped, run.from)
      ? 'That is its own address: no NAT'
      : 'Not its own address: there is a NAT';
  },
  'mapping-2': (run, tests) => {
    if (!run.response) return NO_MAPPING;
    return hasSameMapping(run, tests, 'mapping-1')
      ? 'Same as in I: endpoint-independent'
      : 'Not as in I: it depends on the address';
  },
  'mapping-3': (run, tests) => {
    if (!run.response) return NO_MAPPING;
    return hasSameMapping(run, tests, 'mapping-2')
      ? 'Same as in II: on the address alone'
      : 'Not as in II: on the port as well';
  },
  'filtering-2': ({ response }) =>
    response ? 'Anyone is let in: endpoint-independent' : 'Another address is not let in',
  'filtering-3': ({ response }) =>
    response ? 'Only the address counts' : 'Another port is not let in either',
};

/** Returns `null` if the test ran or may still run. */
export function getSkipReason(tests: readonly TestRun[], id: TestId): string | null {
  const first = tests.find((test) => test.id === 'mapping-1' && test.finished);
  if (!first || tests.some((test) => test.id === id)) return null;
  if (!first.response) return 'not asked: nothing comes back';
  const mapping = inferMapping(tests);
  if (mapping === 'none' && id.startsWith('mapping')) return 'not needed: there is no NAT';
  const settled =
    id === 'mapping-3' ? mapping : id === 'filtering-3' ? inferFiltering(tests) : null;
  if (settled === null) return null;
  return settled === 'unknown' ? 'not asked: II had no answer' : 'not needed: II has settled it';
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
      : `But the filter is ${truth.filtering}: this port had written to 192.0.2.2 before.`;
  }
  if (mapping === truth.mapping) return null;
  switch (rules?.ports) {
    case 'linux':
      return 'But Linux only keeps a port while no other flow has its tuple.';
    case 'preserve':
    case 'static':
      return 'But there is a mapping for each destination: it keeps the port for all of them.';
    default:
      return `The mapping is ${truth.mapping}: a packet was lost.`;
  }
}
