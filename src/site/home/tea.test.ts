import { expect, test } from 'vitest';
import type { AnyScenario } from '#core/engine.ts';
import { labelFrames, openTimeline } from '#core/timeline.ts';
import { OPENING_FRAME, problem, solution } from './tea.ts';

const play = (scenario: AnyScenario) => openTimeline(scenario).branches[0]!.frames;
const listCaptions = (scenario: AnyScenario): readonly string[] =>
  play(scenario).map(({ state, events }) => scenario.engine.caption(state, events));

test('one step from the opening gives “stema”, and the follow-up gives “steam”', () => {
  const opening = labelFrames(problem, play(problem))[OPENING_FRAME];
  expect(listCaptions(problem).slice(opening)).toEqual([
    expect.stringMatching(/Ben.*steam.*\?$/),
    expect.stringMatching(/Ada.*stema/),
  ]);
  expect(problem.next!.scenario).toBe(solution.id);
  expect(listCaptions(solution).at(-1)).toMatch(/steam.*ID/);
});

test('no caption needs a term of the article', () => {
  const captions = [problem, solution].flatMap(listCaptions);
  expect(captions.join()).not.toMatch(/replica|operation|diverge|concurrent/);
});
