import type { TaskOptions } from '#core/slices.ts';
import { answerInSlices, cleanInSlices, type TextAnalysis } from '#paste/read-text.ts';
import { assertSize, type Grammar } from '#paste/reading.ts';
import { recogniseKind } from '#paste/recognise.ts';
import { TEXT_KINDS } from './text-kinds.ts';

/** Loads every grammar, by the ID of its kind. */
export async function loadGrammars(): Promise<Readonly<Record<string, Grammar>>> {
  const entries = TEXT_KINDS.map(async (kind) => [kind.id, await kind.loadGrammar()]);
  return Object.fromEntries(await Promise.all(entries));
}

/** Returns the largest size limit of any grammar. */
export async function getMaxTextBytes(): Promise<number> {
  return Math.max(...Object.values(await loadGrammars()).map(({ maxBytes }) => maxBytes));
}

export interface RecognisedText {
  /** IDs of the kinds whose grammar matches some line, by descending number of matches. */
  readonly kinds: readonly string[];
  /** Analysis by the chosen grammar; `null` if no kind dominates. */
  readonly analysis: (TextAnalysis & { readonly kind: string }) | null;
}

/**
 * Reads a text of any kind, or of the kind `as`. Rejects with `Unreadable` where it is too large,
 * and with `Cancelled`.
 */
export async function readAnyText(
  text: string,
  as: string | null = null,
  options: TaskOptions<number> = {},
): Promise<RecognisedText> {
  const grammars = await loadGrammars();
  assertSize(text.length, { maxBytes: await getMaxTextBytes() });
  const clean = await cleanInSlices(text, options);
  const { kinds, dominantKind } = recogniseKind(clean, grammars);
  const kind = as ?? dominantKind;
  if (kind === null) return { kinds, analysis: null };
  const grammar = grammars[kind]!;
  assertSize(text.length, grammar);
  return {
    kinds,
    analysis: { kind, text: clean, answer: await answerInSlices(clean, grammar, options) },
  };
}
