import type { FigureSpec } from '#player/stage.ts';
import { lemmaScenarios } from '../scenarios/lemmas.ts';
import TableStage from './lemmas/TableStage.svelte';

export default {
  title: 'Lemma 2: a bivalent start',
  extraHeight: -40,
  stage: TableStage,
  scenarios: lemmaScenarios,
} satisfies FigureSpec;
