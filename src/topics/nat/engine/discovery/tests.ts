import { type Endpoint, isSameEndpoint } from '../net/address.ts';
import type { ChangeRequest } from '../net/payloads.ts';
import type { EndpointDependence } from '../net/types.ts';

/** The tests of RFC 5780 §4.3 and §4.4 in the order they are run; both begin with mapping test I. */
export const TEST_IDS = [
  'mapping-1',
  'mapping-2',
  'mapping-3',
  'filtering-2',
  'filtering-3',
] as const;
export type TestId = (typeof TEST_IDS)[number];

/** Binding request of a test, and the source expected of its response. */
export interface TestRequest {
  readonly from: Endpoint;
  readonly to: Endpoint;
  /** CHANGE-REQUEST flags (RFC 5780 §7.2); `null` if the attribute is absent. */
  readonly change: ChangeRequest | null;
  readonly expectedSource: Endpoint;
}

export interface TestResponse {
  /** Source of the response, which RFC 3489 clients do not check. */
  readonly from: Endpoint;
  readonly mapped: Endpoint;
  /** The server’s other address and port. RFC 5780 §7.4. */
  readonly other: Endpoint;
  readonly at: number;
}

/** A test that was begun. Times are in milliseconds since the start of the run. */
export interface TestRun extends TestRequest {
  readonly id: TestId;
  readonly sentAt: readonly number[];
  readonly response: TestResponse | null;
  /** Whether the test has ended, by a response or by timeout. */
  readonly finished: boolean;
}

/** A server’s two addresses and two ports. RFC 5780 §6: the other is the OTHER-ADDRESS. */
export interface ServerEndpoints {
  readonly primary: Endpoint;
  readonly other: Endpoint;
}

/** The client's address, and its local ports for the mapping and filtering tests. */
export interface ClientPorts {
  readonly ip: string;
  readonly mappingPort: number;
  readonly filteringPort: number;
}

/** RFC 5780 §4.3, §4.4. */
export function createTestRequest(
  id: TestId,
  { ip, mappingPort, filteringPort }: ClientPorts,
  { primary, other }: ServerEndpoints,
): TestRequest {
  const plain = (to: Endpoint): TestRequest => ({
    from: { ip, port: mappingPort },
    to,
    change: null,
    expectedSource: to,
  });
  const changed = (change: ChangeRequest): TestRequest => ({
    from: { ip, port: filteringPort },
    to: primary,
    change,
    expectedSource: {
      ip: change.ip ? other.ip : primary.ip,
      port: change.port ? other.port : primary.port,
    },
  });
  switch (id) {
    case 'mapping-1':
      return plain(primary);
    case 'mapping-2':
      return plain({ ip: other.ip, port: primary.port });
    case 'mapping-3':
      return plain(other);
    case 'filtering-2':
      return changed({ ip: true, port: true });
    case 'filtering-3':
      return changed({ ip: false, port: true });
  }
}

/** Discovered NAT behavior. Mapping `none` means that the mapped endpoint equals the local one. */
export interface BehaviorVerdict {
  readonly mapping: EndpointDependence | 'none' | 'unknown';
  readonly filtering: EndpointDependence | 'unknown';
}

type Tests = readonly TestRun[];

const findFinishedTest = (tests: Tests, id: TestId): TestRun | undefined =>
  tests.find((test) => test.id === id && test.finished);

/** Returns the test that follows the finished ones; `null` when done. */
export function getNextTest(tests: Tests): TestId | null {
  if (tests.length === 0) return 'mapping-1';
  // No response at all: UDP is blocked, or the server is down.
  if (!findFinishedTest(tests, 'mapping-1')?.response) return null;
  if (inferMapping(tests) === null)
    return findFinishedTest(tests, 'mapping-2') ? 'mapping-3' : 'mapping-2';
  if (inferFiltering(tests) === null)
    return findFinishedTest(tests, 'filtering-2') ? 'filtering-3' : 'filtering-2';
  return null;
}

/** RFC 5780 §4.3. Returns `null` while more tests are needed. */
export function inferMapping(tests: Tests): BehaviorVerdict['mapping'] | null {
  const [one, two, three] = [
    findFinishedTest(tests, 'mapping-1'),
    findFinishedTest(tests, 'mapping-2'),
    findFinishedTest(tests, 'mapping-3'),
  ];
  if (!one) return null;
  if (!one.response) return 'unknown';
  if (isSameEndpoint(one.response.mapped, one.from)) return 'none';
  if (!two) return null;
  if (!two.response) return 'unknown';
  if (isSameEndpoint(two.response.mapped, one.response.mapped)) return 'endpoint-independent';
  if (!three) return null;
  if (!three.response) return 'unknown';
  return isSameEndpoint(three.response.mapped, two.response.mapped)
    ? 'address-dependent'
    : 'address-and-port-dependent';
}

/** RFC 5780 §4.4. Returns `null` while more tests are needed. */
export function inferFiltering(tests: Tests): BehaviorVerdict['filtering'] | null {
  const [one, two, three] = [
    findFinishedTest(tests, 'mapping-1'),
    findFinishedTest(tests, 'filtering-2'),
    findFinishedTest(tests, 'filtering-3'),
  ];
  if (one && !one.response) return 'unknown';
  if (!two) return null;
  if (two.response) return 'endpoint-independent';
  if (!three) return null;
  return three.response ? 'address-dependent' : 'address-and-port-dependent';
}

export const inferBehavior = (tests: Tests): BehaviorVerdict => ({
  mapping: inferMapping(tests) ?? 'unknown',
  filtering: inferFiltering(tests) ?? 'unknown',
});
