import * as v from 'valibot';
import type { Line } from '#paste/text.ts';
import { formatAmount, parseCount, parseDuration } from '../engine/quantities.ts';
import { MAX_BACKOFF, MAX_TRIES, type Service, serviceSchema } from '../engine/service.ts';

const CALLS = '(?:calls?|requests?|reqs?|queries|callers)';
const PER_SECOND = `(?:(?:${CALLS} ?)?(?:/ ?|per |an? |each )s(?:ec(?:ond)?)?|[rq]ps)`;
const PER_TRY = '(?: (?:per|of|for|each)(?: a| each)? (?:try|attempt|call|request))?';

/** Quantities by key: kind of value, the words for it, and its name in an annotation. */
const QUANTITIES = {
  rate: ['rate', `(?:(?:arrival|request) )?rate|traffic|load|${PER_SECOND}`, 'calls a second'],
  capacity: ['rate', 'capacity|possible|can do', 'calls a second are possible'],
  workers: ['count', '(?:worker )?threads?|workers?|slots?', 'workers'],
  work: [
    'time',
    `(?:work|(?:service|processing) time)${PER_TRY}|(?:each )?(?:(?:call|request) )?takes|each`,
    'ms of work',
  ],
  timeout: [
    'time',
    `(?:per try |client )?time ?out${PER_TRY}|deadline`,
    'ms until a try is given up',
  ],
  tries: ['count', 'try|tries|attempts?', 'tries'],
  retries: ['count', 'retry|retries', 'tries after the first'],
  layers: ['count', 'layers?', 'layers, whose tries multiply'],
  outerTries: ['count', 'outer tries', 'tries of the code above, which multiply'],
  places: ['count', 'places|(?:queue|line) (?:size|limit|capacity)', 'places in line'],
  backoff: ['time', 'back ?off', 'ms at most before the first retry'],
  clients: ['count', 'clients?|prox(?:y|ies)|sidecars?', 'clients or proxies'],
  retryFloor: ['count', 'retries at a time|retry floor', 'retries at a time for each client'],
  retryPercent: ['count', 'retry percent', '% of the calls under way may be retries'],
  retryTokens: ['count', 'retry tokens', 'tokens for the retries of each client'],
} as const;

export type Quantity = keyof typeof QUANTITIES;
export type Numbers = { readonly [key in Quantity]?: number };
/** Value of one phrase. The key `duration` is a time that the phrase does not name. */
export type Phrase = readonly [key: Quantity | 'duration', value: number];

const NUMBER = String.raw`(\.?\d[\d.,_]*k?)`;
const UNITS = { rate: `(?: ?${PER_SECOND})?`, count: '', time: ' ?([a-zµμ]+)' };
const FORMS = Object.entries(QUANTITIES).map(([key, [kind, words]]) => {
  const value = NUMBER + UNITS[kind];
  const forms = [
    `(?:${words})(?: ?[:=] ?| (?:of |is |after )?)${value}`,
    `${value} ?(?:of )?(?:${words})`,
  ];
  return { key: key as Quantity, kind, forms: forms.map((form) => new RegExp(`^${form}$`)) };
});
const FILLER =
  /^(?:(?:[-*•]|we|i|it|they|have|has|get|run|use|see|and|about|some|an?|the|our|my|up to) )+|[.,;]$/g;

function parseTime(number: string, unit: string): number {
  // In seconds a comma may be a decimal one, and a point is never a thousands separator.
  const value = unit.startsWith('s') ? Number(number) : parseCount(number);
  return parseDuration(`${value}${unit}`);
}

function parsePhrase(phrase: string): Phrase | null {
  for (const { key, kind, forms } of FORMS) {
    const [, number, unit] = forms.map((form) => form.exec(phrase)).find(Boolean) ?? [];
    if (number) return [key, kind === 'time' ? parseTime(number, unit!) : parseCount(number)];
  }
  const [, number, unit] = new RegExp(`^${NUMBER}${UNITS.time}$`).exec(phrase) ?? [];
  return number ? ['duration', parseTime(number, unit!)] : null;
}

const INSTANCES = '(?:pods|instances|replicas|servers|nodes|machines|containers|processes)';
/** Workers given as a product: “6 pods x 16 threads”, “6 pods with 16 threads each”. */
const WORKER_PRODUCT = new RegExp(
  String.raw`(?:workers: )?(?<![\d.,])(\d+) ${INSTANCES}(?: ?[x×*] ?| of | with (?=.{1,20} (?:each|per)\b))(\d+) (?:worker )?(?:threads|workers)(?: each| per pod)?`,
);
/** Content by which a clause that is not understood could change the numbers beside it. */
const SIGNIFICANT = new RegExp(
  String.raw`\d|\b(?:${INSTANCES}|per|each|two|three|four|five|six|seven|eight|nine|ten|dozens?|hundreds?|thousands?|twice|double|half|tries)\b|retr[yi]|attempt|time ?out|deadline|hedg|back.?off|budget|breaker|limit|queue|layer|lifo|cancel`,
);
const CPU_USAGE = /^(?:now )?cpu (?:is |stays |sits )?(?:at )?\d+ ?%$/;

/**
 * Parses a line of phrases such as “28/s, 4 workers”; `null` unless all of them are understood. In
 * a line with several numbers, clauses that only describe the incident are skipped.
 */
export function parseNumberLine(text: string): readonly Phrase[] | null {
  if (text.length > 400) return null;
  const clauses = text
    .toLowerCase()
    .replace(/(?<=[a-z])[_-](?=[a-z])|\s+/g, ' ')
    .replace(/[~≈] ?(?=\d)/g, '')
    .replace(/ \(?(ms|s)\)?( ?[:=] ?[\d.,]+)(?=$|[,;] )/g, '$2 $1')
    .replace(/\bno retries\b/, '0 retries')
    .replace(WORKER_PRODUCT, (_, count, each) => `${count * each} workers`)
    .replace(
      /(workers?|threads?) ?(?:[x×]|of|at) ?(\d[\d.]* ?[a-z]+)(?: each| of work)?/,
      '$1, work $2',
    )
    .split(/,(?!\d)|(?<!\d),|;|\. | and | with | against /)
    .map((clause) => clause.trim().replace(FILLER, ''))
    .filter(Boolean);
  const phrases = clauses.map(parsePhrase).filter((phrase) => phrase !== null);
  const skipped = clauses.filter((clause) => !parsePhrase(clause));
  const isNarrative = (clause: string) => CPU_USAGE.test(clause) || !SIGNIFICANT.test(clause);
  const isUnderstood =
    phrases.length > (skipped.length > 0 ? 1 : 0) &&
    phrases.every(([, value]) => Number.isFinite(value)) &&
    skipped.every(isNarrative);
  return isUnderstood ? phrases : null;
}

export const describePhrase = ([key, value]: Phrase): string =>
  `${formatAmount(value)} ${key === 'duration' ? 'ms, taken as the timeout' : QUANTITIES[key][2]}`;

/** Merges the phrases of all lines. `problems` has contradictions and ambiguities, as questions. */
export function collectNumbers(lines: ReadonlyMap<Line, readonly Phrase[]>): {
  readonly numbers: Numbers;
  readonly problems: readonly string[];
} {
  const numbers: { [key in Quantity]?: number } = {};
  const problems: string[] = [];
  const keys = [...lines.values()].flat().map(([key]) => key);
  const isTimeoutLeft =
    !keys.includes('timeout') && (keys.includes('capacity') || keys.includes('work'));
  for (const [{ number }, phrases] of lines)
    for (const [name, value] of phrases) {
      const key = name === 'duration' ? 'timeout' : name;
      if (name === 'duration' && !isTimeoutLeft)
        problems.push(`What the time in line ${number} is. Write “work” or “timeout” before it.`);
      else if ((numbers[key] ?? value) !== value)
        problems.push(`Which ${key} holds: line ${number} gives a second value.`);
      else numbers[key] = value;
    }
  return { numbers, problems };
}

/** Tries of one layer; `undefined` if neither they nor the retries are given. */
export const getLayerTries = ({ tries, retries }: Numbers): number | undefined =>
  tries ?? (retries === undefined ? undefined : retries + 1);

const EXAMPLES = {
  rate: 'calls a second: 28',
  workers: 'workers: 4',
  work: 'work: 100 ms',
  timeout: 'timeout of a try: 1 s',
  tries: 'tries: 4',
};

/** Completes a service; or returns what is missing or wrong, worded for the reader. */
export function toService(numbers: Numbers): Service | string {
  const { capacity, retries, layers = 1, outerTries = 1, ...given } = numbers;
  const layerTries = getLayerTries(numbers);
  if (retries !== undefined && layerTries !== retries + 1)
    return `Which holds: ${retries} retries are ${retries + 1} tries, not ${layerTries}.`;
  if (!Number.isInteger(layers) || layers < 1) return `A whole number of layers, not ${layers}.`;
  const fitting = capacity && given.work ? Math.round((capacity * given.work) / 1000) : 1;
  const workers = given.workers ?? (capacity && Math.max(1, fitting));
  const work = capacity && workers ? (1000 * workers) / capacity : given.work;
  if (given.work && Math.abs(work! / given.work - 1) > 0.1)
    return `Which holds: ${workers} workers with ${given.work} ms of work cannot be a capacity of ${capacity} a second.`;
  const tries = layerTries && layerTries ** layers * outerTries;
  const all: Numbers = {
    ...given,
    ...(given.retryPercent !== undefined && { retryFloor: given.retryFloor ?? 0 }),
    ...({ workers, work, tries } as Numbers),
  };
  const absent = Object.entries(EXAMPLES).filter(([key]) => all[key as Quantity] === undefined);
  if (absent.length > 0)
    return `The rest of the five numbers, in lines such as ${absent.map(([, line]) => `“${line}”`).join(', ')}. Workers are the calls that it works on at once; work is one call’s time when nobody waits.`;
  if (tries! > MAX_TRIES)
    return `At most ${MAX_TRIES} tries over all layers, not ${formatAmount(tries!)}.`;
  if ((all.backoff ?? 0) * tries! > MAX_BACKOFF * all.timeout!)
    return `A shorter backoff: with these tries and this timeout, at most ${formatAmount((MAX_BACKOFF * all.timeout!) / tries!)} ms are played.`;
  const { success, output, issues } = v.safeParse(serviceSchema, all);
  if (success) return output;
  const [issue] = issues;
  return `Another value for ${v.getDotPath(issue)}: it must be ${issue.expected ?? 'a whole number'}, not ${issue.received}.`;
}

/** Returns a text without its lines that set one of the five numbers, or the product. */
export function removeNumbers(text: string): string {
  const isReplaced = ([key]: Phrase) =>
    key in EXAMPLES || /^(?:retries|layers|capacity|duration)$/.test(key);
  const lines = text.split('\n').flatMap((line) => {
    // Indented lines and a plain `timeout` may belong to a policy.
    const isPolicy = /^(?:\s|timeout:|attempts:)/.test(line) && /^\s*\w+:$|retry_?on/im.test(text);
    if (line.startsWith('through:')) return [];
    if (isPolicy || !parseNumberLine(line)?.some(isReplaced)) return [line];
    const kept = line.split(', ').filter((part) => !parseNumberLine(part)?.some(isReplaced));
    return kept.length > 0 ? [kept.join(', ')] : [];
  });
  return lines.join('\n').replace(/^\n+/, '');
}
