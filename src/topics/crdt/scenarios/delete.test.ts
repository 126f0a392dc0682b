import { expect, test } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { computeFrames, createMainRun, openRun, openTimeline } from '#core/timeline.ts';
import { getText } from '../engine/algorithm.ts';
import { createSearchConfig, searchDeletes } from '../engine/deleting/search.ts';
import { type DeletingFrame, deleteScenarios, SHORTEST_COUNTEREXAMPLES } from './delete.ts';

const playScenario = (scenario: (typeof deleteScenarios)[number]) =>
  computeFrames(scenario, createMainRun(scenario)) as readonly DeletingFrame[];
const getScenario = (id: string) => deleteScenarios.find((s) => s.id === id)!;
const getTexts = (frame: DeletingFrame) => frame.state.replicas.map(({ doc }) => getText(doc));

test.each([
  ['delete-tombstone', ['crt', 'crt'], null],
  ['delete-drop-children', ['c', 'c'], 'nothing is lost'],
  ['delete-to-start', ['rtc', 'rtc'], 'nothing jumps'],
  ['delete-to-parent', ['rct', 'crt'], 'convergence'],
  ['delete-among-siblings', ['adb', 'ac'], 'nothing jumps'],
] as const)('%s ends with %j, and breaks %s', (id, texts, broken) => {
  const last = playScenario(getScenario(id)).at(-1)!;
  expect(getTexts(last)).toEqual(texts);
  const scenario = getScenario(id);
  expect(findViolation(scenario.engine, last.state)?.invariant ?? null).toBe(broken);
});

test('the script continues after the reader switches to another rule', () => {
  const scenario = getScenario('delete-tombstone');
  const run = { at: 2, action: { type: 'rule', rule: 'reattach-to-parent' } };
  const timeline = openRun(openTimeline(scenario), {
    ...createMainRun(scenario),
    deviations: [run],
  });
  const frames = timeline.branches.at(-1)!.frames as readonly DeletingFrame[];
  expect(getTexts(frames.at(-1)!)).toEqual(['rct', 'crt']);
  expect(frames).toHaveLength(6);
});

test.each(SHORTEST_COUNTEREXAMPLES.map((found) => [found.rule, found] as const))(
  'the shortest failure of %s is the one that the search finds',
  (rule, { guarantee, script }) => {
    const work = searchDeletes(createSearchConfig(rule), [guarantee]);
    let step = work.next();
    while (!step.done) step = work.next();
    expect(step.value.violation!.actions).toEqual(script);
    const frames = playScenario(getScenario(`shortest-${rule}`));
    const check = getScenario(`shortest-${rule}`).engine.invariants[guarantee]!;
    expect(frames.map(({ state }) => check(state) !== null).indexOf(true)).toBe(script.length);
  },
);
