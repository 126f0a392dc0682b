import type { FigureSpec } from '#player/stage.ts';
import SaboteurStage from './SaboteurStage.svelte';

export default {
  title: 'Paxos, with you as the network',
  stage: SaboteurStage,
  scenarios: [],
} satisfies FigureSpec;
