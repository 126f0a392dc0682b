import type { FigureSpec } from '#player/stage.ts';
import { scenarios } from '../scenarios/index.ts';
import LevelsStage from './LevelsStage.svelte';

export default {
  title: 'Every order, at every level',
  extraHeight: 80,
  stage: LevelsStage,
  scenarios: scenarios.filter(({ figures }) => figures.includes('Levels')),
} satisfies FigureSpec;
