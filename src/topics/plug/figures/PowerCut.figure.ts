import type { FigureSpec } from '#player/stage.ts';
import PowerCutStage from './PowerCutStage.svelte';

export default {
  title: 'Be the power cut',
  stage: PowerCutStage,
  scenarios: [],
} satisfies FigureSpec;
