import { getIdAt } from './element-store.ts';
import type { FastAlgorithm } from './fast-algorithm.ts';

/**
 * Causal tree stored as its preorder list, as in RGA: after the parent, skip elements with a later
 * timestamp, or an equal one and a higher replica. Timestamps ascend within a run, so a run is
 * skipped whole, and the index finds the first run to stop at without a scan.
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
