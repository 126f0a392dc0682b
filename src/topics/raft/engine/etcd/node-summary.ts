import type { EntryId, Node, Role } from './types.ts';

/** Fields of a `Node` that figures display. */
export interface NodeSummary {
  readonly id: number;
  readonly role: Role;
  readonly term: number;
  /** ID of the current leader; 0 if unknown. */
  readonly lead: number;
  readonly commit: number;
  /** Last compacted entry; the log begins after it. */
  readonly base: EntryId;
  /** The terms of its entries, in order. */
  readonly terms: readonly number[];
}

export const summarizeNode = ({ id, role, term, lead, commit, log }: Node): NodeSummary => ({
  ...{ id, role, term, lead, commit },
  base: log.base,
  terms: log.entries.map((entry) => entry.term),
});
