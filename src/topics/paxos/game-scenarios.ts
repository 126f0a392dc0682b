import type { AnyScenario } from '../../lab/engine.ts';
import { boardScenarios } from './board-scenarios.ts';
import { incidentScenarios } from './incident-scenarios.ts';
import { smallScenarios } from './small-scenarios.ts';

/** All scenarios of `gameEngine`. */
export const gameScenarios: readonly AnyScenario[] = [
  ...boardScenarios,
  ...smallScenarios,
  ...incidentScenarios,
];
