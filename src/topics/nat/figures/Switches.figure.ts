import type { FigureSpec } from '#player/stage.ts';
import SwitchesStage from './SwitchesStage.svelte';

export default {
  title: 'Two routers and their switches',
  stage: SwitchesStage,
  scenarios: [],
} satisfies FigureSpec;
