import type { ProductId } from '../engine/products.ts';
import type { RemedyId } from '../engine/remedies.ts';

/** Instruction in a product's words, and code to copy. */
type Instruction = readonly [prose: string, code?: string];

interface ProductAdvice {
  readonly retriesOff: Instruction;
  /** The product's own limit on retries, with the remedy that simulates it. */
  readonly retryLimit: readonly [id: RemedyId, ...Instruction];
  /** Setting that refuses late tries; default: in the service's own code. */
  deadline?(maxWaitMs: number, workers: number): Instruction;
  /** Default that makes the typed tries differ from the real ones. */
  readonly caveat?: string;
}

export const PRODUCT_ADVICE: Readonly<Record<ProductId, ProductAdvice>> = {
  other: {
    retriesOff: ['Do that in every layer that retries.'],
    retryLimit: [
      'token-budget',
      'Retry in one layer only, and give it a budget of one retry per ten requests, shared by all clients.',
    ],
  },
  envoy: {
    retriesOff: [
      'Set num_retries to 0 in the retry_policy of the routes to this service, in every calling Envoy.',
    ],
    retryLimit: [
      'budget',
      'Give the cluster a retry budget. It replaces max_retries.',
      'circuit_breakers:\n  thresholds:\n  - retry_budget:\n      budget_percent: {value: 10}\n      min_retry_concurrency: 1',
    ],
    caveat:
      'Your route and cluster. By default each Envoy has at most 3 concurrent retries, which was not simulated. That helps with few proxies, but not with many.',
  },
  istio: {
    retriesOff: [
      'Put the lines below on the VirtualService’s route; deleting the block would bring back the default of two retries.',
      'retries:\n  attempts: 0',
    ],
    retryLimit: [
      'budget',
      'Give the DestinationRule a retry budget; without one Istio sets no limit. Before Istio 1.29.2, a subset with its own trafficPolicy ignores it.',
      'trafficPolicy:\n  retryBudget:\n    percent: 10\n    minRetryConcurrency: 1',
    ],
    caveat:
      'Your VirtualService. Its attempts do not count the first attempt, and a timeout is retried only with perTryTimeout and a retryOn of 5xx, gateway-error or reset.',
  },
  grpc: {
    retriesOff: [
      'gRPC never retries a request whose deadline has passed: look for the loop or interceptor that calls again, and for a proxy in between.',
    ],
    retryLimit: [
      'one-try',
      'Do not call again after DEADLINE_EXCEEDED. Leave other failures to the service config’s retryPolicy, with throttling, which is off unless set.',
      '"retryThrottling": {"maxTokens": 10, "tokenRatio": 0.1}',
    ],
    deadline: (maxWait) => [
      `Check the deadline at the start of each handler, and return at once if the request has waited more than ${maxWait} ms.`,
    ],
  },
  aws: {
    retriesOff: [
      'Change the clients as below. Code that sets retries overrides the variable.',
      "# where code sets retries, in that Config:\nretries={'total_max_attempts': 1}\n# otherwise, in the environment:\nAWS_MAX_ATTEMPTS=1",
    ],
    retryLimit: [
      'quota',
      'Use standard mode, whose 500 tokens stop the retries, and keep one client for each process: every new client has 500 more.',
      "# where code sets retries, add to them:\n'mode': 'standard'\n# otherwise, in the environment:\nAWS_RETRY_MODE=standard",
    ],
    caveat:
      'Your retry settings. Legacy mode was simulated, which is the default of older boto3 releases. Standard mode has a quota on retries.',
  },
  haproxy: {
    retriesOff: [
      'Put the line below into the backend and reload. If it is HAProxy’s clients that retry, disable their retries.',
      'retries 0',
    ],
    retryLimit: [
      'one-try',
      'Leave response-timeout and all-retryable-errors out of retry-on, and let no client retry a timeout.',
      'retry-on conn-failure',
    ],
    deadline: (maxWait, workers) => [
      `Let HAProxy queue requests and reject those that wait too long. Give each server a maxconn, adding up to your ${workers} workers over all HAProxy instances.`,
      `timeout queue ${maxWait}ms`,
    ],
  },
  finagle: {
    retriesOff: ['Give the clients’ retry filters the budget below.', 'RetryBudget.Empty'],
    retryLimit: [
      'token-budget',
      'Give all retry filters of a client one budget without a reserve. The default allows 20%, and each client a further 10 retries per second.',
      'RetryBudget(ttl = 10.seconds, minRetriesPerSec = 0, percentCanRetry = 0.1)',
    ],
    caveat:
      'Whether the retries have a RetryBudget. None was simulated; the default one allows 20%, and each client a further 10 per second.',
  },
};
