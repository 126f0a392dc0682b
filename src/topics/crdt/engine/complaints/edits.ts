import { splitGraphemes } from '../script.ts';

/** Deletion of `delete` graphemes, or an insertion. `at` counts visible graphemes. */
export type TextEdit =
  | { readonly at: number; readonly delete: number }
  | { readonly at: number; readonly insert: string };

interface DiffHunk {
  readonly kind: 'equal' | 'delete' | 'insert';
  readonly tokens: readonly string[];
}

/**
 * Returns the length of the longest common subsequence for each pair of suffixes, by the index in
 * `before` and then in `after`.
 */
function computeLcsTable(
  before: readonly number[],
  after: readonly number[],
): readonly Uint16Array[] {
  const lengths = Array.from(
    { length: before.length + 1 },
    () => new Uint16Array(after.length + 1),
  );
  for (let i = before.length - 1; i >= 0; i -= 1) {
    const [row, below, token] = [lengths[i]!, lengths[i + 1]!, before[i]];
    for (let j = after.length - 1; j >= 0; j -= 1)
      row[j] = token === after[j] ? below[j + 1]! + 1 : Math.max(below[j]!, row[j + 1]!);
  }
  return lengths;
}

/** Returns a minimal diff as hunks of kept, deleted and inserted tokens. */
export function diffTokens(
  before: readonly string[],
  after: readonly string[],
): readonly DiffHunk[] {
  const numbers = new Map([...before, ...after].map((token, i) => [token, i]));
  const toNumber = (token: string) => numbers.get(token)!;
  const lengths = computeLcsTable(before.map(toNumber), after.map(toNumber));
  const hunks: { kind: DiffHunk['kind']; tokens: string[] }[] = [];
  const add = (kind: DiffHunk['kind'], token: string) => {
    if (hunks.at(-1)?.kind === kind) hunks.at(-1)!.tokens.push(token);
    else hunks.push({ kind, tokens: [token] });
  };
  for (let i = 0, j = 0; i < before.length || j < after.length;) {
    if (i < before.length && before[i] === after[j]) {
      add('equal', before[i]!);
      i += 1;
      j += 1;
    } else if (
      j === after.length ||
      (i < before.length && lengths[i + 1]![j]! >= lengths[i]![j + 1]!)
    ) {
      add('delete', before[i]!);
      i += 1;
    } else {
      add('insert', after[j]!);
      j += 1;
    }
  }
  return hunks;
}

export const DIFF_GRANULARITIES = ['letters', 'words', 'lines'] as const;

/**
 * Unit of a diff: a word or line that differs in one character is replaced whole. With `lines`,
 * adjacent new lines are inserted from the last to the first, as in a list that grows at its top.
 */
export type DiffGranularity = (typeof DIFF_GRANULARITIES)[number];

/** Splits a text into the units of a diff, never inside a grapheme. */
export function tokenize(text: string, granularity: DiffGranularity): readonly string[] {
  const graphemes = splitGraphemes(text);
  if (granularity === 'letters') return graphemes;
  const isSpace = (grapheme: string) => grapheme.trim() === '';
  const tokens: string[] = [];
  for (const [i, grapheme] of graphemes.entries()) {
    const previous = graphemes[i - 1];
    const startsToken =
      previous === undefined ||
      (granularity === 'lines' ? previous.endsWith('\n') : isSpace(previous) !== isSpace(grapheme));
    if (startsToken) tokens.push(grapheme);
    else tokens[tokens.length - 1] += grapheme;
  }
  return tokens;
}

/** Returns the edits that an editor derives from two texts when it lacks the keystrokes. */
export function diffTexts(
  before: string,
  after: string,
  granularity: DiffGranularity,
): readonly TextEdit[] {
  let at = 0;
  return diffTokens(tokenize(before, granularity), tokenize(after, granularity)).flatMap(
    ({ kind, tokens }): readonly TextEdit[] => {
      const text = tokens.join('');
      const { length } = splitGraphemes(text);
      if (kind === 'delete') return [{ at, delete: length }];
      at += length;
      if (kind === 'equal') return [];
      const insertions = granularity === 'lines' ? tokens.toReversed() : [text];
      return insertions.map((insert) => ({ at: at - length, insert }));
    },
  );
}

/** Net effect of one author's edits, indexed by the graphemes of the original text. */
export interface EditSummary {
  readonly deletedIndexes: ReadonlySet<number>;
  /** Text inserted before each original grapheme; the last entry is the text appended. */
  readonly insertions: readonly string[];
}

export function summarizeEdits(text: string, edits: readonly TextEdit[]): EditSummary {
  const letters = splitGraphemes(text);
  const deletedIndexes = new Set<number>();
  /** Working text: a number is the index of an original grapheme, a string an inserted one. */
  const cells: (number | string)[] = letters.map((_, place) => place);
  const isVisible = (cell: number | string) =>
    typeof cell === 'string' || !deletedIndexes.has(cell);
  /** Returns the index of a visible cell, or the end. */
  const cellAt = (at: number) => {
    let left = at;
    const index = cells.findIndex((cell) => isVisible(cell) && left-- === 0);
    return index < 0 ? cells.length : index;
  };
  for (const edit of edits) {
    let at = cellAt(edit.at);
    if ('insert' in edit) {
      cells.splice(at, 0, ...splitGraphemes(edit.insert));
      continue;
    }
    for (let i = 0; i < edit.delete; i += 1) {
      while (!isVisible(cells[at]!)) at += 1;
      const cell = cells[at];
      if (typeof cell === 'number') deletedIndexes.add(cell);
      else cells.splice(at, 1);
    }
  }
  const insertions = new Array<string>(letters.length + 1).fill('');
  let before = 0;
  for (const cell of cells) {
    if (typeof cell === 'number') before += 1;
    else insertions[before] += cell;
  }
  return { deletedIndexes, insertions };
}
