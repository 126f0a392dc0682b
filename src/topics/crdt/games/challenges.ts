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
import pars from './pars.json' with { type: 'json' };

type ShuffleChallenge = Challenge<ShuffleState, ShuffleAction>;

type ChallengeOptions = Pick<ShuffleChallenge, 'title' | 'rules' | 'goalPhrase' | 'debrief'> & {
  readonly id: keyof typeof pars;
  readonly config: ShuffleConfig;
};

/** Creates a game whose goal is one interleaving of two words in a causal tree. */
function createChallenge({ config, ...options }: ChallengeOptions): ShuffleChallenge {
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
      'Press the letters in any order: each goes to its place in the word. Press one again to delete it.',
    isWon: isTargetReached,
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
    title: 'Make the shuffle',
    config: { words: ['red', 'fin'], target: 'friend' },
    rules: 'Both are offline, and their text is a causal tree, as in Automerge.',
    goalPhrase: { imperative: 'Make a friend', past: 'Made a friend' },
    debrief: {
      lesson: 'A fan shuffles, a chain cannot.',
      explanation:
        'A causal tree records only what a letter was typed after. Letters typed backwards all hang under the start, a fan, and are sorted by time. Type both words forwards, and each is a chain that nothing can get into. Fugue also records what a letter was typed before, so it makes a chain in either direction: no keys win this game against it.',
      section: 'interleaving-a-fan-shuffles',
    },
  }),
  createChallenge({
    id: 'rat-in-the-pie',
    title: 'A rat in the pie',
    config: { words: ['rat', 'pie'], target: 'pirate' },
    rules: 'The latest time comes first, and Ben wins a tie. Each may delete once.',
    goalPhrase: { imperative: 'Make a pirate', past: 'Made a pirate' },
    debrief: {
      lesson: 'Deleted letters move the clock.',
      explanation:
        'A Lamport timestamp counts every edit, also those that nobody can see any more. So in a causal tree a typo that was mended long ago can decide where a word lands. Fugue does not look at the time, and keeps both words whole whatever you press.',
      section: 'interleaving-a-fan-shuffles',
    },
  }),
];
