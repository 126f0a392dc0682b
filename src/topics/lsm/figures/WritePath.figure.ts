import type { FigureSpec } from '../../../player/stage.ts';
import { scenarios } from '../scenarios.ts';
import WriteStage from './WriteStage.svelte';

export default {
  title: 'The write path',
  panelHeight: 70,
  stage: WriteStage,
  scenarios,
} satisfies FigureSpec;
