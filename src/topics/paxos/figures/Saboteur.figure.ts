import type { FigureSpec } from '#player/stage.ts';
import SaboteurStage from './SaboteurStage.svelte';

export default {
  title: 'Paxos, and its saboteur',
  stage: SaboteurStage,
  scenarios: [],
} satisfies FigureSpec;
