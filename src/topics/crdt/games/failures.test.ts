import { expect, test } from 'vitest';
import { type Claim, checkFailures, explainMoves } from '#core/testing/check-failures.ts';
import { causalTree } from '../engine/plain/index.ts';
import type { ShuffleState } from '../engine/shuffle/engine.ts';
import { getMergedText, listCompletions } from '../engine/shuffle/typing.ts';
import { challenges } from './challenges.ts';

const CLAIMS: Readonly<Record<string, Claim>> = {
  'make-the-shuffle': [
    /^“(\w+)” was typed forwards/,
    (frames, [, word]) => {
      const { config, keys }: ShuffleState = frames.at(-1)!.state;
      const typed = keys[config.words.indexOf(word!)]!.map((at) => word![at]).join('');
      return typed === word && getMergedText(causalTree, config.words, keys).includes(word);
    },
  ],
  'rat-in-the-pie': [
    /only the timestamps 1 to 3.*“pirate”/,
    (frames) => {
      const { config, keys }: ShuffleState = frames.at(-1)!.state;
      const [ada, ben] = config.words.map((word) => listCompletions(word, [], 0));
      const texts = ada!.flatMap((a) =>
        ben!.map((b) => getMergedText(causalTree, config.words, [a, b])),
      );
      return (
        keys.flat().length === 6 && texts.length === 3 * 2 * (3 * 2) && !texts.includes('pirate')
      );
    },
  ],
};

test.each(challenges)('the sentence on a failure of $id holds in random games', (game) =>
  checkFailures(game, [CLAIMS[game.id]!], { games: 600, maxMoves: 12, isLost: () => false }),
);

test.each(challenges)('$id explains why typing both words forwards fails', async (game) => {
  const keys = [0, 1].flatMap((author) =>
    [0, 1, 2].map((letter) => ({ type: 'key', author, letter })),
  );
  expect(await explainMoves(game, [...keys, { type: 'merge' }])).toMatch(CLAIMS[game.id]![0]);
});
