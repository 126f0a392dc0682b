import type { Topic } from '#core/topic.ts';
import { challenges } from './games/challenges.ts';
import { scenarios } from './scenarios/index.ts';
import { simulator } from './simulator.ts';

export const paxos: Topic = {
  id: 'paxos',
  title: 'Paxos',
  article: 'paxos-board-game',
  scenarios,
  challenges,
  simulator,
  commands: async () => (await import('./cli/commands.ts')).commands,
};
