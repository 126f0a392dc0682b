import type { FigureSpec } from '#player/stage.ts';
import { birthdayScenarios } from '../scenarios/birthday.ts';
import BirthdayStage from './BirthdayStage.svelte';

export default {
  title: 'Guessing a symmetric NAT’s port',
  stage: BirthdayStage,
  scenarios: birthdayScenarios,
} satisfies FigureSpec;
