import type { Topic } from '#core/topic.ts';
import { challenges } from './games/challenges.ts';
import { templateScenarios } from './scenarios/custom.ts';
import { scenarios } from './scenarios/index.ts';
import { proofScenarios } from './scenarios/proof.ts';
import { raceScenario } from './scenarios/race.ts';

export const flp: Topic = {
  id: 'flp',
  title: 'FLP theorem',
  article: 'flp-bivalence',
  scenarios: [...scenarios, ...proofScenarios, ...templateScenarios, raceScenario],
  challenges,
  commands: async () => (await import('./cli/commands.ts')).commands,
};
