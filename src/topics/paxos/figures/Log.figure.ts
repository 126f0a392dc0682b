import type { FigureSpec } from '../../../player/stage.ts';
import { logScenarios } from '../log-scenarios.ts';
import LogStage from './LogStage.svelte';

export default {
  title: 'A log from one phase 1',
  panelHeight: 195,
  stage: LogStage,
  explainsRefusals: true,
  scenarios: logScenarios,
  loadFormalView: () => import('./LogFormal.svelte'),
} satisfies FigureSpec;
