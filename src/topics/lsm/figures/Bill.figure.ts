import type { FigureSpec } from '../../../player/stage.ts';
import { bill } from '../bill-scenario.ts';
import BillStage from './BillStage.svelte';

export default {
  title: 'The bill',
  panelHeight: 60,
  stage: BillStage,
  scenarios: [bill],
} satisfies FigureSpec;
