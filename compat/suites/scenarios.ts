import { describe, expect, test } from 'vitest';
import { pieces } from '#catalog/pieces.ts';
import { labelFrames } from '#core/timeline.ts';
import { findScenarioChange } from '../changes.ts';
import { projectFrame, selectFacts } from '../facts/index.ts';
import { fingerprint } from '../fingerprint.ts';
import { loadMainLine } from '../main-lines.ts';
import type { RecordedScenario } from '../recorders/scenarios.ts';
import { groupEntries } from '../records.ts';

/** Computes the present main line of a scenario, with the facts and labels that an entry has. */
async function describeRun(key: string, recorded: RecordedScenario) {
  const timeline = await loadMainLine(key);
  const { scenario } = timeline;
  const { frames } = timeline.branches[0]!;
  const [topic, keys] = [key.split('/')[0]!, recorded.keys.split(' ')];
  const facts = frames.map((frame) => selectFacts(projectFrame(topic, scenario, frame), keys));
  const labels = Object.entries(labelFrames(scenario, frames));
  return {
    facts,
    fingerprints: facts.map(fingerprint),
    labels: Object.fromEntries(labels.filter(([label]) => Object.hasOwn(recorded.labels, label))),
  };
}

type Run = Awaited<ReturnType<typeof describeRun>>;

const getFingerprint = ({ fingerprints, labels }: Run): string =>
  fingerprint([fingerprints, labels]);

function expectRecordedRun(run: Run, recorded: RecordedScenario, hint: string): void {
  const { facts, fingerprints, labels } = run;
  expect(labels, `frames of the labels ${hint}`).toEqual(recorded.labels);
  expect(facts.length, `number of frames ${hint}`).toBe(recorded.length);
  for (const [index, expected] of Object.entries(recorded.facts))
    expect(facts[Number(index)], `facts of frame ${index} ${hint}`).toEqual(expected);
  const changed = recorded.fingerprints
    .split(' ')
    .flatMap((each, index) => (each === fingerprints[index] ? [] : [index]));
  expect(changed, `frames with other facts ${hint}`).toEqual([]);
}

/** Declares the tests that each released scenario has its run and its labels. */
export function describeScenarios(): void {
  describe('scenarios', () => {
    const scenarios = groupEntries<RecordedScenario>('scenarios');

    test.each([...scenarios])('%s', async (key, entries) => {
      // The newest entry has the most facts and labels, so a correction is stated in its terms.
      const lastCorrected = entries.findLast(([commit]) => findScenarioChange(commit, key));
      for (const entry of entries.toReversed()) {
        const [commit, , recorded] = entry;
        const run = await describeRun(key, recorded);
        const labels = Object.keys(recorded.labels).sort();
        expect(Object.keys(run.labels).sort(), `labels of ${commit}`).toEqual(labels);
        // Equal facts in all frames would fit any other run of this length.
        expect(
          new Set(run.fingerprints).size,
          'frames that the projection distinguishes',
        ).toBeGreaterThan(Math.min(1, run.facts.length - 1));
        const corrected = findScenarioChange(commit, key);
        const hint = `of ${commit} (the run's fingerprint is ${getFingerprint(run)})`;
        if (!corrected) expectRecordedRun(run, recorded, hint);
        else if (entry === lastCorrected) expect(getFingerprint(run)).toBe(corrected);
      }
    });

    test('differ within each piece', () => {
      const alike = pieces.flatMap(({ listedIn, scenarios: own }) => {
        const newest = own.flatMap(({ id }) => scenarios.get(`${listedIn}/${id}`)?.slice(-1) ?? []);
        const groups = Map.groupBy(newest, ([, , { fingerprints }]) => fingerprints);
        return [...groups.values()].filter(({ length }) => length > 1);
      });
      expect(alike.map((group) => group.map(([, key]) => key))).toEqual([]);
    });
  });
}
