import { describe, expect, test } from 'vitest';
import { type AnyScenario, findViolation, loadConfig } from './lab/engine.ts';
import { roundTripRun } from './lab/testing/round-trip.ts';
import { forkBranch, labelFrames, openTimeline } from './lab/timeline.ts';
import { topics } from './topics.ts';

/** The contract of every scenario of every topic. */

/** Actions of which a scenario's what-ifs are tried. */
const MOST_ACTIONS = 12;
/** Labels of a store's replay, which one that agrees throughout does not reach. */
const UNREACHED = ['first-disagreement'];

describe.each(topics.map((topic) => [topic.id, topic] as const))('%s', (_, { scenarios }) => {
  test('has each id once', () => {
    expect(new Set(scenarios.map(({ id }) => id)).size).toBe(scenarios.length);
  });

  test.each(scenarios.map((each) => [each.id, each] as const))('%s', async (_, plain) => {
    const scenario: AnyScenario = await loadConfig(plain);
    const { engine, labels: tests, poster } = scenario;
    const timeline = openTimeline(scenario);
    const { frames } = timeline.branches[0]!;
    const last = frames.at(-1)!;
    const next = scenario.course(last.state, { actionCount: last.index, hasDeviated: false });
    expect(next === null || frames.length === scenario.maxFrames, 'it ends').toBe(true);

    const labels = labelFrames(scenario, frames);
    const named = Object.keys(tests).filter((label) => !UNREACHED.includes(label));
    expect(Object.keys(labels)).toEqual(expect.arrayContaining(named));
    expect(frames[typeof poster === 'number' ? poster : labels[poster]!]).toBeDefined();

    const broken = frames.flatMap(({ state }) => findViolation(engine, state)?.invariant ?? []);
    expect([...new Set(broken)]).toEqual(scenario.expectedViolations ?? []);

    for (const { state, events } of frames) {
      const caption = engine.caption(state, events);
      expect(caption).toMatch(/^\S.*[.!?…”]$/s);
      expect(caption).not.toMatch(/\bundefined\b|\bNaN\b/);
    }
    for (const question of Object.values(scenario.questions ?? {})) {
      const choices = question.choices(frames[labels[question.at]!]!);
      expect(new Set(choices).size).toBe(choices.length);
      expect(choices).toContain(question.answer(frames[labels[question.reveal]!]!));
    }

    const middle = Math.floor(frames.length / 2);
    const { state } = frames[middle]!;
    for (const action of engine.enabled(state).slice(0, MOST_ACTIONS)) {
      expect(engine.describe(state, action)).not.toBe('');
      const { run } = forkBranch(timeline, 0, middle, action).branches.at(-1)!;
      expect(await roundTripRun(scenario, run)).toEqual(run);
    }
  });
});
