import type { Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import { listVisible } from '../engine/algorithm.ts';
import { causalTree } from '../engine/plain/index.ts';
import {
  isTargetReached,
  type ShuffleAction,
  type ShuffleConfig,
  type ShuffleState,
  shuffleEngine,
} from '../engine/shuffle/engine.ts';
import { mergeKeystrokes } from '../engine/shuffle/typing.ts';
import { explainChain, explainTimestamps } from './failures.ts';
import pars from './pars.json' with { type: 'json' };

type ShuffleChallenge = Challenge<ShuffleState, ShuffleAction>;

type ChallengeOptions = Pick<ShuffleChallenge, 'title' | 'rules' | 'goalPhrase' | 'debrief'> & {
  readonly id: keyof typeof pars;
  readonly config: ShuffleConfig;
  readonly idea: string;
  readonly explainMerge: (state: ShuffleState) => string | null;
};

/** Creates a game whose goal is one interleaving of two words in a causal tree. */
function createChallenge({ config, explainMerge, ...options }: ChallengeOptions): ShuffleChallenge {
  const { words, target } = config;
  return {
    ...options,
    scenario: defineScenario(shuffleEngine, {
      id: options.id,
      title: options.title,
      summary: options.rules,
      config,
      course: () => null,
      maxFrames: 20,
      figures: ['Shuffle'],
      poster: 0,
    }),
    figure: 'Shuffle',
    goal: `Type “${words[0]}” for Ada and “${words[1]}” for Ben so that they merge into “${target}”.`,
    initialCaption:
      'Press the characters in any order; each takes its position in the word. A second press deletes one.',
    isWon: isTargetReached,
    explainFailure: (frames) => explainMerge(frames.at(-1)!.state),
    par: pars[options.id],
    answersAreFinal: true,
    moveCost: ({ action }) => (action?.type === 'key' ? 1 : 0),
    loadSolver: async () => (await import('../engine/shuffle/search.ts')).findShortestShuffle,
    shareText: ({ keys }) =>
      listVisible(mergeKeystrokes(causalTree, words, keys))
        .map(({ id }) => (id.replica === 0 ? '🔵' : '🟪'))
        .join(''),
  };
}

export const challenges: readonly ShuffleChallenge[] = [
  createChallenge({
    id: 'make-the-shuffle',
    title: 'Interleave two words',
    config: { words: ['red', 'fin'], target: 'friend' },
    rules: 'Both are offline. Their replicas are causal trees, as in Automerge.',
    idea: 'Only children of the start interleave. When does a character have nothing to its left?',
    explainMerge: explainChain,
    goalPhrase: { imperative: 'Make a friend', past: 'Made a friend' },
    debrief: {
      lesson: 'A causal tree interleaves words that are typed backwards.',
      explanation:
        'A causal tree records only the left origin of each character. Characters typed backwards are all children of the start, so they are sorted by timestamp and interleave. A word typed forwards is a chain in its own subtree, which stays together. Fugue also uses the right origin, so it builds a chain in either direction and never interleaves these words.',
      section: 'interleaving-in-a-causal-tree',
    },
  }),
  createChallenge({
    id: 'rat-in-the-pie',
    title: 'A rat in the pie',
    config: { words: ['rat', 'pie'], target: 'pirate' },
    rules: 'The highest timestamp comes first, and Ben wins a tie. Each author may delete once.',
    idea: '“pi” has to sort before “rat”, and “e” after it. A deletion changes no text in the end, but it advances the clock.',
    explainMerge: explainTimestamps,
    goalPhrase: { imperative: 'Make a pirate', past: 'Made a pirate' },
    debrief: {
      lesson: 'Deletions advance the Lamport clock too.',
      explanation:
        'A Lamport timestamp counts every operation, including deletions and the characters that they removed. So in a causal tree, a corrected typo can decide where a word ends up. Fugue does not sort by timestamp, and keeps both words intact whatever you press.',
      section: 'interleaving-in-a-causal-tree',
    },
  }),
];
