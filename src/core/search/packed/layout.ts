/**
 * Layout of a state's bit fields (parts) in 32-bit words. No part spans two words, so a change of
 * one part changes one word.
 */
export interface BitLayout {
  readonly wordCount: number;
  /** Index of the word that holds each part. */
  readonly word: readonly number[];
  /** Offset of each part from the least significant bit of its word. */
  readonly shift: readonly number[];
  /** Unshifted bit mask of each part. */
  readonly mask: readonly number[];
}

/** Returns the number of bits that distinguish `count` values. */
export function countBits(count: number): number {
  return 32 - Math.clz32(count - 1);
}

/**
 * Places parts of the given bit widths by first fit. Returns `null` if one is wider than a word.
 */
export function createLayout(widths: readonly number[]): BitLayout | null {
  const used: number[] = [];
  const word: number[] = [];
  const shift: number[] = [];
  for (const width of widths) {
    if (width > 32) return null;
    const fittingWord = used.findIndex((bits) => bits + width <= 32);
    const at = fittingWord < 0 ? used.length : fittingWord;
    word.push(at);
    shift.push(used[at] ?? 0);
    used[at] = (used[at] ?? 0) + width;
  }
  const mask = widths.map((width) => (width === 32 ? -1 : (1 << width) - 1));
  return { wordCount: used.length, word, shift, mask };
}

/** Packs `parts` into the words of `key`. */
export function pack(layout: BitLayout, parts: Int32Array, key: Int32Array): void {
  const { wordCount, word, shift } = layout;
  for (let w = 0; w < wordCount; w += 1) key[w] = 0;
  for (let part = 0; part < parts.length; part += 1) {
    key[word[part]!]! |= parts[part]! << shift[part]!;
  }
}

/** Unpacks the words of `from`, starting at `offset`, into `parts`. */
export function unpack(
  layout: BitLayout,
  from: Int32Array,
  offset: number,
  parts: Int32Array,
): void {
  const { word, shift, mask } = layout;
  for (let part = 0; part < parts.length; part += 1) {
    parts[part] = (from[offset + word[part]!]! >>> shift[part]!) & mask[part]!;
  }
}
