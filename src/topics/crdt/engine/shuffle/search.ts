import type { SlicedTask } from '#core/slices.ts';
import { getText } from '../algorithm.ts';
import { causalTree } from '../plain/index.ts';
import type { ShuffleAction, ShuffleState } from './engine.ts';
import { listCompletions, mergeReplicas, typeOffline } from './typing.ts';

/**
 * Finds the fewest actions that reach the target; `null` if none do. The authors are offline, so
 * their turns commute, and every game is a pair of completions.
 */
export function* findShortestShuffle({
  config: { words, target },
  keys,
  isMerged,
}: ShuffleState): SlicedTask<void, readonly ShuffleAction[] | null> {
  if (isMerged) return null;
  const [ada, ben] = words.map((word, author) =>
    listCompletions(word, keys[author]!).map((all) => ({
      replica: typeOffline(causalTree, author, word, all),
      actions: all
        .slice(keys[author]!.length)
        .map((letter): ShuffleAction => ({ type: 'key', author, letter })),
    })),
  );
  const games = ada!
    .flatMap((a) => ben!.map((b) => ({ a, b, length: a.actions.length + b.actions.length })))
    .sort((one, other) => one.length - other.length);
  for (const { a, b } of games) {
    if (getText(mergeReplicas(causalTree, [a.replica, b.replica])) === target)
      return [...a.actions, ...b.actions, { type: 'merge' }];
    yield;
  }
  return null;
}
