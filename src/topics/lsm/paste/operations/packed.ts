import type { ListedOperation } from '../../engine/workloads/types.ts';

export const OPERATION_NAMES = ['put', 'delete', 'get', 'scan'] as const;

/** Operations in columns: a million of them take 9 MB, and reach a worker at once. */
export interface PackedOperations {
  /** Indices into `OPERATION_NAMES`. */
  readonly ops: Uint8Array;
  readonly keys: Uint32Array;
  readonly bytes: Uint32Array;
}

/** Converts the first `count` operations to objects. */
export const unpackOperations = (
  { ops, keys, bytes }: PackedOperations,
  count = ops.length,
): readonly ListedOperation[] =>
  Array.from(ops.subarray(0, count), (op, i) => ({
    op: OPERATION_NAMES[op]!,
    key: keys[i]!,
    bytes: bytes[i]!,
  }));
