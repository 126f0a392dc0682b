import type { Topic } from '#core/topic.ts';
import { challenges } from './games/challenges.ts';
import { scenarios } from './scenarios/index.ts';
import { simulator } from './simulator.ts';

export const lsm: Topic = {
  id: 'lsm',
  title: 'LSM compaction',
  article: 'lsm-compaction',
  scenarios,
  challenges,
  simulator,
  commands: async () => (await import('./cli/commands.ts')).commands,
};
