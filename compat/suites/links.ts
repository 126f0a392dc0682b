import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import { pieces } from '#catalog/pieces.ts';
import { openLink } from '#core/link.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { type AnyFrame, getBranch, type Timeline } from '#core/timeline.ts';
import { listChanges } from '../changes.ts';
import { projectFrame, selectFacts } from '../facts/index.ts';
import { type Facts, sum } from '../facts/projection.ts';
import { loadMainLine } from '../main-lines.ts';
import type { RecordedLink } from '../recorders/links.ts';
import { type Entry, keepDistinct, listEntries } from '../records.ts';

type Link = Entry<RecordedLink>;

/** Counts the links of a scenario, from a release on, that are known to differ. */
const countChangedLinks = (commit: string, key: string): number =>
  sum(listChanges(commit, 'links').map((links) => links[key] ?? 0));

const getActionType = (action: { readonly type?: string } | null) =>
  action && (action.type ?? 'press');

/** By `topic/scenario`. */
const PIECE_IDS = new Map<string, string>(
  pieces.flatMap(({ id, listedIn, scenarios }) =>
    scenarios.map((scenario) => [`${listedIn}/${scenario.id}`, id] as const),
  ),
);

/**
 * Samples the links that each release has added: a scenario's first and last plain link, and one
 * link of each combination of deviations in a topic or piece.
 */
function sampleLinks(links: readonly Link[]): readonly Link[] {
  const plain = links.filter(([, , { changes }]) => changes.length === 0);
  const changed = links.filter(([, , { changes }]) => changes.length > 0);
  const ends = [plain, plain.toReversed()].flatMap((some) =>
    keepDistinct(some, ([commit, key]) => [commit, key]),
  );
  const kinds = keepDistinct(changed, ([commit, key, { changes }]) => [
    commit,
    PIECE_IDS.get(key) ?? key.split('/')[0],
    changes,
  ]);
  const sample = new Set([...ends, ...kinds]);
  return links.filter((link) => sample.has(link));
}

/** Describes how a link opens differently than in its release; `null` if it opens the same. */
async function findMismatch(base: Timeline, [commit, key, recorded]: Link): Promise<string | null> {
  const { scenario } = base;
  const { link, action, shows, ends } = recorded;
  const project = (frame: AnyFrame, facts: Facts) =>
    selectFacts(projectFrame(key.split('/')[0]!, scenario, frame), Object.keys(facts));
  const opened = await openLink(scenario, new URLSearchParams(link), { base });
  const { frames } = getBranch(opened.timeline, opened.branch);
  const frame = frames[opened.frame]!;
  const actual = {
    notice: opened.notice,
    action: getActionType(frame.action),
    shows: project(frame, shows),
    ends: ends && project(frames.at(-1)!, ends),
  };
  // A change of the configuration was an action, and led to what is the first frame today.
  const isInitial = action !== null && action in (scenario.engine.legacyConfigActions ?? {});
  const expected = { notice: null, action: isInitial ? null : action, shows, ends };
  if (isDeepStrictEqual(actual, expected)) return null;
  return `${link} of ${commit}\nshows  ${JSON.stringify(actual)}\nshowed ${JSON.stringify(expected)}`;
}

/** Declares the tests that each recorded link opens its run at its frame, in the selected scenarios. */
export function describeLinks(isSelected: (key: string) => boolean = () => true): void {
  describe('links', () => {
    const selected = listEntries<RecordedLink>('links').filter(([, key]) => isSelected(key));
    const scenarios = Map.groupBy(THOROUGH ? selected : sampleLinks(selected), ([, key]) => key);

    test.each([...scenarios])('of %s', async (key, links) => {
      const base = await loadMainLine(key);
      const known: string[] = [];
      const unknown: string[] = [];
      for (const link of links) {
        const mismatch = await findMismatch(base, link);
        if (mismatch) (countChangedLinks(link[0], key) > 0 ? known : unknown).push(mismatch);
      }
      expect(unknown.length, unknown.slice(0, 3).join('\n')).toBe(0);
      const changed = countChangedLinks(links[0]![0], key);
      expect(known.length, known.slice(0, 3).join('\n')).toBeLessThanOrEqual(changed);
      if (THOROUGH) expect(known.length, 'links that `changes.ts` counts').toBe(changed);
    });
  });
}
