import type { FigureSpec } from '../../../player/stage.ts';
import { sessionScenarios } from '../session-scenarios.ts';
import { tieScenarios } from '../tie-scenarios.ts';
import { writingScenarios } from '../writing-scenarios.ts';
import OrderStage from './OrderStage.svelte';

export default {
  title: 'What the ids decide',
  panelHeight: 250,
  stage: OrderStage,
  scenarios: [...sessionScenarios, ...tieScenarios, ...writingScenarios],
} satisfies FigureSpec;
