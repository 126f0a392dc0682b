import { formatInteger } from '#core/format.ts';
import type { SlicedTask } from '#core/slices.ts';
import type { Visualization } from '#paste/reading.ts';
import { type Edge, findEdge, playTrial } from '../engine/edge.ts';
import type { ProductId } from '../engine/products.ts';
import { formatAmount, formatDuration, formatShare, formatTries } from '../engine/quantities.ts';
import {
  getMaxWait,
  getSafePlaces,
  isEmergency,
  type RemedyId,
  resize,
} from '../engine/remedies.ts';
import {
  estimateTriggerStall,
  getCapacity,
  getRecoveryThreshold,
  getServiceLoad,
  getTriesPerTimeout,
  MAX_BACKOFF,
  type Service,
  toModel,
} from '../engine/service.ts';
import { MAX_SHOWN_STOP, type YoursConfig } from '../engine/yours-config.ts';
import type { Report } from './load-failures.ts';
import { PRODUCT_ADVICE } from './product-advice.ts';

export type EdgeReport = Report & { readonly visualization: Visualization | null };
type Task<Result> = SlicedTask<number, Result>;

/** Length of a trial's stop, as a multiple of the fatal stop or else of the timeout. */
const TRIAL_STOP_FACTOR = 3;
/** Load up to which a service that is too small is simulated. */
const MAX_SIMULATED_LOAD = 3;

const DRAINING = 'Without a restart, the queue has to drain first.';

const formatAbout = (ms: number): string => formatDuration(Number(ms.toPrecision(2)));
const withCode = (prose: string, code?: string): string => (code ? `${prose}\n${code}` : prose);

/**
 * Returns a remedy's recovery time, or `null`. Without a known backoff an emergency remedy has to
 * work both for clients that retry at once and for clients that wait, which outlast a restart.
 */
function* tryRemedy(service: Service, id: RemedyId, stop: number): Task<number | null> {
  const { recoveryTime } = yield* playTrial(service, id, stop);
  if (recoveryTime === null || !isEmergency(id) || service.backoff !== undefined)
    return recoveryTime;
  const backoff = service.timeout * Math.min(2, MAX_BACKOFF / service.tries);
  const waiting = yield* playTrial({ ...service, backoff }, id, stop);
  return waiting.recoveryTime === null ? null : Math.max(recoveryTime, waiting.recoveryTime);
}

const describeQueueLimit = (service: Service): string =>
  `limit the service’s queue to ${formatInteger(getSafePlaces(service))} requests over all instances, and reject the rest`;

/** Candidate remedies in the order of the advice: instruction, cost and code. */
function listRemedies(
  service: Service,
  product: ProductId,
): readonly (readonly [RemedyId, string, string, (string | undefined)?])[] {
  const { retriesOff, retryLimit, deadline } = PRODUCT_ADVICE[product];
  const maxWait = Number(getMaxWait(service).toPrecision(2));
  const [late, lateCode] = deadline?.(maxWait, service.workers) ?? [
    `Drop any request that has been queued for more than ${formatDuration(maxWait)}.`,
  ];
  const [limitId, limit, limitCode] = retryLimit;
  const clients =
    limitId === 'budget' || limitId === 'quota'
      ? ` Each client has its own limit, ${service.clients ? `and all ${service.clients} were simulated` : 'but only one was simulated, so enter the number of your clients'}.`
      : '';
  return [
    [
      'retries-off-restart',
      `Now: disable retries. ${retriesOff[0]} Enable retries again once nothing fails.`,
      `${DRAINING} Meanwhile clients see every failure.`,
      retriesOff[1],
    ],
    [
      'short-line-restart',
      `Now, without changing the clients: ${describeQueueLimit(service)}.`,
      DRAINING,
    ],
    [
      limitId,
      `Long-term fix, in the clients. ${limit}`,
      `Some requests fail that a retry would have saved.${clients}`,
      limitCode,
    ],
    ['deadline', `Long-term fix, in the server. ${late}`, 'Those requests get an error.', lateCode],
    [
      'short-line',
      `Long-term fix, by load shedding: ${describeQueueLimit(service)}.`,
      'A larger burst gets errors.',
    ],
  ];
}

function* adviseMetastable(service: Service, product: ProductId, fatalStop: number) {
  const stop = TRIAL_STOP_FACTOR * fatalStop;
  const advice: string[] = [];
  const remedies: { remedy: RemedyId; backAfterMs: number | null }[] = [];
  for (const [remedy, instruction, cost, code] of listRemedies(service, product)) {
    const time = yield* tryRemedy(service, remedy, stop);
    remedies.push({ remedy, backAfterMs: time === null ? null : Math.round(time) });
    if (time === null) continue;
    const back = time < service.timeout / 10 ? 'at once' : `within ${formatAbout(time)}`;
    const trial = isEmergency(remedy)
      ? 'Simulated during the retry storm, with a restart that discards the queue'
      : `Simulated with a stall of ${formatDuration(stop)}`;
    advice.push(withCode(`${instruction} ${trial}, the service recovers ${back}. ${cost}`, code));
  }
  const futile: string[] = [];
  for (const [remedy, name] of [
    ['restart', 'a restart alone, if clients back off between attempts'],
    ['twice-the-workers', 'twice the workers'],
  ] as const) {
    const time = yield* tryRemedy(service, remedy, stop);
    remedies.push({ remedy, backAfterMs: time === null ? null : Math.round(time) });
    if (time === null) futile.push(name);
  }
  if (futile.length > 0) advice.push(`These did not help in the simulation: ${futile.join('; ')}.`);
  return { advice, remedies };
}

function* reportUndersized(
  service: Service,
  kind: 'too-slow' | 'overloaded',
): Task<Omit<Report, 'facts' | 'missing'>> {
  const load = getServiceLoad(service);
  const resized = resize(service);
  const advice: string[] = [];
  if (kind === 'overloaded' && load <= MAX_SIMULATED_LOAD) {
    const { answeredShare } = yield* playTrial(service, 'short-line-restart', service.timeout);
    if (answeredShare > 0)
      advice.push(
        `Now: ${describeQueueLimit(service)}. Simulated from an empty queue, ${formatShare(answeredShare)} of the requests succeed.`,
      );
  }
  const changes = [
    ...(resized.workers > service.workers ? [`${formatInteger(resized.workers)} workers`] : []),
    ...(kind === 'too-slow' ? [`a timeout of ${formatDuration(resized.timeout)}`] : []),
  ];
  if ((yield* playTrial(resized, null, 0)).answeredShare === 1)
    advice.push(
      `Long-term fix: ${changes.join(' and ')}, or a shorter service time. Simulated from an empty queue, every request then succeeds. Enter the new numbers to see which stall would cause a retry storm.`,
    );
  if (kind === 'too-slow')
    return {
      verdict: 'The timeout is below the service time.',
      summary: `A request takes ${formatDuration(service.work)}, but clients time out after ${formatDuration(service.timeout)}, so goodput is zero even without a stall.`,
      advice,
    };
  return {
    verdict: 'Overload: the load exceeds the capacity.',
    summary: `Utilization is ${formatShare(load)}: the service can handle ${formatAmount(getCapacity(service))} requests per second and receives ${formatAmount(service.rate)}, so its queue never drains, with or without retries.`,
    advice,
  };
}

function* reportRecovery(
  service: Service,
  survivedStop: number | null,
): Task<Omit<Report, 'facts' | 'missing'>> {
  const stop = TRIAL_STOP_FACTOR * service.timeout;
  const { recoveryTime } = yield* playTrial(service, null, stop);
  const limit = formatShare(getRecoveryThreshold(service));
  const reason = survivedStop
    ? `the service recovered from every simulated stall, up to ${formatDuration(survivedStop)}`
    : service.retryTokens === undefined
      ? `with ${formatTries(service.tries)}${service.retryFloor === undefined ? '' : ' and your retry limit'} the queue drains at any utilization below ${limit}`
      : 'the queue drains once the clients’ retry quotas are empty';
  const back =
    recoveryTime === null
      ? 'the queue had not drained when the simulation ended'
      : `the service recovers in ${formatAbout(recoveryTime)}`;
  return {
    verdict:
      recoveryTime === null
        ? 'The service recovers only very slowly.'
        : 'The simulated service recovers by itself.',
    isClear: recoveryTime !== null,
    cannotShow: [
      'These numbers cannot show how the load and the service time change in an incident.',
    ],
    summary: `Utilization is ${formatShare(getServiceLoad(service))}, and ${reason}.`,
    advice: [
      `After a simulated stall of ${formatDuration(stop)}, ${back}. A longer stall needs a longer recovery.`,
      'If your service stays overloaded, one of these numbers changes during the incident. Look for an outer layer that also retries, and for a longer service time after a restart, as with a cold cache.',
    ],
  };
}

function describeScope(service: Service): Pick<Report, 'checked' | 'assumptions'> {
  const { scale } = toModel(service);
  return {
    checked: ['a simulation of this service’s queue, timeouts and retries'],
    assumptions: [
      'Requests arrive evenly, take equally long, and wait in one queue, oldest first, even after their client has timed out.',
      'During a stall, requests are accepted and none is started.',
      'Random arrivals move the tipping point by 10% to 20%, and from about 90% utilization no stall is needed.',
      ...(scale < 0.99
        ? [
            `The simulation was ${formatAmount(1 / scale)} times smaller, at the same load, which moves the tipping point by a few percent.`,
          ]
        : []),
    ],
  };
}

function createVisualization(
  service: Service,
  product: ProductId,
  edge: Edge,
  remedies: readonly RemedyId[],
): Visualization | null {
  const stops: YoursConfig['stops'] =
    edge.kind === 'metastable'
      ? [edge.fatalStop, edge.survivedStop]
      : [TRIAL_STOP_FACTOR * service.timeout, service.timeout];
  if (stops[0] > MAX_SHOWN_STOP * service.timeout) return null;
  const config: YoursConfig = { service, product, stops, remedies: [...remedies], remedy: null };
  return { scenario: 'your-service', config, frame: 'end' };
}

/** Finds a service's edge, and simulates the remedies for it. Yields simulated times. */
export function* reportEdge(service: Service, product: ProductId): Task<EdgeReport> {
  const edge = yield* findEdge(service);
  const load = getServiceLoad(service);
  const healsBelow = getRecoveryThreshold(service);
  const byLaw = edge.kind === 'metastable' ? estimateTriggerStall(service) : null;
  const facts = {
    outcome: edge.kind,
    load,
    tries: service.tries,
    fatalStopMs: edge.kind === 'metastable' ? edge.fatalStop : null,
    survivedStopMs: 'survivedStop' in edge ? edge.survivedStop : null,
    fatalStopByLawMs: byLaw && Math.round(byLaw),
    healsBelow: edge.kind === 'too-slow' ? null : healsBelow,
    healsBelowRate: edge.kind === 'too-slow' ? null : healsBelow * getCapacity(service),
    longestLine: edge.kind === 'too-slow' ? 0 : Math.floor(getTriesPerTimeout(service) + 1e-9),
  };
  if (edge.kind === 'too-slow' || edge.kind === 'overloaded')
    return {
      ...(yield* reportUndersized(service, edge.kind)),
      ...describeScope(service),
      facts,
      missing: [],
      visualization: null,
    };
  if (edge.kind === 'heals') {
    const report = yield* reportRecovery(service, edge.survivedStop);
    return {
      ...report,
      ...describeScope(service),
      facts,
      missing: [],
      visualization: createVisualization(service, product, edge, []),
    };
  }
  const { advice, remedies } = yield* adviseMetastable(service, product, edge.fatalStop);
  const law = byLaw
    ? ` The rule of thumb, timeout × (1 + (1 − load)² / load), gives a stall of ${formatDuration(byLaw)}.`
    : '';
  return {
    verdict: `Retry storm after a ${formatDuration(edge.fatalStop)} stall.`,
    summary: `Utilization is ${formatShare(load)}. After a stall of ${formatDuration(edge.fatalStop)}, such as a pause or a slow start after a deploy, requests time out in the queue and goodput falls to zero. With ${service.tries} attempts per request, the service stays overloaded until the load is below ${formatShare(healsBelow)} (${formatAmount(facts.healsBelowRate!)} requests per second).`,
    advice: [
      ...advice,
      `In a queue of more than ${formatInteger(facts.longestLine)} requests, the last one times out before it reaches a worker.${law}`,
    ],
    ...describeScope(service),
    facts: { ...facts, remedies },
    missing: [],
    visualization: createVisualization(
      service,
      product,
      edge,
      remedies.map(({ remedy }) => remedy),
    ),
  };
}
