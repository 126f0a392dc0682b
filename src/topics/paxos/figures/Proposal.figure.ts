import type { FigureSpec } from '#player/stage.ts';
import { proposalScenarios } from '../scenarios/proposal.ts';
import ProposalStage from './ProposalStage.svelte';

export default {
  title: 'Leader in the fog',
  extraHeight: 60,
  stage: ProposalStage,
  scenarios: proposalScenarios,
} satisfies FigureSpec;
