import type { FigureSpec } from '#player/stage.ts';
import { logScenarios } from '../scenarios/log.ts';
import LogStage from './LogStage.svelte';

export default {
  title: 'Multi-Paxos: a replicated log',
  stage: LogStage,
  scenarios: logScenarios,
  loadFormalView: () => import('./formal/LogFormal.svelte'),
} satisfies FigureSpec;
