import { type AnyScenario, defineScenario, type ScenarioOf } from '#core/engine.ts';
import { DEVICE_KIND_IDS } from '../engine/kinds.ts';
import { matrixEngine } from '../engine/matrix/engine.ts';
import { isFull, isRowDone } from '../engine/matrix/types.ts';

/** Every kind against every kind, row by row. */
const scenarioDefaults = {
  seed: 7,
  course(state) {
    const a = state.config.kinds.find((kind) => !isRowDone(state, kind));
    return a ? { type: 'row', a } : null;
  },
  maxFrames: 200,
  labels: {
    start: ({ index }) => index === 0,
    symmetric: ({ events: [event] }) => event?.kind === 'row' && event.a === 'symmetric',
    all: ({ state }) => isFull(state),
  },
  figures: ['Matrix'],
  poster: 'all',
} satisfies Partial<ScenarioOf<typeof matrixEngine>>;

export const matrixScenarios: readonly AnyScenario[] = [
  defineScenario(matrixEngine, {
    ...scenarioDefaults,
    config: { kinds: DEVICE_KIND_IDS, variant: 'plain' },
    id: 'matrix',
    phases: { 'no NAT': 'start', cones: 3, Linux: 7 },
    title: 'NAT types, every kind against every kind',
    summary: 'A hundred pairs, each of them played packet by packet.',
    opening: {
      from: 0,
      prompt:
        'Ten things that can stand in front of A, and in front of B. Which pairs find a way of their own?',
      buttonLabel: 'Play all hundred',
    },
  }),
  defineScenario(matrixEngine, {
    ...scenarioDefaults,
    config: { kinds: DEVICE_KIND_IDS, variant: 'carrier' },
    id: 'matrix-carrier',
    title: 'NAT types behind one carrier',
    summary: 'The same hundred pairs behind one carrier’s NAT, which turns no packet round.',
    isVariant: true,
  }),
  defineScenario(matrixEngine, {
    ...scenarioDefaults,
    config: { kinds: DEVICE_KIND_IDS, variant: 'asked' },
    id: 'matrix-asked',
    title: 'NAT types where A asks for a port',
    summary: 'The same hundred pairs, where A asks its own NAT for a port.',
    isVariant: true,
  }),
];
