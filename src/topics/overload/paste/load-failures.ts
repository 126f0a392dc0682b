import { formatCount, formatInteger } from '#core/format.ts';
import type { Answer } from '#paste/reading.ts';
import { formatAmount, formatDuration, formatShare } from '../engine/quantities.ts';
import type { LoadRun, RunFigures } from './load-test.ts';

export type Report = Omit<Answer, 'lines' | 'visualization'>;
export type Finding = Omit<Report, 'missing'> & { readonly missing?: readonly string[] };

/** Share of failures from which a run's latencies and rate are not those of successes. */
const NOTABLE_FAILURES = 0.01;
/** `SOCKET_TIMEOUT_MS` in wrk's src/wrk.h. */
const WRK_TIMEOUT_MS = 2000;
const CONNECT_ADVICE =
  'wrk does not retry a connection that it cannot create, which usually means that it has too few file descriptors. Raise ulimit -n above the number of connections, and run it again.';

/** Causes of statuses that do not depend on the load. */
const REQUEST_FAULTS: readonly (readonly [statuses: RegExp, advice: string])[] = [
  [
    /^40[137]$/,
    'The server rejects the test’s credentials or access. Add what it needs, such as an Authorization header.',
  ],
  [/^40[45]$/, 'The server does not have this path or method. Check the URL and the Host header.'],
  [
    /^429$/,
    'A rate limit rejected these requests, so the test measured that limit and not the service’s capacity.',
  ],
  [
    /^4(?!08|99)/,
    'The server rejects the request itself. Check its body and headers with curl -i.',
  ],
  [
    /^50[01]$/,
    'The application or a proxy failed. Read their logs, and check whether a single request fails too.',
  ],
];

export const isNear = (value: number, other: number, tolerance: number): boolean =>
  Math.abs(value - other) <= tolerance * other;

/** Returns the share of requests that failed; `undefined` if the text has no counts. */
export function getFailedShare({
  responses,
  refusals = 0,
  errors = 0,
  successShare,
}: RunFigures): number | undefined {
  if (responses === undefined) return successShare === undefined ? undefined : 1 - successShare;
  return responses === 0 ? 1 : (refusals + errors) / (responses + errors);
}

/** Returns the most frequent failing status. vegeta has status 0 for a request without a response. */
const findMainStatus = ({ statuses }: LoadRun): readonly [number, number] | undefined =>
  [...statuses].filter(([status]) => status === 0 || status >= 400).sort((a, b) => b[1] - a[1])[0];

/** Describes the failures of a run, however few; empty if it has none. */
export function describeFailures(run: LoadRun): string {
  const { errors, refusals, isWrk } = run.figures;
  const [status, count = 0] = findMainStatus(run) ?? [];
  return [
    count > 0 &&
      `${formatCount(count, 'request')} got ${status ? `status ${status}` : 'no response'}.`,
    isWrk && refusals && `${formatCount(refusals, 'response')} had a status of 400 or above.`,
    errors &&
      (isWrk
        ? `wrk counted ${formatCount(errors, 'socket error')}, which its rate and latencies leave out.`
        : `${formatCount(errors, 'request')} got no response.`),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Describes wrk's timeouts; empty if there are none. */
export function describeTimeouts({ timeouts, responses, corrected, timeout }: RunFigures): string {
  if (!timeouts) return '';
  const limit = `${formatDuration(timeout ?? WRK_TIMEOUT_MS)}${timeout ? '' : ', the default timeout'}`;
  // wrk 4 counts in `response_complete`. wrk2 and older releases count in `check_timeouts`.
  return corrected || responses === undefined || timeouts > responses
    ? `wrk counted ${formatCount(timeouts, 'timeout')}: it found a connection waiting for longer than ${limit}. One request can be counted several times.`
    : `${formatInteger(timeouts)} of ${formatInteger(responses)} responses took longer than ${limit}. wrk 4 includes them in its rate, but not in its latencies.`;
}

function adviseOnFailures(run: LoadRun, fallback: string): readonly string[] {
  const { isWrk, refusals = 0, errors = 0 } = run.figures;
  const [status, count = 0] = findMainStatus(run) ?? [];
  const [, fault] = REQUEST_FAULTS.find(([statuses]) => statuses.test(String(status))) ?? [];
  if (fault && count >= errors) return [fault];
  if (!isWrk) return [fallback];
  return refusals > errors
    ? [
        'wrk does not print the statuses. Find them in the server’s log or with curl -i, because a 401 or 404 does not depend on the load. If they are 502, 503 or 504, use fewer connections.',
      ]
    : [
        'A read or write error means that the connection was closed or the response was invalid. Check the server’s log, its connection limit and its keep-alive settings.',
        fallback,
      ];
}

function reportNoSuccess(run: LoadRun): Finding | null {
  const { median, mean, timeout, errors, slowest, responses } = run.figures;
  // hey prints zeros, and no status, if no request had a response.
  const isEmpty = errors !== undefined && slowest === 0 && !responses;
  if (!isEmpty && getFailedShare(run.figures) !== 1) return null;
  const typical = median ?? mean;
  const times =
    typical && timeout && isNear(typical, timeout, 0.1)
      ? `are your timeout of ${formatDuration(timeout)}`
      : 'only show how long it took to fail';
  const [status] = findMainStatus(run) ?? [];
  return {
    verdict: status ? `Every request failed, mainly with ${status}.` : 'No request succeeded.',
    summary:
      `${describeFailures(run)} Goodput was zero, so ${typical ? `these latencies ${times}` : 'this run measured nothing'}.`.trim(),
    advice: adviseOnFailures(
      run,
      'Get a single request to succeed first, from the same host. Then start again at a low rate.',
    ),
    facts: { answered: 0, ...(status && { status }) },
  };
}

/** Returns the bucket of the successes' median, if the errors are the histogram's first cluster. */
function findServedMedian({
  figures: { refusals = 0 },
  histogram,
}: LoadRun): readonly number[] | null {
  let sum = 0;
  const sums = histogram.map(([, count]) => (sum += count));
  const isSplit = sums.some(
    (below, i) => isNear(below, refusals, 0.02) && histogram[i + 1]?.[1] === 0,
  );
  const index = sums.findIndex((below) => below >= (refusals + sum) / 2);
  return isSplit && index > 0 && sum > refusals
    ? [histogram[index - 1]![0], histogram[index]![0]]
    : null;
}

/** wrk's rate counts responses, hey's and oha's all requests, and vegeta's only successes. */
function getGoodput(
  { perSecond, responses, refusals = 0, isWrk }: RunFigures,
  share: number,
): number | undefined {
  if (!perSecond || !responses) return undefined;
  return perSecond * (1 - (isWrk ? refusals / responses : share));
}

function reportFailedShare(run: LoadRun, share: number): Finding {
  const { responses = 0, refusals = 0, offered } = run.figures;
  const served = findServedMedian(run);
  const goodput = getGoodput(run.figures, share);
  const [status] = findMainStatus(run) ?? [];
  return {
    verdict: `${formatShare(share)} of the requests failed.`,
    summary: [
      describeFailures(run),
      goodput
        ? `Goodput was ${formatAmount(goodput)} requests per second.`
        : 'The latencies include the failures.',
      served && refusals > responses / 2 && 'The median is that of the error responses.',
      served &&
        `By the histogram, the median of the successes is ${served.map(formatDuration).join(' to ')}.`,
      describeTimeouts(run.figures),
    ]
      .filter(Boolean)
      .join(' '),
    advice: adviseOnFailures(
      run,
      `${offered ? 'Lower the rate' : 'Use fewer connections'} until nothing fails, and read the latencies of that run.`,
    ),
    facts: {
      refused: share,
      ...(goodput && { goodput }),
      ...(status && { status }),
      ...(served && { medianOfServedMs: served }),
    },
  };
}

/** Adds connect errors to another finding, as a fault of their own. */
function withConnectErrors(finding: Finding, count: number): Finding {
  if (count === 0) return finding;
  const advice = `The run also had ${formatCount(count, 'connect error')}. ${CONNECT_ADVICE}`;
  return { ...finding, advice: [...finding.advice, advice] };
}

/** Reports on a run whose failures invalidate its latencies or its rate; `null` for any other. */
export function reportFailures(run: LoadRun): Finding | null {
  const {
    responses,
    refusals = 0,
    timeouts = 0,
    errors = 0,
    connectErrors = 0,
    connections,
  } = run.figures;
  const share = getFailedShare(run.figures);
  const hasFewerConnections =
    connections !== undefined && connectErrors > connections / 20 && connectErrors < connections;
  const noSuccess = reportNoSuccess(run);
  if (noSuccess) return withConnectErrors(noSuccess, connectErrors);
  if (share === undefined)
    return refusals + timeouts + errors > 0
      ? {
          summary: null,
          advice: [],
          facts: {},
          missing: [
            'The total number of requests, to compare the failures with. Paste the whole output.',
          ],
        }
      : null;
  if (
    share >= NOTABLE_FAILURES &&
    !(hasFewerConnections && connectErrors > errors + refusals - connectErrors)
  )
    return withConnectErrors(reportFailedShare(run, share), connectErrors);
  if (hasFewerConnections)
    return {
      verdict: 'wrk could not open all connections.',
      summary:
        `It counted ${formatCount(connectErrors, 'connect error')} for ${formatInteger(connections)} connections, so the load was probably lower than you asked for. ${describeFailures(run)} ${describeTimeouts(run.figures)}`.trim(),
      advice: [CONNECT_ADVICE],
      facts: { connectErrors },
    };
  if (timeouts === 0 || timeouts < NOTABLE_FAILURES * (responses ?? 1)) return null;
  return {
    verdict: 'Requests exceeded wrk’s timeout.',
    summary: `${describeTimeouts(run.figures)} ${describeFailures(run)}`.trim(),
    advice: [
      'Run it again with a --timeout above the slowest response to see the real latencies, and with fewer connections to see whether the time is spent in a queue.',
    ],
    facts: { timeouts },
  };
}
