import { describe, expect, test } from 'vitest';
import { openLink } from '#core/link.ts';
import { getBranch } from '#core/timeline.ts';
import { findScenarioChange } from '../changes.ts';
import { projectFrame, selectFacts } from '../facts/index.ts';
import { loadMainLine } from '../main-lines.ts';
import type { RecordedOwnRun } from '../recorders/own-runs.ts';
import { listEntries } from '../records.ts';

/** Declares the tests that a link with a reader's own input opens their run. */
export function describeOwnRuns(): void {
  describe('a link with own input', () => {
    const runs = listEntries<RecordedOwnRun>('own-runs');

    test.each(runs)('of %s: %s', async (commit, _, { scenario: key, address, frame, shows }) => {
      const base = await loadMainLine(key);
      const { searchParams } = new URL(address, 'https://lockstep.example');
      const opened = await openLink(base.scenario, searchParams, { base });
      expect(opened.notice).toBeNull();
      if (findScenarioChange(commit, key)) return;
      expect(opened.frame).toBe(frame);
      const { frames } = getBranch(opened.timeline, opened.branch);
      const facts = projectFrame(key.split('/')[0]!, base.scenario, frames[frame]!);
      expect(selectFacts(facts, Object.keys(shows))).toEqual(shows);
    });
  });
}
