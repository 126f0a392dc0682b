import { removeComment } from './comments.ts';

/** Splits a typed list of operations into names and punctuation. */

export interface Token {
  /** `word` may be a verb, whereas `quoted` is always a name. */
  readonly kind: 'word' | 'quoted' | 'mark';
  readonly text: string;
  /** Line number, from 1. */
  readonly line: number;
  /** Offset in the line, from 0. Cleaning the text may shift it a little. */
  readonly column?: number;
  /** The short form or arrow that `text` replaces. */
  readonly typed?: string;
}

export type Place = Omit<Token, 'kind'>;

/** Whether a token is one of some marks, which spaces separate. */
export const isMark = (token: Token | undefined, marks: string): boolean =>
  token?.kind === 'mark' && marks.split(' ').includes(token.text);

export const isWord = (token: Token | undefined, pattern: RegExp): boolean =>
  token?.kind === 'word' && pattern.test(token.text);

/** Mistake in a list. Its message names the place and the cause. */
export class ListError extends Error {
  readonly place: Place;

  constructor(place: Place, cause: string) {
    const text = place.typed ?? place.text;
    const characters = [...text];
    const shown = characters.length > 24 ? `${characters.slice(0, 24).join('')}…` : text;
    super(`Line ${place.line}, at “${shown}”: ${cause}`);
    this.place = place;
  }
}

const REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  [/[\u00ad\u200b\u2060\ufeff\ufffe\uffff\p{Bidi_Control}\p{Cs}]/gu, ''],
  [/\r\n?|[\u2028\u2029]/g, '\n'],
  [/[^\P{Cc}\n\t]/gu, ' '],
  [/[“”„«»「」]/g, '"'],
  [/[‘’]/g, "'"],
  // Phones and word processors turn the `--` of a comment into a dash.
  [/(?<=[,;)] *)—(?= )/g, '--'],
  [/[−–—]/g, '-'],
  [/-->/g, ' ->'],
  [/[、،]/g, ','],
  [/[؛。]/g, ';'],
  [/؟/g, '?'],
  [/…/g, '..'],
  [/[<⟨]([^<>⟨⟩,\n]+,[^<>⟨⟩,\n]*[^-=<>⟨⟩,\n])[>⟩]/g, '($1)'],
];

/** Replaces typographic and full-width forms by those of a keyboard. */
export function cleanText(text: string): string {
  const narrow = text.replace(/[\uff01-\uff5e]/g, (wide) => wide.normalize('NFKC'));
  return REPLACEMENTS.reduce((all, [from, to]) => all.replace(from, to), narrow).normalize('NFC');
}

/** A bullet or number at the start of a line, and a full stop at its end. */
const DECORATION = /^\s*(?:[*•]|-(?=\s+\S)|\d+[.)](?=\s+\S))\s+|(?<!\.)\.\s*$/g;
/** Forms in which a colon is part of a key, as in “user:1”, or which have labels or further words. */
const REWRITES: readonly (readonly [RegExp, string])[] = [
  [/\btake\s+(?:a\s+)?(?=snapshot\b)/gi, ''],
  [/\bkey\s*[=:]\s*("[^"]*"|[^\s,]+)[\s,]+val(?:ue)?\s*[=:]/gi, '$1='],
  [/\b((?:get|delete)[\s(]+)key\s*[=:]/gi, '$1'],
  [/(^|[\s,;])(\w+(?::\w+)+)(?=\s*(?:=|->|→))/g, '$1"$2"'],
  [/\b((?:get|delete|del)[\s(]+)(\w+(?::\w+)+)/gi, '$1"$2"'],
  [/\b((?:put|set)\s*\(\s*)(\w+(?::\w+)+)(?=\s*,)/gi, '$1"$2"'],
  [
    /^(\s*(?:put|set)\s+)(\w+(?::\w+)+)(?=\s+(?!flush|compact|scan)("[^"]*"|[^\s:=?-]+)\s*$)/gi,
    '$1"$2"',
  ],
];
const TOKEN =
  /"([^"]*)"|'([^']*)'|(->|=>|:=|\.{2,}|[=:→↦,;()[\]{}])|((?:(?!->|\.\.)[^\s|=:→↦,;()[\]{}])+)/g;

function readToken(match: RegExpExecArray, line: number): Token {
  const [text, double, single, mark] = match;
  const position = { line, column: match.index };
  const quoted = double ?? single;
  if (quoted !== undefined)
    return { kind: 'quoted', text: quoted.replace(/\s+/g, ' ').trim(), ...position };
  if (mark) {
    if (/^(->|=>|→|↦)$/.test(mark)) return { kind: 'mark', text: '=', typed: mark, ...position };
    const plain = mark === ':=' ? '=' : mark.startsWith('.') ? '..' : mark;
    return { kind: 'mark', text: plain, ...position };
  }
  if (/^["']/.test(text))
    throw new ListError({ text, ...position }, 'the closing quotation mark is missing.');
  return { kind: 'word', text, ...position };
}

/** Returns the tokens of each clause, which ends at a semicolon or with its line. */
export function splitClauses(text: string): readonly (readonly Token[])[] {
  return cleanText(text)
    .split('\n')
    .flatMap((line, index) => {
      const clauses: Token[][] = [[]];
      const plain = REWRITES.reduce(
        (all, [from, to]) => all.replace(from, to),
        removeComment(line).replace(DECORATION, ({ length }) => ' '.repeat(length)),
      );
      for (const match of plain.matchAll(TOKEN)) {
        const token = readToken(match, index + 1);
        if (token.kind === 'mark' && token.text === ';') clauses.push([]);
        else clauses.at(-1)!.push(token);
      }
      return clauses.filter(({ length }) => length > 0);
    });
}
