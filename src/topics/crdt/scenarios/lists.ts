import { type AnyScenario, defineScenario } from '#core/engine.ts';
import {
  isMerged,
  listsConfigSchema,
  listsEngine,
  MAX_LINE_LENGTH,
  MAX_LINES,
} from '../engine/lists/engine.ts';

export const ALGORITHM_NAMES = { 'causal-tree': 'Causal tree', fugue: 'Fugue' } as const;

const FRUIT = ['FRUIT', 'apples', 'bananas'];

const shoppingList = defineScenario(listsEngine, {
  id: 'shopping-list',
  title: 'Two lists that you can edit',
  summary: 'Change a line or the algorithm, and see how the two lists are merged.',
  config: { algorithm: 'causal-tree', lists: [FRUIT, ['BAKERY', 'bread', 'cake']] },
  configSchema: listsConfigSchema,
  describeConfig: ({ algorithm }) => ({
    title: `Your lists: ${ALGORITHM_NAMES[algorithm]}`,
    summary: 'Ada and Ben add lines at the top of one list, and then merge.',
  }),
  explainConfig: ({ lists }) =>
    lists.flat().some(({ length }) => length === MAX_LINE_LENGTH)
      ? `A line holds at most ${MAX_LINE_LENGTH} characters.`
      : null,
  course: (state) => (isMerged(state) ? null : { type: 'next' }),
  maxFrames: 2 * MAX_LINES + 2,
  labels: { merged: ({ state }) => isMerged(state) },
  phases: {},
  isHandsOn: true,
  figures: ['Lists'],
  poster: 'merged',
});

const shoppingListFugue = defineScenario(listsEngine, {
  ...shoppingList,
  id: 'shopping-list-fugue',
  title: 'Two lists that Fugue keeps whole',
  summary: 'Whatever the lines are, Fugue merges them without mixing the two lists.',
  config: { ...shoppingList.config, algorithm: 'fugue' },
  isVariant: true,
});

export const listScenarios: readonly AnyScenario[] = [shoppingList, shoppingListFugue];
