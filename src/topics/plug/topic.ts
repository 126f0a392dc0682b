import type { Topic } from '#core/topic.ts';
import { challenges } from './games/challenges.ts';
import { scenarios } from './scenarios/index.ts';

export const plug: Topic = {
  id: 'plug',
  title: 'fsync and rename',
  article: 'fsync-and-rename',
  scenarios,
  challenges,
  commands: async () => (await import('./cli/commands.ts')).commands,
};
