import type { FigureSpec } from '../../../player/stage.ts';
import { scenarios } from '../scenarios.ts';
import KeyMapStage from './KeyMapStage.svelte';

export default {
  title: 'Leveled compaction',
  panelHeight: 137,
  stage: KeyMapStage,
  loadMoreControls: () => import('./WorkloadPanel.svelte'),
  scenarios,
} satisfies FigureSpec;
