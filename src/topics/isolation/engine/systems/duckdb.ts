import { findRow, findVisibleVersion, getCommitTime } from '../state.ts';
import type { ConcurrencyControl } from './concurrency-control.ts';

/**
 * Optimistic MVCC: nothing blocks, and writing a row that another transaction has written since the
 * snapshot aborts.
 */
export const duckdb: ConcurrencyControl = {
  beforeStatement(draft, txnId) {
    draft.txns[txnId]!.snapshot ??= draft.clock;
    return null;
  },

  readVersion(draft, txnId, key) {
    const row = findRow(draft, key);
    return row && findVisibleVersion(draft, txnId, row, draft.txns[txnId]!.snapshot!);
  },

  lockRow(draft, txnId, key, { query, matches }) {
    const version = this.readVersion(draft, txnId, key);
    if (!version || version.value === null || !matches(version.value)) return undefined;
    const deletes = query.kind === 'change' && query.how === 'delete';
    // An update and a delete of the same row do not conflict; the delete wins.
    const { snapshot } = draft.txns[txnId]!;
    const hasConflict = findRow(draft, key)!.versions.some((each, at, all) => {
      if (each.writer === txnId || getCommitTime(draft, each) <= snapshot!) return false;
      const isNewRow = (all[at - 1]?.value ?? null) === null;
      return deletes
        ? each.value === null
        : each.value !== null && !isNewRow && version.writer !== txnId;
    });
    return hasConflict ? 'conflict' : version;
  },

  beforeInsert(draft, txnId, { key }) {
    const existing = findRow(draft, key)?.versions.findLast(
      (each) => each.writer === txnId || getCommitTime(draft, each) <= draft.clock,
    );
    return (existing?.value ?? null) === null ? null : 'duplicate';
  },

  /** Rechecks the primary key against rows committed since the snapshot. */
  beforeCommit(draft, txnId) {
    const { snapshot } = draft.txns[txnId]!;
    const hasDuplicate = draft.rows.some(({ versions }) => {
      if (!versions.some(({ writer }) => writer === txnId)) return false;
      const others = versions.filter(({ writer }) => writer !== txnId);
      const existsAt = (clock: number) =>
        (others.findLast((each) => getCommitTime(draft, each) <= clock)?.value ?? null) !== null;
      return !existsAt(snapshot!) && existsAt(draft.clock);
    });
    return hasDuplicate ? 'duplicate' : null;
  },
};
