import { splitGraphemes } from '../script.ts';

/** Deletion of `delete` graphemes, or an insertion. `at` counts visible graphemes. */
export type TextEdit =
  | { readonly at: number; readonly delete: number }
  | { readonly at: number; readonly insert: string };

interface DiffHunk {
  readonly kind: 'equal' | 'delete' | 'insert';
  readonly tokens: readonly string[];
}

/** Returns the length of the longest common subsequence for each pair of suffixes. */
function computeLcsTable(before: readonly string[], after: readonly string[]): readonly number[][] {
  const lengths = Array.from({ length: before.length + 1 }, () =>
    new Array<number>(after.length + 1).fill(0),
  );
  for (let i = before.length - 1; i >= 0; i -= 1) {
    for (let j = after.length - 1; j >= 0; j -= 1) {
      const [down, right] = [lengths[i + 1]![j]!, lengths[i]![j + 1]!];
      lengths[i]![j] = before[i] === after[j] ? lengths[i + 1]![j + 1]! + 1 : Math.max(down, right);
    }
  }
  return lengths;
}

/** Returns a minimal diff as hunks of kept, deleted and inserted tokens. */
export function diffTokens(
  before: readonly string[],
  after: readonly string[],
): readonly DiffHunk[] {
  const lengths = computeLcsTable(before, after);
  const hunks: { kind: DiffHunk['kind']; tokens: string[] }[] = [];
  const add = (kind: DiffHunk['kind'], token: string) => {
    if (hunks.at(-1)?.kind === kind) hunks.at(-1)!.tokens.push(token);
    else hunks.push({ kind, tokens: [token] });
  };
  for (let i = 0, j = 0; i < before.length || j < after.length; ) {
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

/** Unit of a diff. With `words`, a word that differs in one character is replaced whole. */
export type DiffGranularity = 'letters' | 'words';

/** Returns the edits that an editor derives from two texts when it lacks the keystrokes. */
export function diffTexts(
  before: string,
  after: string,
  granularity: DiffGranularity,
): readonly TextEdit[] {
  const split = (text: string) =>
    granularity === 'letters' ? splitGraphemes(text) : (text.match(/\s+|\S+/g) ?? []);
  let at = 0;
  return diffTokens(split(before), split(after)).flatMap(
    ({ kind, tokens }): readonly TextEdit[] => {
      const text = tokens.join('');
      const { length } = splitGraphemes(text);
      if (kind === 'delete') return [{ at, delete: length }];
      at += length;
      return kind === 'equal' ? [] : [{ at: at - length, insert: text }];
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
  const cellAt = (at: number) => {
    const visibleCells = cells.flatMap((cell, i) => (isVisible(cell) ? [i] : []));
    return visibleCells[at] ?? cells.length;
  };
  for (const edit of edits) {
    if ('insert' in edit) {
      cells.splice(cellAt(edit.at), 0, ...splitGraphemes(edit.insert));
      continue;
    }
    for (let i = 0; i < edit.delete; i += 1) {
      const at = cellAt(edit.at);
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
