import type { AnyScenario } from '#core/engine.ts';
import { complaintScenarios } from './complaint.ts';
import { deleteScenarios } from './delete.ts';
import { historyScenarios } from './history.ts';
import { lessonScenarios } from './lessons.ts';
import { listScenarios } from './lists.ts';
import { mergeScenarios } from './merge.ts';
import { positionScenarios } from './positions.ts';
import { sessionScenarios } from './session.ts';
import { tieScenarios } from './tie.ts';
import { formerTrace, sampleTrace } from './trace.ts';
import { wellKnownScenarios } from './well-known.ts';
import { writingScenarios } from './writing.ts';

export const scenarios: readonly AnyScenario[] = [
  ...writingScenarios,
  ...listScenarios,
  ...positionScenarios,
  ...sessionScenarios,
  ...lessonScenarios,
  ...tieScenarios,
  ...wellKnownScenarios,
  ...mergeScenarios,
  ...deleteScenarios,
  ...complaintScenarios,
  ...historyScenarios,
  sampleTrace,
  formerTrace,
];
