import type { Line } from '#paste/text.ts';
import { formatTries } from '../engine/quantities.ts';
import type { PolicyAnalysis } from './policy.ts';

/** Settings by descending precedence within their group, each with its meaning. */
const SETTINGS = {
  totalInCode: [/\btotal_max_attempts["']?\s*[:=]\s*(\d+)\b/g, 'tries, the first included'],
  retriesInCode: [
    /(?:["']max_attempts["']\s*:|dict\(.*\bmax_attempts\s*=)\s*(\d+)\b/g,
    'retries after the first try: in Config, max_attempts does not count it',
  ],
  totalInEnvironment: [/\bAWS_MAX_ATTEMPTS\s*[:=]\s*["']?(\d+)\b/g, 'tries, the first included'],
  totalInFile: [
    /^\s*max_attempts\s*=\s*(\d+)$/g,
    'tries, the first included, as in an AWS config file',
  ],
  modeInCode: [/\bmode["']?\s*[:=]\s*["'](legacy|standard|adaptive)\b/g, 'mode'],
  modeInEnvironment: [/\bAWS_RETRY_MODE\s*[:=]\s*["']?(legacy|standard|adaptive)\b/g, 'mode'],
  modeInFile: [/^\s*retry_mode\s*=\s*(legacy|standard|adaptive)$/g, 'mode'],
  readTimeout: [
    /\b(?:cli_)?read_timeout\s*=\s*(\d*\.?\d+)\s*(?:[,)]|$)/g,
    's until a try is given up',
  ],
} as const;
type Key = keyof typeof SETTINGS;

const MARKER =
  /\bAWS_(?:MAX_ATTEMPTS|RETRY_MODE)\b|\btotal_max_attempts\b|["']max_attempts["']\s*:|^\s*(?:retry_mode|max_attempts)\s*=|\bretries\s*=\s*(?:\{|dict\()|botocore\.config/;
/** Names of settings; one that `SETTINGS` does not match has a value that is not a literal. */
const SETTING_NAME = /max_attempts|\b(?:retry_)?mode\b|AWS_RETRY_MODE|read_timeout/gi;
const IRRELEVANT =
  /^\s*(?:\[[\w .-]+\]|[#;].*|[(){},\s]+|(?:from|import) .*|(?:export )?(?:aws_\w+|sso_\w+|region\w*|output|role_arn|source_profile|signature_version|(?:cli_)?connect_timeout|max_pool_connections|tcp_keepalive)\s*[=:].*|retries\s*=\s*\{|.*\bConfig\((?:retries\s*=\s*\{)?|.*\.(?:client|resource)\(.*)$/i;

const DEFAULT_TRIES: Readonly<Record<string, number>> = { legacy: 5, standard: 3, adaptive: 3 };
const QUOTA_TOKENS = 500;
const BACKOFF_MS = 1000;

export const isAwsLine = ({ text }: Line): boolean => MARKER.test(text);

/** Analyses the retry settings of an AWS SDK: config file, environment, or boto3's `Config`. */
export function analyseAwsPolicy(lines: readonly Line[]): PolicyAnalysis {
  const values: { [key in Key]?: string } = {};
  const meanings = new Map<number, string>();
  const problems: string[] = [];
  for (const line of lines) {
    const text = line.text.replace(/(?:^|\s)[#;].*/, '').trimEnd();
    const found = Object.entries(SETTINGS).flatMap(([key, [form, meaning]]) =>
      [...text.matchAll(form)].map(([, value]) => ({ key: key as Key, value: value!, meaning })),
    );
    for (const { key, value } of found) {
      if ((values[key] ?? value) !== value)
        problems.push(`Which profile or client applies: line ${line.number} gives a second value.`);
      values[key] = value;
    }
    if ((text.match(SETTING_NAME)?.length ?? 0) > found.length)
      problems.push(`The value of the setting in line ${line.number}, written out.`);
    else if (found.length > 0 || IRRELEVANT.test(line.text))
      meanings.set(
        line.number,
        found.map(({ value, meaning }) => `${value} ${meaning}`).join('; '),
      );
  }
  const mode = values.modeInCode ?? values.modeInEnvironment ?? values.modeInFile;
  const fromRetries = values.retriesInCode && Number(values.retriesInCode) + 1;
  const total =
    values.totalInCode ?? fromRetries ?? values.totalInEnvironment ?? values.totalInFile;
  const tries = total === undefined ? DEFAULT_TRIES[mode ?? ''] : Number(total);
  if (!tries)
    problems.push('max_attempts from 1, or retry_mode. Their defaults differ between the SDKs.');
  if (!tries || problems.length > 0) return { policy: null, problems, meanings };
  const hasQuota = mode === 'standard' || mode === 'adaptive';
  const quota = hasQuota
    ? `each client’s ${QUOTA_TOKENS} tokens pay for some 50 retries after timeouts, and every new client brings ${QUOTA_TOKENS} more`
    : `${mode ? 'legacy mode' : 'boto3’s default mode, legacy,'} has no quota on retries`;
  const policy = {
    product: 'aws' as const,
    tries,
    numbers: {
      tries,
      backoff: BACKOFF_MS,
      ...(Number(values.readTimeout) > 0 && { timeout: 1000 * Number(values.readTimeout) }),
      ...(hasQuota && { retryTokens: QUOTA_TOKENS }),
    },
    summary: `A call has ${formatTries(tries)}${total === undefined ? `, the usual default of ${mode} mode` : ''}; ${quota}.`,
    unplayedLimits:
      { adaptive: ['adaptive mode’s rate limit'], unset: ['the quota of standard mode'] }[
        mode ?? 'unset'
      ] ?? [],
    missing: mode ? [] : ['retry_mode. Its default differs between the SDKs.'],
  };
  return { policy, problems, meanings };
}
