import type { FigureSpec } from '../../../player/stage.ts';
import { readingScenarios } from '../reading-scenarios.ts';
import BytesStage from './BytesStage.svelte';

export default {
  title: 'What a STUN message says',
  panelHeight: 130,
  stage: BytesStage,
  scenarios: readingScenarios,
} satisfies FigureSpec;
