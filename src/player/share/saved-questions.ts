import { resolveFrame } from '#core/timeline.ts';
import { type PosedQuestion, parseQuestion } from '../ask/question.ts';
import type { Player } from '../player.svelte.ts';

/**
 * A speaker's questions in the browser's storage, by run. Each is stored as the parameters of its
 * link, so the storage has no format of its own. Without storage nothing is kept.
 */

export function saveQuestions(key: string, links: readonly URLSearchParams[]): void {
  try {
    localStorage.setItem(`questions:${key}`, links.join('\n'));
  } catch {
    // A sandboxed frame has no storage.
  }
}

/** Loads the questions of a run. One that no longer fits the run is omitted. */
export function loadQuestions(key: string, player: Player): readonly PosedQuestion[] {
  const attempt = <T>(read: () => readonly T[]): readonly T[] => {
    try {
      return read();
    } catch {
      return [];
    }
  };
  const links = attempt(() => localStorage.getItem(`questions:${key}`)?.split('\n') ?? []);
  return links.filter(Boolean).flatMap((link) =>
    attempt(() => {
      const parameters = new URLSearchParams(link);
      const at = resolveFrame(player.timeline, player.branchId, parameters.get('f')!);
      return [parseQuestion(player, parameters, at)];
    }),
  );
}
