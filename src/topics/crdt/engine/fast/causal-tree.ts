import { getIdAt } from './element-store.ts';
import type { FastAlgorithm } from './fast-algorithm.ts';

/**
 * A causal tree kept as the list of its preorder, as RGA does: behind the parent,
 * skip what is later, or as late and by a higher replica. Times count up in a
 * run, so it is skipped as a whole or not at all, and the index finds the first
 * that is not without looking at those before it.
 */
export const causalTree: FastAlgorithm = {
  id: 'causal-tree',
  canExtend: () => true,
  choosePosition: (_, run, offset) => ({ parent: run && getIdAt(run, offset), side: 'right' }),
  onAttached() {},
  findPredecessor(store, { parent, id, time }) {
    const { index } = store;
    const run = parent && store.findRun(parent)!;
    if (run) {
      const offset = parent.counter - run.counter + 1;
      const next = run.counter + offset + run.timeOffset;
      const skipped = next === time ? run.replica > id.replica : next > time;
      if (offset < run.length && !skipped) {
        store.split(run, offset);
        return run;
      }
    }
    let stop = index.findNextNotLaterThan(run, time);
    while (stop && stop.counter + stop.timeOffset === time && stop.replica > id.replica) {
      stop = index.findNextNotLaterThan(stop, time);
    }
    return stop ? index.previous(stop) : index.last();
  },
};
