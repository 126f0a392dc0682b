import type { Topic } from '#core/topic.ts';
import { challenges } from './games/challenges.ts';
import listing from './listing.ts';
import { scenarios } from './scenarios/index.ts';

export const plug: Topic = {
  ...listing,
  scenarios,
  challenges,
  commands: async () => (await import('./cli/commands.ts')).commands,
};
