import { formatValue } from '../engine/sim/phrases.ts';
import { lookUp } from '../engine/sim/read.ts';
import type { Entry, SimState } from '../engine/sim/types.ts';

/** A read of key a: the result that the acknowledged writes demand, and the store's own. */
export interface CheckedRead {
  /** The call, such as “Get(a)”. */
  readonly name: string;
  readonly expected: string;
  readonly actual: string;
}

/** Reads the only key of a game's store: at its snapshot if it has one, or else at present. */
export function checkRead(state: SimState): CheckedRead {
  const [snapshot] = state.snapshots;
  const model = snapshot === undefined ? state.acknowledged : state.snapshotModels?.[0];
  const format = (entry: Entry | null | undefined): string =>
    entry?.type === 'put' ? formatValue(state.config, entry) : 'not found';
  return {
    name: snapshot === undefined ? 'Get(a)' : 'Get(a) at the snapshot',
    expected: format(model?.[0]),
    actual: format(lookUp(state, 0, snapshot ?? state.seq)),
  };
}
