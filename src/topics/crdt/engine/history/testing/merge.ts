import type { EventGraph } from '../graph.ts';
import { clearAtCriticalVersion, mergeEdit, receiveEdits, type Walker } from '../walker.ts';

/** Merges a batch of edits, which must be in topological order. */
export const mergeEdits = (walker: Walker, history: EventGraph, edits: readonly number[]): Walker =>
  edits.reduce(
    (before, edit) => clearAtCriticalVersion(mergeEdit(before, history, edit).walker, history),
    receiveEdits(walker, edits),
  );
