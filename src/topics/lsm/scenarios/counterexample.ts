import { type AnyScenario, createScriptedCourse } from '#core/engine.ts';
import { type BreakableRule, createTinyConfig, RULE_EXPERIMENTS } from '../engine/sim/breakable.ts';
import type { SimAction } from '../engine/sim/types.ts';
import { defineSimScenario } from './define.ts';

/** Actions that expose the violation: install the outputs, then get the key. */
const FOLLOW_UP_ACTIONS: Readonly<Record<BreakableRule, readonly SimAction[]>> = {
  'drop-tombstones-early': [{ type: 'install' }, { type: 'get', key: 0 }],
  'skip-log': [{ type: 'get', key: 0 }],
  'ignore-snapshots': [{ type: 'install' }, { type: 'get', key: 0, snapshot: 1 }],
};

const PROMPTS: Readonly<Record<BreakableRule, string>> = {
  'drop-tombstones-early':
    'This store drops every tombstone in its first compaction. What happens to the deleted key?',
  'skip-log': 'This store acknowledges writes without a WAL. What happens when it crashes?',
  'ignore-snapshots':
    'This store’s compactions ignore snapshots. What does a snapshot read afterwards?',
};

const put: SimAction = {
  type: 'operate',
  operation: { kind: 'put', key: 0, bytes: 4, count: 0 },
};
const remove: SimAction = {
  type: 'operate',
  operation: { kind: 'delete', key: 0, bytes: 0, count: 0 },
};
const FLUSH_ACTIONS: readonly SimAction[] = [
  { type: 'rotate' },
  { type: 'flush' },
  { type: 'install' },
];

/** Shortest counterexample for tombstones dropped early. A test repeats the search and compares. */
export const RESURRECTION_TRACE: readonly SimAction[] = [
  put,
  ...FLUSH_ACTIONS,
  put,
  ...FLUSH_ACTIONS,
  remove,
  ...FLUSH_ACTIONS,
  { type: 'pick' },
  { type: 'merge', entries: 2 },
];

/** Creates a scenario that plays from an empty store to the invariant violation, then a get. */
export function createCounterexampleScenario(
  rule: BreakableRule,
  actions: readonly SimAction[],
  id: string,
): AnyScenario {
  const { title, rules } = RULE_EXPERIMENTS[rule];
  const script = [...actions, ...FOLLOW_UP_ACTIONS[rule]];
  return defineSimScenario({
    id,
    title: `Bug: ${title[0]!.toLowerCase()}${title.slice(1)}`,
    summary: `The shortest run in which this bug violates an invariant has ${actions.length} steps.`,
    config: createTinyConfig(rules),
    maxFrames: script.length + 60,
    course: createScriptedCourse(script),
    labels: {
      broken: ({ index }) => index === actions.length,
      end: ({ events }) => events.some((e) => e.kind === 'read'),
    },
    phases: { writes: 0, violation: 'broken' },
    opening: { prompt: PROMPTS[rule], buttonLabel: 'Show the failure' },
    figures: ['Breaker'],
    poster: 'broken',
  });
}

export const resurrectionScenario: AnyScenario = {
  ...createCounterexampleScenario('drop-tombstones-early', RESURRECTION_TRACE, 'resurrected'),
  expectedViolations: ['merge', 'durability'],
};
