import type { FigureSpec } from '../../../player/stage.ts';
import { disruptiveServerScenarios } from '../disruptive-server-scenarios.ts';
import DisruptiveServerStage from './DisruptiveServerStage.svelte';

export default {
  title: 'The wanderer',
  panelHeight: 80,
  stage: DisruptiveServerStage,
  scenarios: disruptiveServerScenarios,
} satisfies FigureSpec;
