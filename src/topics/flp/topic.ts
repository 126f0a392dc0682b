import type { Topic } from '../../lab/topic.ts';
import { challenges } from './challenges.ts';
import { templateScenarios } from './custom-scenarios.ts';
import { proofScenarios } from './proof-scenarios.ts';
import { raceScenario } from './race-scenario.ts';
import { scenarios } from './scenarios.ts';

export const flp: Topic = {
  id: 'flp',
  title: 'FLP theorem',
  article: 'flp-bivalence',
  scenarios: [...scenarios, ...proofScenarios, ...templateScenarios, raceScenario],
  challenges,
  commands: async () => (await import('./commands.ts')).commands,
};
