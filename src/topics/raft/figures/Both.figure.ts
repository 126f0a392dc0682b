import type { FigureSpec } from '../../../player/stage.ts';
import { bothScenarios } from '../both-scenarios.ts';
import BothStage from './BothStage.svelte';

export default {
  title: 'The same crash, twice',
  stage: BothStage,
  panelHeight: 76,
  scenarios: bothScenarios,
} satisfies FigureSpec;
