import type { FigureSpec } from '#player/stage.ts';
import { proposalScenarios } from '../scenarios/proposal.ts';
import ProposalStage from './ProposalStage.svelte';

export default {
  title: 'Which value may you propose?',
  extraHeight: 60,
  stage: ProposalStage,
  scenarios: proposalScenarios,
} satisfies FigureSpec;
