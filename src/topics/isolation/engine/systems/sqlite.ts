import { acquireLock, createExclusiveRequest } from '../locks.ts';
import { findRow, findVisibleVersion } from '../state.ts';
import type { ConcurrencyControl } from './concurrency-control.ts';
import { getLevelRules } from './levels.ts';

/**
 * Single-writer concurrency: one transaction writes at a time, and only if its snapshot is current.
 */
export const sqlite: ConcurrencyControl = {
  beforeStatement(draft, txnId, query) {
    const txn = draft.txns[txnId]!;
    const writes = query.kind === 'insert' || query.kind === 'change';
    if (writes || getLevelRules(draft, txnId).writerLockFrom === 'start') {
      if (!acquireLock(draft, txnId, createExclusiveRequest('writer'))) return 'waits';
    }
    const snapshot = txn.snapshot ?? draft.clock;
    txn.snapshot = snapshot;
    const isStale = draft.txns.some(
      ({ commitTime, writeCount }) => writeCount > 0 && commitTime! > snapshot,
    );
    return writes && isStale ? 'stale' : null;
  },

  readVersion(draft, txnId, key) {
    const row = findRow(draft, key);
    return row && findVisibleVersion(draft, txnId, row, draft.txns[txnId]!.snapshot!);
  },

  lockRow(draft, txnId, key, { matches }) {
    const version = this.readVersion(draft, txnId, key);
    return version && version.value !== null && matches(version.value) ? version : undefined;
  },

  beforeInsert(draft, txnId, { key }) {
    return (this.readVersion(draft, txnId, key)?.value ?? null) === null ? null : 'duplicate';
  },
};
