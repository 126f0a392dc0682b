import type { FigureSpec } from '#player/stage.ts';
import { presetScenarios } from '../scenarios/presets.ts';
import DoctorsStage from './DoctorsStage.svelte';

export default {
  title: 'Two doctors on call',
  stage: DoctorsStage,
  scenarios: presetScenarios.filter(({ figures }) => figures.includes('Doctors')),
} satisfies FigureSpec;
