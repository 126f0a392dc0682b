import type { Tone } from '#drawing/paints.ts';
import { findNewcomer, getLines, MAX_LINE_LENGTH, showSpaces, type Training } from './engine.ts';
import { ESCAPE, encode, tokenize } from './model.ts';

/** Width of a character, as a fraction of the picture. The rest of a row shows the line's size. */
export const CHARACTER_WIDTH = 0.92 / MAX_LINE_LENGTH;

/** Returns each line with its tokens, its size, and the spans of the best new candidate. */
export function listLines(training: Training) {
  const { symbols, decoded } = training;
  const newcomer = decoded === null ? findNewcomer(training) : undefined;
  const getTone = (code: number, line: number): Tone => {
    if (code === ESCAPE) return 'plain';
    return line === decoded ? 'active' : 'data';
  };
  return getLines(training.config).map((text, line) => ({
    size: encode(text, symbols).length,
    tokens: tokenize(text, symbols).map((token) => ({
      ...token,
      text: showSpaces(token.text),
      tone: getTone(token.code, line),
    })),
    candidates: [
      ...new Set(newcomer?.places.filter((each) => each.line === line).map(({ start }) => start)),
    ].map((start) => ({ start, length: newcomer!.text.length })),
  }));
}

/** Returns the table's slots. The symbols that this step has added or looked up are active. */
export function listSlots({ config, symbols, decoded }: Training, previous: Training) {
  const used =
    decoded === null ? [] : tokenize(getLines(config)[decoded]!, symbols).map(({ code }) => code);
  return Array.from({ length: config.tableSize }, (_, code) => {
    const symbol = symbols[code];
    if (symbol === undefined) return null;
    const isActive = used.includes(code) || !previous.symbols.includes(symbol);
    return { text: showSpaces(symbol), tone: isActive ? 'active' : 'data' } as const;
  });
}
