import type { Challenge } from '#core/challenge.ts';
import { simEngine } from '../engine/sim/engine.ts';
import type { Entry, SimAction, SimState, Table } from '../engine/sim/types.ts';

/** Sentences on why an attempt has failed. Each function returns `null` unless its sentence is true. */

type Explanation = NonNullable<Challenge<SimState, SimAction>['explainFailure']>;

/** Lists the SSTables from the newest to the oldest. */
const listTables = ({ version }: SimState): readonly Table[] => version.levels.flat();
const hasType = ({ entries }: Table, type: Entry['type']): boolean =>
  entries.some((entry) => entry.type === type);
const canCompact = (state: SimState): boolean =>
  simEngine.refusalReason(state, { type: 'compact' }) === null;

export const explainKeptWrite: Explanation = (frames, isLost) => {
  const { state, action } = frames.at(-1)!;
  const isFlushed = state.memtable.entries.length === 0 && listTables(state).length > 0;
  return isFlushed && (isLost || action?.type === 'recover')
    ? 'The data is in an SSTable on disk, which survives a crash. Only a write that is still in the memtable can be lost.'
    : null;
};

export const explainKeptSnapshot: Explanation = (frames, isLost) => {
  const { state, action } = frames.at(-1)!;
  const [snapshot] = state.snapshots;
  if (snapshot === undefined)
    return isLost && state.seq >= 3
      ? 'No snapshot has been taken yet, and too few writes are left to give it a value and then replace that.'
      : null;
  const seen = state.snapshotModels![0]![0];
  if (!seen || (isLost && seen.type === 'delete'))
    return 'Key a had no value when the snapshot was taken, so the snapshot has nothing to lose.';
  if (!isLost && action?.type !== 'compact') return null;
  if (seen.seq === state.seq)
    return isLost || frames.at(-2)!.state.immutable === null
      ? 'The snapshot sees the newest version, which a compaction keeps. It drops only a version that a later write has replaced.'
      : null;
  const table = listTables(state).find(({ entries }) =>
    entries.some(({ seq }) => seq === seen.seq),
  );
  return table?.entries.some(({ seq }) => seq > seen.seq)
    ? 'The old and the new version are in one SSTable. A flush keeps both, and so does a move to the next level: only merging two SSTables drops one.'
    : null;
};

export const explainDeletedKey: Explanation = (frames) => {
  const { state } = frames.at(-1)!;
  const [newest, ...older] = listTables(state);
  if (state.memtable.entries.length > 0) return null;
  if (!newest) {
    const before = frames.at(-2)?.state;
    return before && listTables(before).some((table) => hasType(table, 'put'))
      ? 'The compaction dropped the old value together with the tombstone. A value returns only from a level that the compaction does not read.'
      : null;
  }
  if (newest.entries[0]!.type !== 'delete') return null;
  const hasOlderValue = older.some((table) => hasType(table, 'put'));
  if (hasOlderValue && !canCompact(state))
    return 'The tombstone still hides the value, because no compaction can run: L0 is empty, and no level is full.';
  return !hasOlderValue && hasType(newest, 'put')
    ? 'The tombstone and the value are in one SSTable, so a compaction can only drop both. The value has to be in a deeper level.'
    : null;
};
