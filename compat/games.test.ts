import { describe, expect, test } from 'vitest';
import { topics } from '#catalog/topics.ts';
import { type AnyChallenge, assertWon, getGameStatus } from '#core/challenge.ts';
import { openLink } from '#core/link.ts';
import { getBranch } from '#core/timeline.ts';
import { listChanges } from './changes.ts';
import type { RecordedGame } from './recorders/games.ts';
import { groupEntries } from './records.ts';

/** Returns the number of moves in which a link wins, or else the reason why it does not. */
async function replay(challenge: AnyChallenge, link: string): Promise<number | string> {
  const opened = await openLink(challenge.scenario, new URLSearchParams(link));
  if (opened.notice !== null) return opened.notice;
  const { frames } = getBranch(opened.timeline, opened.branch);
  try {
    assertWon(challenge, frames);
  } catch (error) {
    return (error as Error).message;
  }
  return getGameStatus(challenge, frames).moves;
}

const findChange = (commit: string, key: string) =>
  listChanges(commit, 'games').findLast((games) => key in games)?.[key];

describe('games', () => {
  const games = [...groupEntries<RecordedGame>('games')];

  test.each(games)('%s has its par, and its results win', async (key, entries) => {
    const [topic, id] = key.split('/');
    const challenge = topics.find((t) => t.id === topic)?.challenges?.find((c) => c.id === id);
    expect(challenge, `${key} is a game`).toBeDefined();
    const mismatches: string[] = [];
    for (const [commit, , { link, moves, par }] of entries) {
      const change = findChange(commit, key);
      expect(challenge!.par, `par in ${commit}`).toBe(change?.par ?? par);
      const outcome = await replay(challenge!, link);
      if (!change) expect(outcome, `moves of ${link} of ${commit}`).toBe(moves);
      else if (outcome !== moves) mismatches.push(`${link}: ${moves} moves, now ${outcome}`);
    }
    const [oldest] = entries[0]!;
    expect(mismatches, mismatches.join('\n')).toHaveLength(findChange(oldest, key)?.results ?? 0);
  });
});
