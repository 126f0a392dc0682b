import type { FigureSpec } from '#player/stage.ts';
import SwitchesStage from './SwitchesStage.svelte';

export default {
  title: 'Mapping and filtering settings',
  stage: SwitchesStage,
  scenarios: [],
  keepsPanel: true,
} satisfies FigureSpec;
