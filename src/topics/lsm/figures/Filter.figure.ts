import type { FigureSpec } from '#player/stage.ts';
import { filterScenario } from '../scenarios/filter.ts';
import FilterStage from './FilterStage.svelte';

export default {
  title: 'Bloom filters',
  extraHeight: 70,
  stage: FilterStage,
  scenarios: [filterScenario],
} satisfies FigureSpec;
