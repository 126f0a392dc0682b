import type { Topic } from '#core/topic.ts';
import { challenges } from './games/challenges.ts';
import { scenarios } from './scenarios/index.ts';

export const nat: Topic = {
  id: 'nat',
  title: 'NAT traversal',
  article: 'nat-traversal',
  scenarios,
  challenges,
  commands: async () => (await import('./cli/commands.ts')).commands,
};
