import { resolveFrame } from '#core/timeline.ts';
import { type PosedQuestion, readQuestion } from '../ask/question.ts';
import type { Player } from '../player.svelte.ts';
import { keepText, readKeptText } from './kept-text.ts';

/**
 * A speaker's questions in the browser's storage, by run. Each is stored as the parameters of its
 * link, so the storage has no format of its own.
 */

export const getQuestionsKey = (key: string): string => `questions:${key}`;

export function saveQuestions(key: string, links: readonly URLSearchParams[]): void {
  keepText('localStorage', getQuestionsKey(key), links.join('\n'));
}

/** Loads the questions of a run, also faulty ones. One whose frames the run lacks is omitted. */
export function loadQuestions(key: string, player: Player): readonly PosedQuestion[] {
  const links = readKeptText('localStorage', getQuestionsKey(key))?.split('\n') ?? [];
  return links.filter(Boolean).flatMap((link) => {
    try {
      const parameters = new URLSearchParams(link);
      const at = resolveFrame(player.timeline, player.branchId, parameters.get('f')!);
      return [readQuestion(player, parameters, at)];
    } catch {
      return [];
    }
  });
}
