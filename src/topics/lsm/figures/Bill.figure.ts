import type { FigureSpec } from '../../../player/stage.ts';
import { writeCostScenario } from '../write-cost-scenario.ts';
import BillStage from './BillStage.svelte';

export default {
  title: 'The bill',
  panelHeight: 60,
  stage: BillStage,
  scenarios: [writeCostScenario],
} satisfies FigureSpec;
