import type { FigureSpec } from '#player/stage.ts';
import { inspectorScenarios } from '../scenarios/inspector.ts';
import BytesStage from './BytesStage.svelte';

export default {
  title: 'What a STUN message says',
  stage: BytesStage,
  scenarios: inspectorScenarios,
} satisfies FigureSpec;
