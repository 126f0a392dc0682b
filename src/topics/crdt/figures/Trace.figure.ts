import type { FigureSpec } from '#player/stage.ts';
import { formerTrace, sampleTrace } from '../scenarios/trace.ts';
import TraceControls from './TraceControls.svelte';
import TraceStage from './TraceStage.svelte';

export default {
  title: 'A long text, keystroke by keystroke',
  extraHeight: 40,
  stage: TraceStage,
  controls: TraceControls,
  scenarios: [sampleTrace, formerTrace],
} satisfies FigureSpec;
