import type { FigureSpec } from '#player/stage.ts';
import { lessonScenarios } from '../scenarios/lessons.ts';
import { mergeScenarios } from '../scenarios/merge.ts';
import { sessionScenarios } from '../scenarios/session.ts';
import { tieScenarios } from '../scenarios/tie.ts';
import { wellKnownScenarios } from '../scenarios/well-known.ts';
import { writingScenarios } from '../scenarios/writing.ts';
import SimulatorStage from './SimulatorStage.svelte';

export default {
  title: 'Causal trees vs Fugue simulator',
  extraHeight: 20,
  stage: SimulatorStage,
  scenarios: [
    ...lessonScenarios,
    ...sessionScenarios,
    ...writingScenarios,
    ...tieScenarios,
    ...mergeScenarios,
    ...wellKnownScenarios,
  ],
  pictureName: 'Editors',
  loadAlgorithm: () => import('./session/algorithm-source.ts'),
  loadMoreControls: () => import('./writing/MoreControls.svelte'),
  pictureActions: ['edit', 'undo', 'redo', 'send', 'online'],
} satisfies FigureSpec;
