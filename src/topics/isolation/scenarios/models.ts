import { type AnyScenario, createScriptedCourse, defineScenario } from '#core/engine.ts';
import { AXIOMS, findModel, type ModelsAction, modelsEngine } from '../engine/models/engine.ts';

/**
 * Actions that go from serializability down to read atomic, one axiom at a time, then up to prefix
 * consistency.
 */
const TOUR: readonly ModelsAction[] = [
  { type: 'switch', axiom: 'TOTALVIS', on: false },
  { type: 'switch', axiom: 'PREFIX', on: false },
  { type: 'switch', axiom: 'NOCONFLICT', on: false },
  { type: 'switch', axiom: 'TRANSVIS', on: false },
  { type: 'switch', axiom: 'PREFIX', on: true },
];

export const sixModels: AnyScenario = defineScenario(modelsEngine, {
  config: { axioms: AXIOMS },
  course: createScriptedCourse(TOUR),
  maxFrames: 60,
  id: 'six-models',
  title: 'The map of six models',
  summary: 'Switch off a rule about who sees whom, and another accident can happen.',
  phases: { 'strong models': 'serialisable', 'weaker models': 'parallel' },
  labels: Object.fromEntries(
    [
      ['serialisable', 'SER'],
      ['snapshot', 'SI'],
      ['parallel', 'PSI'],
      ['causal', 'CC'],
      ['atomic', 'RA'],
      ['prefix', 'PC'],
    ].map(([label, id]) => [
      label,
      ({ state }: { readonly state: never }) => findModel(state)?.id === id,
    ]),
  ),
  opening: {
    from: 0,
    prompt:
      'Four rules say whom a transaction has to see. With all four, no accident can happen. What does one rule less let in?',
    buttonLabel: 'Take a rule away',
  },
  figures: ['Models'],
  poster: 'snapshot',
});
