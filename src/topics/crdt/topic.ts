import type { Topic } from '#core/topic.ts';
import { challenges } from './games/challenges.ts';
import { scenarios } from './scenarios/index.ts';

export const crdt: Topic = {
  id: 'crdt',
  title: 'Text CRDTs',
  article: 'causal-trees-vs-fugue',
  scenarios,
  challenges,
  commands: async () => (await import('./cli/commands.ts')).commands,
};
