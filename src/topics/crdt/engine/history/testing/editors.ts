import type { Algorithm } from '../../algorithm.ts';
import type { EditorsFactory } from '../../testing/editors.ts';
import { type EditEvent, getFrontier } from '../graph.ts';
import { createWalker, getEffectVersion } from '../walker.ts';
import { mergeEdits } from './merge.ts';

/** Adapts eg-walker to `Editors`: one walker per replica, over a shared event graph. */
export const walkerEditors =
  (algorithm: Algorithm): EditorsFactory =>
  (replicas) => {
    const history: EditEvent[] = [];
    const walkers = Array.from({ length: replicas }, () => createWalker(algorithm));
    const counters = walkers.map(() => 1);
    const write = (r: number, change: Pick<EditEvent, 'at' | 'remove' | 'insert'>) => {
      const parents = getFrontier(history, getEffectVersion(walkers[r]!));
      history.push({ id: { replica: r, counter: counters[r]! }, parents, ...change });
      counters[r]! += change.remove + change.insert.length;
      walkers[r] = mergeEdits(walkers[r]!, history, [history.length - 1]);
    };
    return {
      insert: (r, at, value) => write(r, { at, remove: 0, insert: [value] }),
      erase: (r, at) => write(r, { at, remove: 1, insert: [] }),
      send: (from, to) => {
        const known = getEffectVersion(walkers[to]!);
        const missing = [...getEffectVersion(walkers[from]!)].filter((event) => !known.has(event));
        walkers[to] = mergeEdits(walkers[to]!, history, missing);
      },
      text: (r) => walkers[r]!.text.join(''),
      close: () => {},
    };
  };
