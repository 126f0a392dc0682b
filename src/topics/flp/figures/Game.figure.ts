import type { FigureSpec } from '#player/stage.ts';
import { scenarios } from '../scenarios/index.ts';
import GameStage from './GameStage.svelte';

export default {
  title: 'Keep them undecided',
  stage: GameStage,
  loadFormalView: () => import('./SchedulerFormal.svelte'),
  scenarios,
} satisfies FigureSpec;
