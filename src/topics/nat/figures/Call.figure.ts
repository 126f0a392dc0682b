import type { FigureSpec } from '#player/stage.ts';
import { callScenarios } from '../scenarios/call.ts';
import CallStage from './CallStage.svelte';

export default {
  title: 'A video call',
  stage: CallStage,
  scenarios: callScenarios,
  pictureActions: ['phone', 'network', 'relay'],
  hidesPresets: true,
} satisfies FigureSpec;
