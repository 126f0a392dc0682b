import type { AnyScenario } from '#core/engine.ts';
import { boardScenarios } from './board.ts';
import { deliveryScenarios } from './delivery.ts';
import { lockScenarios } from './lock.ts';
import { yourHandler } from './yours.ts';

export const scenarios: readonly AnyScenario[] = [
  ...boardScenarios,
  ...deliveryScenarios,
  yourHandler,
  ...lockScenarios,
];
