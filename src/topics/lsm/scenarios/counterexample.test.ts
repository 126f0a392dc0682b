import { describe, expect, test } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { computeFrames, createMainRun, labelFrames } from '#core/timeline.ts';
import { type BreakableRule, RULE_EXPERIMENTS } from '../engine/sim/breakable.ts';
import { searchTinyStore } from '../engine/sim/tiny-search.ts';
import type { DisabledRules } from '../engine/tree/options.ts';
import {
  createCounterexampleScenario,
  RESURRECTION_TRACE,
  resurrectionScenario,
} from './counterexample.ts';

function search(rule: BreakableRule, rules: DisabledRules) {
  const work = searchTinyStore(rules, RULE_EXPERIMENTS[rule].bounds);
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
  }
}

const names = Object.keys(RULE_EXPERIMENTS) as BreakableRule[];

describe.each(names)('with “%s”', (rule) => {
  const broken = search(rule, RULE_EXPERIMENTS[rule].rules);

  test('the search finds an invariant violation, and its scenario plays to the end', () => {
    const actions = broken.violation!.actions;
    const scenario = createCounterexampleScenario(rule, actions, 'local-test');
    const frames = computeFrames(scenario, createMainRun(scenario));
    const before = frames.slice(0, actions.length);
    for (const { state } of before) expect(findViolation(scenario.engine, state)).toBeNull();
    expect(findViolation(scenario.engine, frames[actions.length]!.state)).not.toBeNull();
    expect(labelFrames(scenario, frames)).toMatchObject({
      broken: actions.length,
      end: frames.length - 1,
    });
  });

  test('every state of the same store with all rules kept is sound', () => {
    const kept = search(rule, {});
    expect(kept.violation).toBeNull();
    expect(kept.complete).toBe(true);
    expect(kept.distinct).toBeGreaterThan(300);
  });
});

test('the stored counterexample equals the search result', () => {
  const found = search('drop-tombstones-early', { dropTombstonesEarly: true });
  expect(RESURRECTION_TRACE).toEqual(found.violation!.actions);
});

test('a get after the counterexample returns the deleted value', () => {
  const last = computeFrames(resurrectionScenario, createMainRun(resurrectionScenario)).at(-1)!;
  const caption = resurrectionScenario.engine.caption(last.state, last.events);
  expect(caption).toMatch(/^Get\(a\).*value 1 in L2/);
});
