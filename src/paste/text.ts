import { runToEnd, type SlicedTask } from '#core/slices.ts';
import { type Corrections, splitCorrections } from './corrections.ts';
import { detectPrefix } from './prefixes.ts';

/** Cleaned line of a reader's text. */
export interface Line {
  /** Line number in the original text, from 1. */
  readonly number: number;
  readonly text: string;
}

/** Cleaned lines of a text, and the names of the artefacts that were removed or replaced. */
export interface CleanText {
  readonly lines: readonly Line[];
  readonly removedArtefacts: readonly string[];
  /** Corrections of the answer's model, if there are any. They are not among the lines. */
  readonly corrections?: Corrections;
}

/** Replacements that change no meaning, each with its name for the reader. */
const REPLACEMENTS: readonly (readonly [name: string, found: RegExp, by: string])[] = [
  ['invisible characters', /[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g, ''],
  ['special spaces', /[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]/g, ' '],
  ['typographic quotes', /[\u201c-\u201f\u00ab\u00bb\u2033]/g, '"'],
  ['typographic apostrophes', /[\u2018-\u201b\u2032]/g, "'"],
  ['typographic dashes', /[\u2010-\u2015\u2212]/g, '-'],
  ['bold marks around numbers', /(?<![\w*)])\*\*(\d[\w.,%]*)\*\*(?![\w*(])/g, '$1'],
  ['terminal colour codes', /\p{Cc}\[[0-9;]*m/gu, ''],
];

/** Lines of a container's log, each wrapped into JSON. */
const JSON_LOG_LINE = /^\s*\{(?:"(?:stream|time)":"[^"]*",\s*){0,2}"log":"(?:[^"\\]|\\.)*"/;
const FENCE = /^\s*(?:```|~~~)\w*\s*$/;

function unwrapLogLine(line: string): string {
  if (!JSON_LOG_LINE.test(line)) return line;
  try {
    return String(JSON.parse(line).log).replace(/\r?\n$/, '');
  } catch {
    return line;
  }
}

/** Number of characters cleaned between two yields. */
const CHUNK_LENGTH = 250_000;
const LINE_END = /\r\n|[\n\r\u0085\u2028\u2029]/;

/** Parts of a text of about equal length, each of whole lines. */
function* splitChunks(text: string): Generator<string> {
  for (let from = 0; from < text.length;) {
    const end = text.indexOf('\n', from + CHUNK_LENGTH);
    const to = end < 0 ? text.length : end + 1;
    yield text.slice(from, to);
    from = to;
  }
}

/**
 * Splits a text into lines, and removes what mails, chats, terminals, editors and containers add: a
 * common prefix, Markdown fences, line ends, special spaces. Yields the fraction done.
 */
export function* cleanTextSliced(source: string): SlicedTask<number, CleanText> {
  const { body: text, corrections } = splitCorrections(source);
  const removedArtefacts = new Set<string>();
  const lines: Line[] = [];
  let [number, offset] = [0, 0];
  let prefix: ReturnType<typeof detectPrefix> | undefined;
  for (const chunk of splitChunks(text)) {
    let plain = chunk;
    for (const [name, pattern, replacement] of REPLACEMENTS) {
      const replaced = plain.replaceAll(pattern, replacement);
      if (replaced !== plain) removedArtefacts.add(name);
      plain = replaced;
    }
    const raw = plain.split(LINE_END);
    prefix = prefix === undefined ? detectPrefix(raw) : prefix;
    offset += chunk.length;
    // The line end that ends a chunk begins no line, unless the text ends there.
    if (offset < text.length) raw.pop();
    for (const original of raw) {
      number += 1;
      const line = prefix ? original.replace(prefix.pattern, '') : original;
      if (FENCE.test(line)) removedArtefacts.add('Markdown fences');
      else lines.push({ number, text: unwrapLogLine(line).trimEnd() });
    }
    yield offset / text.length;
  }
  if (prefix) removedArtefacts.add(prefix.name);
  return {
    lines,
    removedArtefacts: [...removedArtefacts],
    ...(text !== source && { corrections }),
  };
}

export const cleanText = (text: string): CleanText => runToEnd(cleanTextSliced(text));
