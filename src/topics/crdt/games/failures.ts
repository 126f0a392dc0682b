import type { ShuffleState } from '../engine/shuffle/engine.ts';
import { countDeletions } from '../engine/shuffle/typing.ts';

/** Sentences on why a merge has missed its target. Each function returns `null` unless its sentence is true. */

/** Explains a merge in which a word was typed from its first character to its last. */
export function explainChain({ config, keys, isMerged }: ShuffleState): string | null {
  const word = config.words.find((_, author) => keys[author]!.every((letter, at) => letter === at));
  return isMerged && word
    ? `“${word}” was typed forwards, so it is one chain of children, which no merge splits.`
    : null;
}

/** Explains a merge without deletions, in a game whose target needs one. */
export function explainTimestamps({ config, keys, isMerged }: ShuffleState): string | null {
  const hasDeletion = config.words.some((word, author) => countDeletions(word, keys[author]!) > 0);
  return isMerged && !hasDeletion
    ? `Both authors used only the timestamps 1 to 3, with which no order of typing gives “${config.target}”.`
    : null;
}
