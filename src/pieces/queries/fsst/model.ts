/** Code that announces a character without a symbol. */
export const ESCAPE = 255;

/** Part of a line that one code stands for: a symbol, or a single escaped character. */
export interface Token {
  readonly text: string;
  readonly code: number;
  /** Index of its first character in the line. */
  readonly start: number;
}

/** Possible symbol for the next table. */
export interface Candidate {
  readonly text: string;
  /** Places at which it was counted. */
  readonly places: readonly { readonly line: number; readonly start: number }[];
  /** Bytes that its code would save at those places, compared with escaping every character. */
  readonly gain: number;
}

/** Splits a line by always taking the longest symbol that matches. A symbol's code is its index. */
export function tokenize(line: string, symbols: readonly string[]): readonly Token[] {
  const tokens: Token[] = [];
  for (let start = 0; start < line.length;) {
    const [longest] = symbols
      .filter((symbol) => line.startsWith(symbol, start))
      .sort((a, b) => b.length - a.length);
    const text = longest ?? line[start]!;
    tokens.push({ text, code: longest ? symbols.indexOf(longest) : ESCAPE, start });
    start += text.length;
  }
  return tokens;
}

export const encode = (line: string, symbols: readonly string[]): readonly number[] =>
  tokenize(line, symbols).flatMap(({ text, code }) =>
    code === ESCAPE ? [ESCAPE, text.charCodeAt(0)] : [code],
  );

export const measure = (lines: readonly string[], symbols: readonly string[]): number =>
  lines.flatMap((line) => encode(line, symbols)).length;

/** Lists each token and its first character, both alone and appended to the previous token. */
function listOccurrences(tokens: readonly Token[], maxLength: number) {
  return tokens.flatMap(({ text, start }, i) => {
    const previous = tokens[i - 1];
    const parts = text.length > 1 ? [text, text[0]!] : [text];
    const alone = parts.map((part) => ({ text: part, start }));
    if (!previous) return alone;
    const joined = parts.map((part) => ({
      text: (previous.text + part).slice(0, maxLength),
      start: previous.start,
    }));
    return [...alone, ...joined];
  });
}

/** Counts the candidates in the lines as the symbols split them. Returns the highest gain first. */
export function rankCandidates(
  lines: readonly string[],
  symbols: readonly string[],
  maxLength: number,
): readonly Candidate[] {
  const occurrences = lines.flatMap((text, line) =>
    listOccurrences(tokenize(text, symbols), maxLength).map((each) => ({ ...each, line })),
  );
  return [...new Set(occurrences.map(({ text }) => text))]
    .map((text) => {
      const places = occurrences.filter((each) => each.text === text);
      return { text, places, gain: places.length * (2 * text.length - 1) };
    })
    .sort((a, b) => b.gain - a.gain || (a.text < b.text ? -1 : 1));
}
