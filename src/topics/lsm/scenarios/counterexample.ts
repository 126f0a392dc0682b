import { type AnyScenario, createScriptedCourse, defineScenario } from '#core/engine.ts';
import { type BreakableRule, createTinyConfig, RULE_EXPERIMENTS } from '../engine/sim/breakable.ts';
import { simEngine } from '../engine/sim/engine.ts';
import type { SimAction } from '../engine/sim/types.ts';

/** Actions that expose the violation: install the outputs, then get the key. */
const FOLLOW_UP_ACTIONS: Readonly<Record<BreakableRule, readonly SimAction[]>> = {
  'drop-tombstones-early': [{ type: 'install' }, { type: 'get', key: 0 }],
  'skip-log': [{ type: 'get', key: 0 }],
  'ignore-snapshots': [{ type: 'install' }, { type: 'get', key: 0, snapshot: 1 }],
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
  return defineScenario(simEngine, {
    id,
    title: `Rule off: ${title.toLowerCase()}`,
    summary: `The shortest run in which a store that does this breaks a promise: ${actions.length} steps.`,
    config: createTinyConfig(rules),
    maxFrames: script.length + 60,
    course: createScriptedCourse(script),
    labels: {
      broken: ({ index }) => index === actions.length,
      end: ({ events }) => events.some((e) => e.kind === 'read'),
    },
    opening: { prompt: `${title}: this store does that. What comes of it?`, buttonLabel: 'Run it' },
    figures: ['Breaker'],
    poster: 'broken',
  });
}

export const resurrectionScenario: AnyScenario = {
  ...createCounterexampleScenario('drop-tombstones-early', RESURRECTION_TRACE, 'resurrected'),
  expectedViolations: ['merge', 'durability'],
};
