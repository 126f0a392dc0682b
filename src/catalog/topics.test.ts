import { describe, expect, test } from 'vitest';
import { type AnyScenario, findViolation, loadConfig } from '#core/engine.ts';
import { roundTripRun } from '#core/testing/round-trip.ts';
import { forkBranch, labelFrames, openTimeline } from '#core/timeline.ts';
import { getScenario } from '#core/topic.ts';
import { topics } from './topics.ts';

/** The contract of every scenario of every topic. */

/** Number of what-ifs that are tried in each scenario. */
const MAX_WHAT_IFS = 12;
/** Labels that the replay of a store without disagreements does not reach. */
const UNREACHED = ['first-disagreement'];

describe.each(topics.map((topic) => [topic.id, topic] as const))('%s', (_, { scenarios }) => {
  test.each(scenarios.map((each) => [each.id, each] as const))('%s', async (_, definition) => {
    const scenario: AnyScenario = await loadConfig(definition);
    const { engine, labels: predicates, poster } = scenario;
    const timeline = openTimeline(scenario);
    const { frames } = timeline.branches[0]!;
    const last = frames.at(-1)!;
    const next = scenario.course(last.state, { actionCount: last.index, hasDeviated: false });
    expect(next === null || frames.length === scenario.maxFrames, 'it ends').toBe(true);

    const labels = labelFrames(scenario, frames);
    const expectedLabels = Object.keys(predicates).filter((label) => !UNREACHED.includes(label));
    expect(Object.keys(labels)).toEqual(expect.arrayContaining(expectedLabels));
    expect(frames[typeof poster === 'number' ? poster : labels[poster]!]).toBeDefined();

    const violations = frames.flatMap(({ state }) => findViolation(engine, state)?.invariant ?? []);
    expect([...new Set(violations)]).toEqual(scenario.expectedViolations ?? []);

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
    for (const action of engine.enabled(state).slice(0, MAX_WHAT_IFS)) {
      expect(engine.describe(state, action)).not.toBe('');
      const { run } = forkBranch(timeline, 0, middle, action).branches.at(-1)!;
      expect(await roundTripRun(scenario, run, timeline)).toEqual(run);
    }
  });
});

test.each(topics.filter(({ simulator }) => simulator))(
  'the simulator of $id can show its presets, and every run of their engine',
  (topic) => {
    const { figure, presets } = topic.simulator!;
    const engines = new Set(presets.map((id) => getScenario(topic, id).engine));
    expect(engines.size).toBe(1);
    const missing = topic.scenarios.filter(
      (s) => engines.has(s.engine) && !s.figures.includes(figure),
    );
    expect(missing.map(({ id }) => id)).toEqual([]);
  },
);
