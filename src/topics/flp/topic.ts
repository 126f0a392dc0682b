import type { Topic } from '#core/topic.ts';
import { challenges } from './games/challenges.ts';
import listing from './listing.ts';
import { templateScenarios } from './scenarios/custom.ts';
import { scenarios } from './scenarios/index.ts';
import { lemmaScenarios } from './scenarios/lemmas.ts';
import { networkScenarios } from './scenarios/networks.ts';
import { proofScenarios } from './scenarios/proof.ts';
import { raceScenario } from './scenarios/race.ts';
import { voteProofScenarios } from './scenarios/vote-proof.ts';
import { votingScenarios } from './scenarios/voting.ts';

export const flp: Topic = {
  ...listing,
  scenarios: [
    ...votingScenarios,
    ...networkScenarios,
    ...voteProofScenarios,
    ...scenarios,
    ...lemmaScenarios,
    ...proofScenarios,
    ...templateScenarios,
    raceScenario,
  ],
  challenges,
  commands: async () => (await import('./cli/commands.ts')).commands,
};
