import { isDeepStrictEqual } from 'node:util';
import { afterAll, describe, expect, test } from 'vitest';
import { topics } from '#catalog/topics.ts';
import { assertWon, getGameStatus } from '#core/challenge.ts';
import { type AnyScenario, loadConfig } from '#core/engine.ts';
import { openLink } from '#core/link.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { type AnyFrame, getBranch, openTimeline, type Timeline } from '#core/timeline.ts';
import { CHANGED_LINKS } from './changes.ts';
import { projectState } from './facts/index.ts';
import type { RecordedGames } from './recorders/games.ts';
import type { RecordedLink, RecordedLinks } from './recorders/links.ts';
import {
  listReleasesFrom,
  RECORDED_RELEASES,
  type RecordedRelease,
  readRecord,
} from './releases.ts';

type Scenario = readonly [key: string, links: readonly RecordedLink[]];

/** Counts the links of a scenario that are known to differ. */
const countChangedLinks = (commit: RecordedRelease, key: string): number =>
  commit === 'd334b5a' ? CHANGED_LINKS.reduce((sum, { links }) => sum + (links[key] ?? 0), 0) : 0;

const getActionType = (action: { readonly type?: string } | null) =>
  action && (action.type ?? 'press');

/** Projects a frame into the format of the record. */
const projectFrame = (topic: string, scenario: AnyScenario, { action, state }: AnyFrame) => ({
  action: getActionType(action),
  facts: projectState(topic, scenario, state),
});

/**
 * Samples each scenario's first and last plain link, and one link of each combination of deviations
 * in a topic. A thorough run keeps all.
 */
function sampleLinks(scenarios: readonly Scenario[]): readonly Scenario[] {
  if (THOROUGH) return scenarios;
  const known = new Set<string>();
  const isNew = (key: string, { changes }: RecordedLink) => {
    const kind = `${key.split('/')[0]} ${changes.join()}`;
    return !known.has(kind) && known.add(kind).size > 0;
  };
  return scenarios.map(([key, links]) => {
    const plain = links.filter(({ changes }) => changes.length === 0);
    const changed = links.filter(({ changes }) => changes.length > 0);
    return [key, [plain[0]!, plain.at(-1)!, ...changed.filter((link) => isNew(key, link))]];
  });
}

/** Main lines by scenario key, shared by all releases. */
const mainLines = new Map<string, Timeline>();
afterAll(() => mainLines.clear());
/** Links that have opened to their recorded facts, which a later release need not repeat. */
const matched = new Set<string>();

describe.each(RECORDED_RELEASES)('links of %s', (commit) => {
  const byScenario = sampleLinks(Object.entries(readRecord<RecordedLinks>(commit, 'links')));
  test.each(byScenario)('%s', async (key, links) => {
    const [topic, id] = key.split('/');
    const definition = topics.find((t) => t.id === topic)!.scenarios.find((s) => s.id === id);
    expect(definition, `${key} is a scenario`).toBeDefined();
    const base = mainLines.get(key) ?? openTimeline(await loadConfig(definition!));
    mainLines.set(key, base);
    const { scenario } = base;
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
      const actual = [
        projectFrame(topic!, scenario, frames[opened.frame]!),
        ends && projectFrame(topic!, scenario, frames.at(-1)!).facts,
      ];
      const expected = [{ action: initialActions.has(action) ? null : action, facts: shows }, ends];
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

/** Results by game. A result that several releases share is replayed once. */
const games = new Map<string, Map<string, number>>();
for (const commit of listReleasesFrom('c00b88f')) {
  for (const [key, results] of Object.entries(readRecord<RecordedGames>(commit, 'games'))) {
    const added = results.map(({ link, moves }) => [link, moves] as const);
    games.set(key, new Map([...(games.get(key) ?? []), ...added]));
  }
}

test.each([...games])('a result of %s is replayed', async (key, results) => {
  const [topic, id] = key.split('/');
  const challenge = topics.find((t) => t.id === topic)!.challenges!.find((c) => c.id === id)!;
  for (const [link, moves] of results) {
    const { timeline, branch, notice } = await openLink(
      challenge.scenario,
      new URLSearchParams(link),
    );
    expect(notice).toBeNull();
    const { frames } = getBranch(timeline, branch);
    expect(() => assertWon(challenge, frames)).not.toThrow();
    expect(getGameStatus(challenge, frames).moves).toBe(moves);
  }
});
