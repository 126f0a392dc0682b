import type { FigureSpec } from '#player/stage.ts';
import TinyStoreStage from './TinyStoreStage.svelte';

export default {
  title: 'A tiny store with a bug',
  stage: TinyStoreStage,
  scenarios: [],
  keepsPanel: true,
} satisfies FigureSpec;
