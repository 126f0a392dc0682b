import type { TaskOptions } from '#core/slices.ts';
import { answerInSlices, cleanInSlices, type TextAnalysis } from '#paste/read-text.ts';
import { assertSize, type Grammar } from '#paste/reading.ts';
import { recogniseKind } from '#paste/recognise.ts';

/** Lazy loaders of the grammars for readers' texts, by kind. */
export const grammarLoaders: Readonly<Record<string, () => Promise<Grammar>>> = {
  lsm: async () => (await import('#topics/lsm/paste/grammar.ts')).reading,
  raft: async () => (await import('#topics/raft/paste/grammar.ts')).reading,
  'raft-game': async () => (await import('#topics/raft/games/text-game.ts')).reading,
  paxos: async () => (await import('#topics/paxos/games/text-game.ts')).reading,
  isolation: async () => (await import('#topics/isolation/paste/grammar.ts')).reading,
  flp: async () => (await import('#topics/flp/paste/grammar.ts')).reading,
  nat: async () => (await import('#topics/nat/paste/grammar.ts')).reading,
  overload: async () => (await import('#topics/overload/paste/grammar.ts')).reading,
  plug: async () => (await import('#topics/plug/paste/grammar.ts')).reading,
  once: async () => (await import('#topics/once/paste/grammar.ts')).reading,
  linearizable: async () =>
    (await import('#pieces/replication/linearizable/paste/grammar.ts')).reading,
};

export async function loadGrammars(): Promise<Readonly<Record<string, Grammar>>> {
  const entries = Object.entries(grammarLoaders).map(async ([kind, load]) => [kind, await load()]);
  return Object.fromEntries(await Promise.all(entries));
}

/** Returns the largest size limit of any grammar. */
export async function getMaxTextBytes(): Promise<number> {
  return Math.max(...Object.values(await loadGrammars()).map(({ maxBytes }) => maxBytes));
}

export interface RecognisedText {
  /** IDs of the topics whose grammar matches some line, by descending number of matches. */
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
