import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { formatInteger } from '#core/format.ts';
import { checkpointsEngine, updateCount, VOLUMES } from '../engine/checkpoints.ts';

export const checkpointScenarios: readonly AnyScenario[] = [
  defineScenario(checkpointsEngine, {
    id: 'checkpoints',
    title: 'The bill for page images',
    summary: 'The same updates write much more log if checkpoints come more often.',
    config: null,
    course: (index) => (VOLUMES[index + 1] ? { type: 'shorten' } : null),
    maxFrames: VOLUMES.length,
    phases: { 'few checkpoints': 0, many: 5 },
    labels: { often: ({ state }) => state === VOLUMES.length - 1 },
    opening: {
      from: 0,
      prompt: `This is the log of ${formatInteger(updateCount)} updates with one checkpoint. What do more checkpoints cost?`,
      buttonLabel: 'Add checkpoints',
    },
    figures: ['Checkpoints'],
    poster: 'often',
  }),
];
