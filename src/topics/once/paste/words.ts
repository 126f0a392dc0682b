import type { Line as TextLine } from '#paste/text.ts';
import type { Line } from '../engine/program.ts';
import {
  askMeaning,
  createHandlerText,
  findOverride,
  type HandlerText,
  listConditions,
  OVERRIDES,
} from './handler-text.ts';
import { getMeaningKey, type Settings } from './settings.ts';

/** Parses a handler that is written as steps in words. */

export const INCIDENT =
  /\b(?:charg(?:e[ds]|ing)|bill(?:ed|s|ing)|debited|paid) (?:\w+ ){0,3}(?:twice|two times)|\b(?:double|duplicate)[- ](?:charg|bill|payment)|\bwebhooks?\b.{0,40}\btwice/i;
export const NO_PROVIDER_KEY = /provider (?:takes|has|knows|accepts) no (?:idempotency )?key/i;

const SAVE = '(?:save|store|insert|record|write|create|persist|add|remember)s?';
const FORMS: readonly (readonly [Line | null, RegExp])[] = [
  [
    null,
    /^(?:verif(?:y|ie)|validate|parse|log|receive|authenticate)s?\b|^checks? (?:the )?signature/,
  ],
  ['begin', /^(?:begin|(?:begin|start|open)s? (?:a |the )?(?:db )?(?:transaction|tx))$/],
  [
    'answer',
    /^(?:answer|ack(?:nowledge)?|respond|repl(?:y|ie))s?\b|^(?:return|send)s? (?:an? |the |http )?(?:20\d|ok|success|response)|^commits? (?:the )?offset|^deletes? (?:the )?message|^20\d\b|^return$/,
  ],
  ['commit', /^commits?(?: (?:the )?(?:transaction|tx))?$/],
  ['ask', /^asks? (?:the )?provider/],
  [
    'find-order',
    /^(?:check|look|see|skip|find)s?\b.*\b(?:for (?:the|an existing) order|order (?:already )?(?:exists|is there))/,
  ],
  [
    'find',
    /^(?:check|look|see|if|skip|find|have)s?\b.*\b(?:key|seen|processed|handled|duplicate|event.?id)\b/,
  ],
  ['event', new RegExp(`^${SAVE}\\b.*\\boutbox`)],
  [
    'charge',
    /^(?:charge|bill|debit)s?(?: (?:the |their |a )?(?:credit )?(?:card|customer|user|them)s?\b| with| via|$)|^(?:take|capture|make)s? (?:the |a )?(?:payment|money)|^(?:call|create)s? (?:the |a )?(?:stripe|charge|payment ?intent|(?:payment )?provider)/,
  ],
  [
    'order',
    new RegExp(
      `^(?:${SAVE}|upserts?)\\b.*\\b(?:order|row|booking|invoice|purchase|payment)\\b|^save$`,
    ),
  ],
  [
    'key',
    new RegExp(
      `^${SAVE}\\b.*\\b(?:key|event.?id|as (?:seen|processed))\\b|^marks?\\b.*\\b(?:event|message|key)\\b.*\\b(?:seen|processed|handled|done)|^marks? (?:it )?(?:as )?(?:seen|processed|handled)`,
    ),
  ],
  ['order!', /^(?:updates? (?:the )?order(?:'s)? status|marks? (?:the )?order (?:as )?paid)/],
  ['publish', /^(?:publish(?:es)?|(?:send|email|emit|notify|enqueue|produce)s?)\b/],
];
const SEPARATOR =
  /-+>|=>|→|[;,](?! *(?:with|without|using|unique|on conflict)\b)|\.\s|\b(?:and )?(?:then|after that|afterwards)\b|\band\b/;
/** Subject before the first step of a sentence: “my Stripe webhook”, “handler:”. */
const SUBJECT =
  /^(?:(?:(?:i|we) have )?(?:my|our|the|this|an?) (?:[\w.]+ ){0,2}?)?(?:(?:webhook|handler|endpoint|code|server|app|service|worker|consumer|function|job|backend|api|lambda):? )+(?:(?:that|which|first|just) )*/;
const FRESH_KEY = /\b(?:without|no|new|fresh|random|uuid)\b/;
const CONDITIONAL =
  /\b(?:if|unless|when|each|every|retry|again|twice|later|not|refund|before|after(?! that))\b/;
const EARLY_EXIT = /^(?:if (?:so|yes|found|it is)\b.*|(?:return|skip|stop|exit)\b.*)$/;

const splitPhrases = (text: string): readonly string[] =>
  text
    .toLowerCase()
    .split(SEPARATOR)
    .map((phrase) =>
      phrase.replace(
        /^[\s/#*•-]*(?:(?:step )?\d+[.):]?(?: |$)(?<!20\d ?))?\s*(?:(?:first|finally|we|i|it) )*|[\s.*/]+$/g,
        '',
      ),
    )
    .map((phrase) => (INCIDENT.test(phrase) ? phrase : phrase.replace(SUBJECT, '')))
    .filter(Boolean);

/** Returns the model's line for a phrase; `null` if it has no effect, `undefined` if unknown. */
function parsePhrase(phrase: string): Line | null | undefined {
  const [line] = FORMS.find(([, form]) => form.test(phrase)) ?? [];
  if (line === 'charge' && FRESH_KEY.test(phrase) && /key|uuid/.test(phrase)) return line;
  if (line && !line.startsWith('find') && CONDITIONAL.test(phrase)) return undefined;
  if (line === 'charge' && /\bkey\b/.test(phrase)) return 'charge!';
  if (line === 'order' && /\bas the key\b/.test(phrase)) return 'order-key';
  const isUnique =
    /unique|upsert|on conflict|once/.test(phrase) && !/\b(?:no|without|non)\b/.test(phrase);
  return line === 'order' && isUnique ? 'order!' : line;
}

/** Lists the model's lines that a text line names in words. */
export const listWordedLines = (text: string): readonly Line[] =>
  splitPhrases(text).flatMap((phrase) => parsePhrase(phrase) ?? []);

export function parseWords(lines: readonly TextLine[], settings: Settings): HandlerText {
  const handler = createHandlerText();
  const { steps, doubts, assumptions, notes } = handler;
  const incidents: number[] = [];
  for (const { number: at, text } of lines) {
    const override = findOverride(text);
    const named = OVERRIDES[override ?? ''];
    if (named) steps.push({ line: named, at });
    if (named) assumptions.push(...listConditions(named, `line ${at}`));
    let isGuard = false;
    for (const [phraseIndex, phrase] of (override ? [] : splitPhrases(text)).entries()) {
      const setting = settings.get(getMeaningKey(phrase));
      const line = setting ? OVERRIDES[setting] : parsePhrase(phrase);
      const followsCheck = /^(?:find|key)/.test(steps.at(-1)?.line ?? '');
      if (followsCheck && /^if (?:so|yes|found|(?:already )?(?:seen|processed))\b/.test(phrase))
        isGuard = true;
      else if (isGuard && EARLY_EXIT.test(phrase)) isGuard = false;
      else if (line) {
        isGuard = line.startsWith('find');
        steps.push({
          line,
          at,
          phraseIndex,
          ...(line === 'publish' && { label: phrase.slice(0, 24) }),
        });
        assumptions.push(...listConditions(line, `“${phrase}”`));
      } else if (INCIDENT.test(phrase)) incidents.push(at);
      else if (line === undefined && !NO_PROVIDER_KEY.test(phrase))
        doubts.push({
          ...askMeaning(at, phrase),
          question: `What does “${phrase.slice(0, 60)}” do?`,
          phrase,
          phraseIndex,
        });
    }
  }
  for (const at of incidents)
    if (!steps.some((step) => step.at === at)) notes.set(at, 'what happened');
  return handler;
}
