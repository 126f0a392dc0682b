import type { DeviceKindId } from '../kinds.ts';
import { formatEndpoint } from '../net/address.ts';
import type { ChangeRequest } from '../net/payloads.ts';
import { createNetState } from '../net/start.ts';
import { advance } from '../net/step.ts';
import type { NetState } from '../net/types.ts';
import type { DiscoveryClientState } from './client.ts';
import { type BehaviorVerdict, inferBehavior, type TestId, type TestRun } from './tests.ts';
import { buildDiscoveryTopology, DEFAULT_DISCOVERY, type DiscoveryConfig } from './topology.ts';

/** Request and response of one test, with endpoints as `ip:port`. */
export interface TestReport {
  readonly test: TestId;
  readonly from: string;
  readonly to: string;
  /** CHANGE-REQUEST flags; `null` if the attribute is absent. */
  readonly change: ChangeRequest | null;
  /** Transmission times, in milliseconds since the test began. */
  readonly sentAt: readonly number[];
  readonly answer: {
    readonly from: string;
    /** Reflexive endpoint that the server reported. */
    readonly mapped: string;
    readonly at: number;
  } | null;
}

/** Tests of one run, and its length in simulated time and steps. */
export interface DiscoveryLog {
  readonly tests: readonly TestReport[];
  readonly milliseconds: number;
  readonly frames: number;
}

export type DiscoveryResult = BehaviorVerdict & DiscoveryLog;

/** Safety limit that no correct run reaches. */
const MAX_STEPS = 5000;

export function getDiscoveryClient({ agents }: NetState): DiscoveryClientState {
  const agent = agents.host;
  if (agent?.is !== 'discovery-client') throw new Error('Nobody here finds out about a NAT.');
  return agent;
}

/** Simulates NAT behavior discovery behind a device, packet by packet. RFC 5780 §4.3, §4.4. */
export function discoverBehavior(
  kind: DeviceKindId,
  seed: number,
  overrides: Partial<Omit<DiscoveryConfig, 'kind' | 'test'>> = {},
): DiscoveryResult {
  const { tests, log } = runDiscovery({ ...overrides, kind }, seed);
  return { ...inferBehavior(tests), ...log };
}

/** Advances the network until the client has finished its tests. */
export function runDiscovery(
  config: Partial<DiscoveryConfig> & Pick<DiscoveryConfig, 'kind'>,
  seed: number,
): { readonly tests: readonly TestRun[]; readonly log: DiscoveryLog } {
  let state = createNetState(buildDiscoveryTopology({ ...DEFAULT_DISCOVERY, ...config }), seed);
  let frames = 1;
  while (frames < MAX_STEPS && getDiscoveryClient(state).phase !== 'done') {
    state = advance(state).state;
    frames += 1;
  }
  const { tests } = getDiscoveryClient(state);
  return { tests, log: { tests: tests.map(toTestReport), milliseconds: state.now, frames } };
}

function toTestReport({ id, from, to, change, sentAt, response }: TestRun): TestReport {
  const startedAt = sentAt[0]!;
  return {
    test: id,
    from: formatEndpoint(from),
    to: formatEndpoint(to),
    change,
    sentAt: sentAt.map((at) => at - startedAt),
    answer: response && {
      from: formatEndpoint(response.from),
      mapped: formatEndpoint(response.mapped),
      at: response.at - startedAt,
    },
  };
}
