import type { FigureSpec } from '#player/stage.ts';
import { inspectorScenarios } from '../scenarios/inspector.ts';
import BytesStage from './BytesStage.svelte';

export default {
  title: 'A STUN message, byte by byte',
  stage: BytesStage,
  scenarios: inspectorScenarios,
} satisfies FigureSpec;
