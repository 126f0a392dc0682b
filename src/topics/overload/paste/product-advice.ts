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
      'Retry in one layer only, and give it a budget of one retry for ten calls, shared by all callers.',
    ],
  },
  envoy: {
    retriesOff: [
      'Send the command below to the admin port of every calling Envoy; it needs an admin layer in the runtime, and holds for all clusters. The value 100 undoes it.',
      "curl -X POST 'localhost:9901/runtime_modify?upstream.use_retry=0'",
    ],
    retryLimit: [
      'budget',
      'Give the cluster a retry budget. It replaces max_retries.',
      'circuit_breakers:\n  thresholds:\n  - retry_budget:\n      budget_percent: {value: 10}\n      min_retry_concurrency: 1',
    ],
    caveat:
      'Your route and cluster. By default each Envoy has at most 3 retries at a time, which was not played: few proxies are safer than this, and many are not.',
  },
  istio: {
    retriesOff: [
      'Put the lines below on the VirtualService’s route; deleting the block would bring back the default of two retries.',
      'retries:\n  attempts: 0',
    ],
    retryLimit: [
      'budget',
      'Give the DestinationRule a retry budget; without one Istio sets no limit. Older releases have only connectionPool.http.maxRetries.',
      'trafficPolicy:\n  retryBudget:\n    percent: 10\n    minRetryConcurrency: 1',
    ],
    caveat:
      'Your VirtualService. Its attempts do not count the first try, and a timeout is retried only with perTryTimeout and a retryOn of 5xx, gateway-error or reset.',
  },
  grpc: {
    retriesOff: [
      'gRPC never retries a call whose deadline has passed: look for the loop or interceptor that calls again, and for a proxy between.',
    ],
    retryLimit: [
      'one-try',
      'Do not call again after DEADLINE_EXCEEDED. Leave other failures to the service config’s retryPolicy, with throttling, which is off unless set.',
      '"retryThrottling": {"maxTokens": 10, "tokenRatio": 0.1}',
    ],
    deadline: (maxWait) => [
      `Begin each handler by looking at the call’s deadline, and return at once if the call has waited more than ${maxWait} ms.`,
    ],
  },
  aws: {
    retriesOff: [
      'Change the callers as below. Code that sets retries overrides the variable.',
      "# where code sets retries, in that Config:\nretries={'total_max_attempts': 1}\n# otherwise, in the environment:\nAWS_MAX_ATTEMPTS=1",
    ],
    retryLimit: [
      'quota',
      'Use standard mode, whose 500 tokens stop the retries, and keep one client for each process: every new client has 500 more.',
      "# where code sets retries, add to them:\n'mode': 'standard'\n# otherwise, in the environment:\nAWS_RETRY_MODE=standard",
    ],
    caveat:
      'Your retry settings. This was played as legacy mode, boto3’s default; standard mode has a quota on retries.',
  },
  haproxy: {
    retriesOff: [
      'Put the line below into the backend and reload. If it is HAProxy’s clients that retry, switch those off.',
      'retries 0',
    ],
    retryLimit: [
      'one-try',
      'Leave response-timeout and all-retryable-errors out of retry-on, and let no client retry a timeout.',
      'retry-on conn-failure',
    ],
    deadline: (maxWait, workers) => [
      `Keep the line in HAProxy, and let it refuse whoever has waited too long. That needs a maxconn on each server line, which add up to your ${workers} workers.`,
      `timeout queue ${maxWait}ms`,
    ],
  },
  finagle: {
    retriesOff: ['Give the clients’ retry filters the budget below.', 'RetryBudget.Empty'],
    retryLimit: [
      'token-budget',
      'Give all retry filters of a client one budget without a reserve. The default allows 20 %, and each client 10 retries a second on top.',
      'RetryBudget(ttl = 10.seconds, minRetriesPerSec = 0, percentCanRetry = 0.1)',
    ],
    caveat:
      'Whether the retries have a RetryBudget. None was played; the default one allows 20 %, and each client 10 a second on top.',
  },
};
