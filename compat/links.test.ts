import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import { assertWon, getGameStatus } from '../src/lab/challenge.ts';
import { loadConfig, RELEASES, type Release } from '../src/lab/engine.ts';
import { openLink } from '../src/lab/link.ts';
import { THOROUGH } from '../src/lab/testing/thorough.ts';
import { type AnyFrame, getBranch, openTimeline } from '../src/lab/timeline.ts';
import { topics } from '../src/topics.ts';
import { CHANGED_LINKS } from './changes.ts';
import { FACTS } from './facts/index.ts';
import type { RecordedGame } from './recorders/games.ts';
import type { RecordedLink } from './recorders/links.ts';

type Scenario = readonly [key: string, links: readonly RecordedLink[]];

const recorded = <Value>(
  commit: Release,
  part: string,
): Readonly<Record<string, readonly Value[]>> =>
  JSON.parse(readFileSync(new URL(`./${commit}/${part}.json`, import.meta.url), 'utf8'));

/** How many links of a scenario may show something else. */
const changedIn = (commit: Release, key: string): number =>
  commit === 'd334b5a' ? CHANGED_LINKS.reduce((sum, { links }) => sum + (links[key] ?? 0), 0) : 0;

const kindOf = (action: { readonly type?: string } | null) => action && (action.type ?? 'press');

/** What a frame shows today, in the form of the record. */
const seen = (topic: string, { action, state }: AnyFrame) =>
  JSON.parse(JSON.stringify({ action: kindOf(action), facts: FACTS[topic]!(state as never) }));

/**
 * Of every scenario the first frame and the last, and of every topic one link of each combination of
 * changes. The thorough tests open all.
 */
function shareOf(scenarios: readonly Scenario[]): readonly Scenario[] {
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

describe.each(RELEASES)('links of %s', (commit) => {
  const byScenario = shareOf(Object.entries(recorded<RecordedLink>(commit, 'links')));
  test.each(byScenario)('%s', async (key, links) => {
    const [topic, id] = key.split('/');
    const listed = topics.find((t) => t.id === topic)!.scenarios.find((s) => s.id === id);
    expect(listed, `${key} is a scenario`).toBeDefined();
    const scenario = await loadConfig(listed!);
    const base = openTimeline(scenario);
    // A change of the configuration was an action, and led to what is the first frame today.
    const begins = new Set([null, ...Object.keys(scenario.engine.legacyConfigActions ?? {})]);
    const others: unknown[] = [];
    for (const { link, action, shows, ends } of links) {
      const opened = await openLink(scenario, new URLSearchParams(link), { base });
      const { frames } = getBranch(opened.timeline, opened.branch);
      const now = [seen(topic!, frames[opened.frame]!), ends && seen(topic!, frames.at(-1)!).facts];
      const then = [{ action: begins.has(action) ? null : action, facts: shows }, ends];
      if (opened.notice === null && isDeepStrictEqual(now, then)) continue;
      others.push([link, opened.notice, ...[now, then].map((side) => JSON.stringify(side))]);
    }
    const changed = changedIn(commit, key);
    const least = THOROUGH ? changed : 0;
    expect(others.length, others.slice(0, 3).flat().join('\n')).toBeLessThanOrEqual(changed);
    expect(others.length).toBeGreaterThanOrEqual(least);
  });
});

const games = Object.entries(recorded<RecordedGame>('c00b88f', 'games'));
test.each(games)('a result of %s is replayed', async (key, results) => {
  const [topic, id] = key.split('/');
  const challenge = topics.find((t) => t.id === topic)!.challenges!.find((c) => c.id === id)!;
  for (const { link, moves } of results) {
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
