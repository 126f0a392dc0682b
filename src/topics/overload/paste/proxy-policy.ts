import type { Line } from '#paste/text.ts';
import { formatDuration, formatTries, parseDuration } from '../engine/quantities.ts';
import { type Entry, parseEntries, SettingsReader } from './document.ts';
import type { Numbers } from './numbers.ts';
import type { PastedPolicy, PolicyAnalysis } from './policy.ts';

/** Keys that identify a product. */
const MARKERS = {
  grpc: /["']?\b(?:methodConfig|retryableStatusCodes|retryThrottling|initialBackoff|backoffMultiplier|hedgingPolicy)["']?\s*:|"maxAttempts"\s*:/,
  envoy:
    /\b(?:retry_policy|num_?[rR]etries|retry_on|per_try_timeout|circuit_?[bB]reakers|retry_budget)["']?\s*:/,
  istio:
    /\b(?:perTryTimeout|retryOn|trafficPolicy|connectionPool|retryBudget)["']?\s*:|kind"?: *"?(?:VirtualService|DestinationRule)|^\s*retries:$/,
} as const;
type Proxy = keyof typeof MARKERS;

export const findProxy = (lines: readonly Line[]): Proxy | undefined =>
  (Object.keys(MARKERS) as Proxy[]).find((id) => lines.some(({ text }) => MARKERS[id].test(text)));

/** Keys of a retry policy that determine the tries, and those that do not affect them. */
const POLICY_KEYS =
  /^(?:numretries|attempts|maxattempts|pertrytimeout|retryon|retryablestatuscodes)$/;
const NEUTRAL_KEYS =
  /^(?:(?:initial|max)?backoff(?:multiplier)?|retrybackoff|retriable\w+|retry(?:hostpredicate|priority|remotelocalities|ignoreprevioushosts)|hostselectionretrymaxattempts)$/;
/** Keys that change when tries are sent, and are not simulated. */
const UNSUPPORTED_KEYS =
  /^(?:hedg(?:e|ing)policy|fault|budgetinterval|retrypolicytypedconfig|maxstreamduration|<<)$/;
/** Keys of limits that may reduce the tries, and are not simulated. */
const LIMIT_KEYS =
  /^(?:(?:http[12])?max(?:pendingrequests|requests|connections)|outlierdetection|ratelimits)$/;
/** Conditions under which Envoy retries a per-try timeout, which it treats as a reset. */
const TIMEOUT_CONDITION = /(?:^|,)\s*(?:5xx|gateway-error|reset)\s*(?:,|$)/;
const GRPC_MAX_ATTEMPTS = 5;
const ENVOY_DEFAULTS = { timeout: 15_000, backoff: 25, retryFloor: 3, retryPercent: 20 };

function analyseGrpc(settings: SettingsReader, timeout: number | undefined): PastedPolicy {
  const given = settings.read(settings.find(/^maxattempts$/), 'tries, the first included');
  const tries = given ? Math.min(given, GRPC_MAX_ATTEMPTS) : null;
  const throttling = settings.find(/^retrythrottling$/);
  if (throttling) settings.note(throttling, 'retries stop while many calls fail');
  const deadline = timeout ? `deadline of ${formatDuration(timeout)}` : 'deadline';
  const cap = given && given > GRPC_MAX_ATTEMPTS ? ' (gRPC allows no more)' : '';
  const failures = throttling
    ? 'retryThrottling holds back the retries of other failures'
    : 'with no retryThrottling here, a server that fails after its work can get them all';
  return {
    product: 'grpc',
    tries,
    numbers: { tries: 1, ...(timeout && { timeout }) },
    summary: `One ${deadline} covers all ${tries ? `${tries} tries` : 'tries'} of a call${cap}, so gRPC never retries its own timeout; ${failures}.`,
    unplayedLimits: throttling ? ['retryThrottling'] : [],
    missing: [
      'Whether your code calls again after DEADLINE_EXCEEDED. If so, write its tries as “outer tries: 3”.',
    ],
  };
}

/** Returns the limit on concurrent retries; empty if the text has none. */
function readRetryLimit(settings: SettingsReader, isEnvoy: boolean): Numbers {
  const budget = settings.find(/^retrybudget$/);
  if (budget) {
    settings.note(budget, 'a budget limits the retries at a time');
    const within = settings.entries.filter(({ parent }) =>
      [parent, parent?.parent].includes(budget),
    );
    const percent = settings.find(
      /^(?:percent|value|budgetpercent)$/,
      within.filter(({ text }) => text),
    );
    const floor = settings.find(/^minretryconcurrency$/);
    return {
      retryPercent:
        settings.read(percent, '% of the calls under way') ?? ENVOY_DEFAULTS.retryPercent,
      retryFloor: settings.read(floor, 'retries are always allowed') ?? ENVOY_DEFAULTS.retryFloor,
    };
  }
  const limit = settings.read(settings.find(/^maxretries$/), 'retries at a time, for each proxy');
  // Istio reads 0 as unset. An Envoy cluster without the setting has the default.
  const hasCluster =
    isEnvoy &&
    settings.entries.some(({ key }) => /^(?:clusters|circuitbreakers|thresholds)$/.test(key));
  const retryFloor = isEnvoy
    ? (limit ?? (hasCluster ? ENVOY_DEFAULTS.retryFloor : undefined))
    : limit || undefined;
  return retryFloor === undefined ? {} : { retryFloor };
}

function describeLimit({ retryFloor, retryPercent }: Numbers, isEnvoy: boolean): string {
  if (retryPercent !== undefined)
    return `each proxy keeps its retries to ${retryPercent} % of the calls under way, or ${retryFloor} if that is more`;
  if (retryFloor !== undefined) return `each proxy has at most ${retryFloor} retries at a time`;
  return isEnvoy
    ? 'each proxy has at most 3 retries at a time unless its cluster says otherwise'
    : 'Istio sets no limit on retries at a time unless a DestinationRule does';
}

function analyseRoute(
  settings: SettingsReader,
  product: Proxy,
  routeTimeout?: number,
): PastedPolicy {
  const isEnvoy = product === 'envoy';
  const limit = readRetryLimit(settings, isEnvoy);
  const count = settings.read(
    settings.find(/^(?:numretries|attempts)$/),
    'retries after the first try',
  );
  const perTry = settings.read(settings.find(/^pertrytimeout$/), 'for each try', true);
  const backoff = settings.read(settings.find(/^(?:baseinterval|backoff)$/), 'of backoff', true);
  const conditions = settings.find(/^retryon$/);
  const retriesTimeouts = TIMEOUT_CONDITION.test(conditions?.text ?? '');
  if (conditions)
    settings.note(conditions, `a try that times out is ${retriesTimeouts ? '' : 'not '}retried`);
  const limitText = describeLimit(limit, isEnvoy);
  const base = {
    product,
    unplayedLimits: isEnvoy && limit.retryFloor === undefined ? ['the cluster’s max_retries'] : [],
    missing:
      limit.retryFloor === undefined
        ? [
            isEnvoy
              ? 'The cluster, with its circuit_breakers.'
              : 'The DestinationRule, if there is one.',
          ]
        : [],
  };
  // Without retry_on Envoy retries nothing, so such a text is likely an excerpt.
  if (isEnvoy ? !conditions : count === undefined) {
    const summary = `This has no ${isEnvoy ? 'retry_on' : 'attempts'}, so the tries are not known; ${limitText}.`;
    return { ...base, tries: null, numbers: limit, summary };
  }
  const allowed = (count ?? 1) + 1;
  // A route timeout of 0 is disabled.
  const total =
    (routeTimeout ?? (isEnvoy ? ENVOY_DEFAULTS.timeout : 0)) || Number.POSITIVE_INFINITY;
  const timeout = Math.min(perTry || total, total);
  const isRetried = retriesTimeouts && timeout < total;
  const tries = isRetried ? Math.min(allowed, Math.ceil(total / timeout)) : allowed;
  const perTryKey = isEnvoy ? 'per_try_timeout' : 'perTryTimeout';
  const reason =
    timeout < total
      ? 'only 5xx, gateway-error and reset include it'
      : `that takes a ${perTryKey} below the route’s timeout`;
  const fit =
    tries < allowed
      ? `, and ${tries} of ${formatDuration(timeout)} fit into the route’s ${formatDuration(total)}`
      : `, each of ${formatDuration(timeout)}`;
  const start = `The route allows ${formatTries(allowed)}`;
  const isTimeoutAbsent = routeTimeout === undefined && allowed > 1;
  return {
    ...base,
    tries,
    numbers: {
      ...limit,
      tries: isRetried ? tries : 1,
      backoff: backoff ?? ENVOY_DEFAULTS.backoff,
      ...(Number.isFinite(timeout) && { timeout }),
    },
    summary:
      allowed === 1
        ? `${start}.`
        : `${start}${isRetried ? fit : `, but none after a timeout (${reason})`}; ${limitText}.`,
    missing: [
      ...base.missing,
      ...(isTimeoutAbsent
        ? [`The route’s timeout. The default was taken: ${isEnvoy ? '15 s' : 'none'}.`]
        : []),
    ],
  };
}

/** Returns the `timeout` entries that apply to the policies: beside them, or in routes below. */
function listTimeouts(entries: readonly Entry[], policies: readonly Entry[]): readonly Entry[] {
  const scopes = policies.map(({ parent, siblings }) => parent?.siblings ?? siblings);
  const hasRoutes = scopes.some((scope) => scope.some(({ key }) => key === 'routes'));
  return entries.filter(
    ({ key, siblings, parent }) =>
      key === 'timeout' && (scopes.includes(siblings) || (hasRoutes && parent?.key === 'route')),
  );
}

const isInPolicy = ({ key, parent }: Entry): boolean =>
  POLICY_KEYS.test(key) && (!parent || /^retr(?:ies|ypolicy)$/.test(parent.key));

/** Tests whether an entry could change the tries, and has not been read. */
function isUnknown(entry: Entry, settings: SettingsReader): boolean {
  const { key, text, parent, siblings } = entry;
  if (UNSUPPORTED_KEYS.test(key)) return true;
  if (key === 'priority' && parent?.key === 'thresholds') return !/^default$/i.test(text);
  if (POLICY_KEYS.test(key)) return !isInPolicy(entry);
  if (NEUTRAL_KEYS.test(key) || LIMIT_KEYS.test(key) || settings.used.has(entry)) return false;
  // A number at the top level is likely one that the reader has added.
  return parent ? siblings.some(isInPolicy) : /^\d/.test(text) && key !== 'connecttimeout';
}

/** Returns the questions that a document with several routes or clusters leaves open. */
function findAmbiguities(entries: readonly Entry[], timeouts: readonly Entry[]): readonly string[] {
  const policies = [...new Set(entries.filter(isInPolicy).map(({ siblings }) => siblings))];
  const shapes = policies.map((policy) =>
    String(
      policy
        .filter(isInPolicy)
        .map(({ key }) => key)
        .sort(),
    ),
  );
  if (new Set(shapes).size > 1 || (timeouts.length > 0 && timeouts.length < policies.length))
    return [`Which policy applies: there are ${policies.length}. Paste one route or method.`];
  const clusters = new Set(
    entries.filter(({ parent }) => parent?.key === 'clusters').map(({ siblings }) => siblings),
  );
  if (clusters.size > 1 && entries.some(({ key }) => key === 'circuitbreakers'))
    return [
      `Which cluster applies: there are ${clusters.size}. Paste one route, with its cluster.`,
    ];
  const perTry = entries.find(({ key }) => key === 'pertrytimeout')?.text ?? '';
  return timeouts
    .filter(({ parent, text }) => !parent && parseDuration(text) === parseDuration(perTry))
    .map(
      ({ line }) =>
        `Whether the timeout in line ${line} is the route’s. Then no retry fits into it; if it is that of a try, take it out.`,
    );
}

/** Analyses a gRPC service config, an Envoy route or cluster, or Istio's resources. */
export function analyseProxyPolicy(lines: readonly Line[], product: Proxy): PolicyAnalysis {
  const entries = parseEntries(lines);
  if (typeof entries === 'number') {
    const problem = `Whole YAML or JSON: it breaks at line ${entries}. Keep the indentation, and close every bracket.`;
    return { policy: null, problems: [problem], meanings: new Map() };
  }
  const settings = new SettingsReader(entries);
  const { problems } = settings;
  const timeouts = listTimeouts(entries, entries.filter(isInPolicy));
  problems.push(...findAmbiguities(entries, timeouts));
  const timeout = settings.read(
    settings.find(/^timeout$/, timeouts),
    'for all tries together',
    true,
  );
  const policy =
    product === 'grpc' ? analyseGrpc(settings, timeout) : analyseRoute(settings, product, timeout);
  const limits = entries.filter(({ key }) => LIMIT_KEYS.test(key));
  for (const entry of limits) settings.note(entry, 'a limit that is not played');
  const meanings = new Map([
    ...lines.map(({ number }) => [number, ''] as const),
    ...settings.meanings,
  ]);
  for (const { key, line } of entries.filter((entry) => isUnknown(entry, settings))) {
    meanings.delete(line);
    problems.push(
      key === 'timeout'
        ? `Which timeout line ${line} is. That of a try is written as “timeout of a try: 1 s”.`
        : `What the setting in line ${line} does. It could change the answer, and is not played.`,
    );
  }
  const unplayedLimits = [
    ...policy.unplayedLimits,
    ...new Set(limits.map(({ line }) => `the limit in line ${line}`)),
  ];
  return { policy: problems.length > 0 ? null : { ...policy, unplayedLimits }, problems, meanings };
}
