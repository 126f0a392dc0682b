import type { AnyScenario } from '#core/engine.ts';
import { bankScenarios } from './bank.ts';
import { checkpointScenarios } from './checkpoint.ts';
import { failedFsyncScenarios } from './failed-fsync.ts';
import { saveScenarios, strangerScenarios } from './save.ts';
import { tornPageScenarios } from './torn-page.ts';
import { yourSave } from './yours.ts';

export const scenarios: readonly AnyScenario[] = [
  ...saveScenarios,
  ...strangerScenarios,
  ...bankScenarios,
  ...tornPageScenarios,
  ...checkpointScenarios,
  ...failedFsyncScenarios,
  yourSave,
];
