import type { FigureSpec } from '#player/stage.ts';
import { checklistScenarios } from '../scenarios/checklist.ts';
import ChecklistStage from './ChecklistStage.svelte';

export default {
  title: 'ICE: every pair of addresses',
  extraHeight: 60,
  stage: ChecklistStage,
  scenarios: checklistScenarios,
} satisfies FigureSpec;
