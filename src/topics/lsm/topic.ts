import type { Topic } from '#core/topic.ts';
import { challenges } from './games/challenges.ts';
import { scenarios } from './scenarios/index.ts';

export const lsm: Topic = {
  id: 'lsm',
  title: 'LSM compaction',
  article: 'lsm-compaction',
  scenarios,
  challenges,
  commands: async () => (await import('./cli/commands.ts')).commands,
};
