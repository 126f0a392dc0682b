import type { Files } from './calls.ts';
import type { Execution } from './execution.ts';
import { applyOp, type DiskOp, type Image, listFiles } from './image.ts';

/** Extent to which an operation is on the disk. `length`: the length without the pages. */
export type Persistence = 'none' | 'length' | 'whole';

/** Extents by the index of an operation. */
export type Arrivals = Readonly<Record<number, Persistence>>;

/** Disk that a power cut can leave. */
export interface CrashState {
  readonly files: Files;
  /** Largest number of `ack` calls before a cut that leaves this disk. */
  readonly ackCount: number;
  /** Number of calls before one such cut. */
  readonly callCount: number;
  /** Persistence of each operation issued before that cut. */
  readonly persistence: readonly Persistence[];
}

/** Limit of the partial states at one cut, which grow exponentially with the pending operations. */
export const MAX_CRASH_STATES = 20_000;

interface PartialState {
  readonly image: Image;
  readonly persistence: readonly Persistence[];
}

export const countAcks = ({ program }: Execution, callCount: number): number =>
  program.calls.slice(0, callCount).filter(([kind]) => kind === 'ack').length;

const WHOLE: readonly Persistence[] = ['whole'];

/** Lists the extents to which an operation can persist. */
export const listExtents = (op: DiskOp): readonly Persistence[] =>
  op.kind === 'pages' && op.isExtending ? ['whole', 'length'] : WHOLE;

/** Computes the disk with the given persistence of each operation. */
export const getDiskImage = (execution: Execution, persistence: readonly Persistence[]): Image =>
  persistence.reduce(
    (image, extent, i) =>
      extent === 'none' ? image : applyOp(image, execution.ops[i]!, extent === 'length'),
    execution.memories[0]!,
  );

/**
 * Lists the disks of a cut after `callCount` calls that have at least the `arrivals`; some may have
 * equal files. Throws `RangeError` past `MAX_CRASH_STATES`.
 */
export function listCrashStatesAt(
  execution: Execution,
  callCount: number,
  arrivals: Arrivals = {},
): readonly CrashState[] {
  const ops = execution.ops.filter(({ call }) => call < callCount);
  let states: readonly PartialState[] = [{ image: execution.memories[0]!, persistence: [] }];
  for (const [i, op] of ops.entries()) {
    // States are merged if they have the same image and allow the same later operations.
    const required = ops.slice(i + 1).flatMap(({ dependencies }) => dependencies);
    const next = new Map<string, PartialState>();
    const add = (before: PartialState, extent: Persistence) => {
      const image =
        extent === 'none' ? before.image : applyOp(before.image, op, extent === 'length');
      const persistence = [...before.persistence, extent];
      const absent = required.filter((j) => j <= i && persistence[j] !== 'whole');
      const key = JSON.stringify([[...image.names], image.contents, absent]);
      if (!next.has(key)) next.set(key, { image, persistence });
    };
    const isPending = op.durableAfter >= callCount && arrivals[i] !== 'whole';
    if (isPending && arrivals[i] !== 'length') for (const state of states) add(state, 'none');
    for (const state of states) {
      if (op.dependencies.some((j) => state.persistence[j] !== 'whole')) continue;
      for (const extent of isPending ? listExtents(op) : WHOLE) add(state, extent);
    }
    if (next.size > MAX_CRASH_STATES)
      throw new RangeError(
        `These calls can leave more than ${MAX_CRASH_STATES.toLocaleString('en')} crash states, which is the most that are listed.`,
      );
    states = [...next.values()];
  }
  const ackCount = countAcks(execution, callCount);
  return states.map(({ image, persistence }) => ({
    files: listFiles(image),
    ackCount,
    callCount,
    persistence,
  }));
}

/** Lists the different disks over all cuts. Throws `RangeError` past `MAX_CRASH_STATES`. */
export function listCrashStates(execution: Execution): readonly CrashState[] {
  // A cut before any other call leaves nothing that the cut after it does not.
  const syncs = execution.ops.map(({ durableAfter }) => durableAfter).filter(Number.isFinite);
  const cuts = [...new Set(syncs)].sort((a, b) => a - b);
  const states = new Map<string, CrashState>();
  for (const callCount of [...cuts, execution.program.calls.length]) {
    for (const state of listCrashStatesAt(execution, callCount))
      states.set(JSON.stringify(state.files), state);
  }
  return [...states.values()];
}
