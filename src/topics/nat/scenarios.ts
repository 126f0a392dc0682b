import type { AnyScenario } from '../../lab/engine.ts';
import { birthdayScenarios } from './birthday-scenarios.ts';
import { checklistScenarios } from './checklist-scenarios.ts';
import { customNetworkScenarios } from './custom-network-scenarios.ts';
import { discoveryScenarios } from './discovery-scenarios.ts';
import { doorScenarios } from './door-scenarios.ts';
import { inspectorScenarios } from './inspector-scenarios.ts';
import { matrixScenarios } from './matrix-scenarios.ts';
import { pathScenarios } from './path-scenarios.ts';
import { traversalScenarios } from './traversal-scenarios.ts';

/** Every named run of this topic, in the order of the article. */
export const scenarios: readonly AnyScenario[] = [
  ...doorScenarios,
  ...traversalScenarios,
  ...inspectorScenarios,
  ...matrixScenarios,
  ...discoveryScenarios,
  ...birthdayScenarios,
  ...checklistScenarios,
  ...pathScenarios,
  ...customNetworkScenarios,
];
