import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import { pieces } from '#catalog/pieces.ts';
import { openLink } from '#core/link.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { type AnyFrame, getBranch } from '#core/timeline.ts';
import { listChanges } from '../changes.ts';
import { projectFrame, selectFacts } from '../facts/index.ts';
import { type Facts, sum } from '../facts/projection.ts';
import { loadMainLine } from '../main-lines.ts';
import type { RecordedLink, RecordedLinks } from '../recorders/links.ts';
import { keepDistinct, RECORDED_RELEASES, type RecordedRelease, readRecord } from '../releases.ts';

type Scenario = readonly [key: string, links: readonly RecordedLink[]];

/** Counts the links of a scenario that are known to differ. */
const countChangedLinks = (commit: RecordedRelease, key: string): number =>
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
 * Samples each scenario's first and last plain link, and one link of each combination of deviations
 * in a topic or piece. A thorough run keeps all.
 */
function sampleLinks(scenarios: readonly Scenario[]): readonly Scenario[] {
  if (THOROUGH) return scenarios;
  const known = new Set<string>();
  const isNew = (key: string, { changes }: RecordedLink) => {
    const kind = `${PIECE_IDS.get(key) ?? key.split('/')[0]} ${changes.join()}`;
    return !known.has(kind) && known.add(kind).size > 0;
  };
  return scenarios.map(([key, links]) => {
    const plain = links.filter(({ changes }) => changes.length === 0);
    const changed = links.filter(({ changes }) => changes.length > 0);
    return [key, [plain[0]!, plain.at(-1)!, ...changed.filter((link) => isNew(key, link))]];
  });
}

/** Links that have opened to their recorded facts, which a later release need not repeat. */
const matched = new Set<string>();

/** Declares the tests that each recorded link opens its run at its frame, in the selected scenarios. */
export function describeLinks(isSelected: (key: string) => boolean = () => true): void {
  describe('links', () => {
    const samples = RECORDED_RELEASES.flatMap((commit) =>
      sampleLinks(
        Object.entries(readRecord<RecordedLinks>(commit, 'links')).filter(([key]) =>
          isSelected(key),
        ),
      ).map(([key, links]) => [commit, key, links] as const),
    );
    const entries = keepDistinct(samples, ([commit, key, links]) => [
      key,
      links,
      countChangedLinks(commit, key),
    ]);

    test.each(entries)('of %s: %s', async (commit, key, links) => {
      const base = await loadMainLine(key);
      const { scenario } = base;
      const project = (frame: AnyFrame, recorded: Facts) =>
        selectFacts(projectFrame(key.split('/')[0]!, scenario, frame), Object.keys(recorded));
      // A change of the configuration was an action, and led to what is the first frame today.
      const initialActions = new Set([
        null,
        ...Object.keys(scenario.engine.legacyConfigActions ?? {}),
      ]);
      const mismatches: unknown[] = [];
      for (const { link, action, shows, ends } of links) {
        const identity = JSON.stringify([key, link, action, shows, ends]);
        if (matched.has(identity)) continue;
        const opened = await openLink(scenario, new URLSearchParams(link), { base });
        const { frames } = getBranch(opened.timeline, opened.branch);
        const frame = frames[opened.frame]!;
        const actual = [
          { action: getActionType(frame.action), facts: project(frame, shows) },
          ends && project(frames.at(-1)!, ends),
        ];
        const expected = [
          { action: initialActions.has(action) ? null : action, facts: shows },
          ends,
        ];
        if (opened.notice === null && isDeepStrictEqual(actual, expected)) {
          matched.add(identity);
          continue;
        }
        mismatches.push([
          link,
          opened.notice,
          ...[actual, expected].map((side) => JSON.stringify(side)),
        ]);
      }
      const changed = countChangedLinks(commit, key);
      const minMismatches = THOROUGH ? changed : 0;
      expect(mismatches.length, mismatches.slice(0, 3).flat().join('\n')).toBeLessThanOrEqual(
        changed,
      );
      expect(mismatches.length).toBeGreaterThanOrEqual(minMismatches);
    });
  });
}
