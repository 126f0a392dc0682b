import type { FigureSpec } from '#player/stage.ts';
import TinyStoreStage from './TinyStoreStage.svelte';

export default {
  title: 'A tiny store, one rule off',
  stage: TinyStoreStage,
  scenarios: [],
} satisfies FigureSpec;
