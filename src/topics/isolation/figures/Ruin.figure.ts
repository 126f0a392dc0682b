import type { FigureSpec } from '#player/stage.ts';
import RuinStage from './RuinStage.svelte';

export default {
  title: 'Ruin it',
  stage: RuinStage,
  scenarios: [],
} satisfies FigureSpec;
