import { isName } from '#paste/games/members.ts';
import { findVerb, MAX_LINE_LENGTH, stripDecoration } from '#paste/games/statements.ts';
import type { Line } from '#paste/text.ts';
import { rewriteProse } from './prose.ts';
import { VERBS } from './verbs.ts';

/** Rewrites the parts of a line that have several words, so that each is one word for the parser. */

/** First character of a quoted value's word. Its code points follow, in base 36. */
const QUOTE_MARK = '\ue000';
const ID = '[\\p{L}\\d][\\p{L}\\p{M}\\d_-]*';
const PREPARED_PAIR = new RegExp(
  `^(.*)\\b(?:prepares?|asks?)\\b([^,]*?[(<⟨[])\\s*(\\d+)\\s*,\\s*(${ID})\\s*[)>⟩\\]]`,
  'iu',
);
const ROLE = new RegExp(`\\b(proposer|acceptor|node|server|replica)s? (${ID})`, 'giu');
const FIELD_NAME = /\b(?:[nbv]_?a?|id|val|value|ballot|round) ?= ?/gi;

/** Returns the value that a word stands for. */
export const unquote = (word: string): string =>
  word.startsWith(QUOTE_MARK)
    ? word.replaceAll(/\ue000([\da-z]{1,4})/g, (_, code) =>
        String.fromCodePoint(Number.parseInt(code, 36) % 0x110000),
      )
    : word;

/** Tests whether a word means nothing else to the parser. */
const isPlainWord = (word: string): boolean =>
  isName(word) &&
  !/^(?:and|in|is|sends|broadcasts|replies|becomes|ballot|round|value|null|nil)$/i.test(word) &&
  !findVerb(word, VERBS);

/** Writes a value so that the parser reads it back. */
export const quoteValue = (value: string): string => (isPlainWord(value) ? value : `"${value}"`);

/** Reads “Proposer A” as A. “Proposer 1” and “Acceptor 1” are different nodes, so they keep their roles. */
function removeRole(whole: string, role: string, name: string): string {
  if (/^\d+$/.test(name)) return /^[pa]/i.test(role) ? role + name : name;
  return isPlainWord(name) ? name : whole;
}

const encode = (value: string): string =>
  [...value].map((each) => QUOTE_MARK + each.codePointAt(0)!.toString(36)).join('');

const protectQuotes = (text: string): string =>
  text
    .replaceAll(
      /"([^"]{1,30})"(?=\s*(?:[,)>:\]]|\.?$)|\s+(?:#|(?:to|in|is|was|has|gets|chosen)\b))/g,
      (whole, inner: string) => (isPlainWord(inner) ? whole : encode(inner)),
    )
    // A lone number is a ballot, unless it is marked as a value.
    .replace(
      /(\b(?:accept(?:s|ed)?|proposes?)[ (]+)(?:"(\d+)"|(?:(?:the )?value |v ?= ?)(\d+))(?=[ ).]*$)/i,
      (_, verb: string, quoted?: string, named?: string) => verb + encode(quoted ?? named!),
    );

function simplify(text: string): string {
  const plain = stripDecoration(protectQuotes(text.normalize('NFKC')));
  if (plain.length > MAX_LINE_LENGTH) return plain;
  // In another place of the line, the end of `F#` would start a comment.
  return rewriteProse(plain.replaceAll(/(?<=^|[ (,=])[\p{L}\d]+#+(?=$|[ ,:)])/gu, encode));
}

/**
 * Finds the ballot `(round, ID)` that a line prepares. In `A: prepare(2, x)` the second operand could
 * be a value, so an ID in the verb's own brackets has to be a number or the proposer's name.
 */
function findPair(text: string): readonly [round: string, id: string] | null {
  const [, subject = '', gap = '', round = '', id] = PREPARED_PAIR.exec(text) ?? [];
  if (!id) return null;
  const isSender = subject
    .toLowerCase()
    .split(/[^\p{L}\d_-]+/u)
    .includes(id.toLowerCase());
  return gap.length > 1 || isSender || /^\d+$/.test(id) ? [round, id] : null;
}

export interface Spelling {
  /** Rewrites a line. A ballot `(2, B)` becomes `2.B`. */
  rewrite(text: string): string;
  /** Returns a ballot as the reader writes it. */
  nameBallot(ballot: string): string;
}

export function findSpelling(lines: readonly Line[]): Spelling {
  const pairs = lines.map(({ text }) => findPair(text.normalize('NFKC'))).filter((pair) => !!pair);
  const names = new Map(
    pairs.map(([round, id]) => [`${round}.${id}`.toLowerCase(), `(${round},${id})`]),
  );
  const pair = new RegExp(`(?<=[(<[,]\\s*)(\\d+)\\s*,\\s*(${ID})`, 'gu');
  const joinPair = (whole: string, round: string, id: string): string =>
    names.has(`${round}.${id}`.toLowerCase()) ? `${round}.${id}` : whole;
  return {
    rewrite: (text) =>
      simplify(text)
        .replaceAll('⟨', '<')
        .replaceAll('⟩', '>')
        .replaceAll(pair, joinPair)
        .replaceAll(FIELD_NAME, '')
        .replaceAll(ROLE, removeRole)
        .replace(/(\bpromise[sd]? \S+) accepted\b/i, '$1'),
    nameBallot: (ballot) => names.get(ballot.toLowerCase()) ?? ballot,
  };
}
