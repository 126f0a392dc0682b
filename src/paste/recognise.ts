import type { Grammar } from './reading.ts';
import type { CleanText } from './text.ts';

/** Number of leading lines that recognition uses. */
const MAX_LINES = 5_000;
/** Factor by which one grammar's matching lines must exceed those of any other. */
const DOMINANCE_FACTOR = 4;

export interface Recognition<Kind extends string> {
  /** Kinds whose grammar matches some line, by descending number of matches. */
  readonly kinds: readonly Kind[];
  /** Kind with a decisive line, or a clear majority of the matches; `null` if there is none. */
  readonly dominantKind: Kind | null;
}

export function recogniseKind<Kind extends string>(
  text: CleanText,
  grammars: Readonly<Record<Kind, Grammar>>,
): Recognition<Kind> {
  const lines = text.lines.filter((line) => line.text !== '').slice(0, MAX_LINES);
  const candidates = (Object.keys(grammars) as Kind[])
    .map((kind) => ({
      kind,
      matchCount: lines.filter((line) => grammars[kind].recognises(line)).length,
    }))
    .filter(({ matchCount }) => matchCount > 0)
    .sort((a, b) => b.matchCount - a.matchCount);
  const [first, second] = candidates;
  const isClear = first && first.matchCount > DOMINANCE_FACTOR * (second?.matchCount ?? 0);
  const kinds = candidates.map(({ kind }) => kind);
  const decided = kinds.find((kind) => lines.some((line) => grammars[kind].isDecisive?.(line)));
  return { kinds, dominantKind: decided ?? (isClear ? first.kind : null) };
}
