import type { Topic } from '#core/topic.ts';
import { challenges } from './games/challenges.ts';
import { scenarios } from './scenarios/index.ts';
import { simulator } from './simulator.ts';

export const nat: Topic = {
  id: 'nat',
  title: 'NAT traversal',
  article: 'nat-traversal',
  scenarios,
  challenges,
  simulator,
  commands: async () => (await import('./cli/commands.ts')).commands,
};
