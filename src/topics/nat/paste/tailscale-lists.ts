import { formatList } from '#core/format.ts';
import { findSignature } from '#paste/signatures.ts';
import type { Evidence } from './evidence.ts';
import type { LineRule } from './observation.ts';
import { isOffline } from './pair.ts';
import { type AnswerPart, EMPTY_PART } from './part.ts';
import { SIGNATURES } from './signatures.ts';

/** The lists in Tailscale's output: netcheck's relays, and the health warnings of a status. */

/** Responses after which netcheck soon stops waiting (`enoughRegions` in netcheck.go). */
const ENOUGH_RELAYS = 3;
const MAX_LISTED_ENTRIES = 4;

export const TAILSCALE_LIST_RULES: readonly LineRule[] = [
  [
    /^[-*•] ([a-z\d][\w-]{0,30}): (?:([\d.]+[mµμ]?s) ?)?\(.*\)$/,
    ([, code, latency]) => ({
      kind: 'relay',
      relay: { code: code!, hasLatency: latency !== undefined },
      meaning: `the relay ${code} ${latency ? `responded in ${latency}` : 'has no latency'}`,
    }),
  ],
  [
    /^# (Health check|Funnel)/,
    ([, title]) => ({
      kind: 'status-heading',
      isHealthCheck: title === 'Health check',
      meaning: 'a heading',
    }),
  ],
  [
    /^# - (.+)/,
    ([, text]) => ({ kind: 'status-entry', text: text!, meaning: 'a notice of tailscale' }),
  ],
];

export function analyzeRelays({ relays, networks }: Evidence): AnswerPart {
  const silent = relays.filter(({ hasLatency }) => !hasLatency);
  const hasReport = networks.some(
    ({ programs, findings }) => programs.has('tailscale') && !isOffline(findings),
  );
  if (silent.length === 0 || !hasReport) return EMPTY_PART;
  const codes = [...new Set(silent.map(({ code }) => code))];
  const listed = codes.slice(0, MAX_LISTED_ENTRIES).map((code) => `“${code}”`);
  const more = codes.length - listed.length;
  const names = formatList(more > 0 ? [...listed, `${more} more`] : listed);
  const summary = `The report has no latency for the ${codes.length === 1 ? 'relay' : 'relays'} ${names}, so no response arrived from there in time.`;
  const part = {
    ...EMPTY_PART,
    verdict: 'Not every relay responded in time.',
    facts: { silentRelays: codes },
  };
  const responding = new Set(relays.filter(({ hasLatency }) => hasLatency).map(({ code }) => code));
  if (responding.size >= ENOUGH_RELAYS)
    return {
      ...part,
      isClear: true,
      summary: `${summary} That is usual for distant relays, because netcheck stops waiting soon after the third response.`,
    };
  return {
    ...part,
    summary,
    assumesAbsent: ['a relay’s latency'],
    causes: silent.slice(0, MAX_LISTED_ENTRIES).map(({ line }) => line),
    advice: [
      `If you run that relay, check that it is up and that its STUN port (UDP 3478 by default) is open. Test it with “sudo tailscale debug derp ${codes[0]}”.`,
    ],
  };
}

/** Quotes the health warnings that the table of errors does not explain. */
export function analyzeWarnings({ warnings }: Evidence): AnswerPart {
  const quotes = warnings
    .filter(({ text }) => !findSignature(SIGNATURES, text))
    .map(({ text }) => `“${text}”`);
  if (quotes.length === 0) return EMPTY_PART;
  return {
    ...EMPTY_PART,
    verdict: 'Tailscale reports a health warning.',
    summary: `Tailscale’s health check says ${formatList([...new Set(quotes)].slice(0, MAX_LISTED_ENTRIES))}.`,
  };
}
