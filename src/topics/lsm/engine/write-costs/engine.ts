import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { simCourse } from '../sim/course.ts';
import { simEngine } from '../sim/engine.ts';
import { formatCount } from '../sim/phrases.ts';
import type { Counters, SimConfig, SimEvent, SimState, Table } from '../sim/types.ts';
import { sumFileBytes } from '../tree/version.ts';

/** One flush or compaction, with the tables that it wrote. */
export interface TableWrite {
  readonly outputLevel: number;
  readonly outputs: readonly Table[];
  /** Input tables of the upper level; empty for a flush. */
  readonly upperInputs: readonly Table[];
  readonly writtenBytes: number;
}

export interface WriteCostConfig {
  readonly store: SimConfig;
  /** The key that the captions follow. */
  readonly key: number;
}

/** Simulated store, the tracked key, and the table writes since the first frame. */
export interface WriteCostState {
  readonly store: SimState;
  readonly key: number;
  readonly tableWrites: readonly TableWrite[];
}

type WriteCostEvent = { readonly kind: 'flush' | 'merge' };

const { engine } = createEngineTables<WriteCostConfig, WriteCostState, WriteCostEvent>();

/** Returns the highest sequence number of a key in the outputs; `null` if none holds the key. */
function findNewestSeq(lines: readonly TableWrite[], key: number): number | null {
  const seqs = lines.flatMap(({ outputs }) =>
    outputs.flatMap(({ entries }) => entries.filter((e) => e.key === key).map(({ seq }) => seq)),
  );
  return seqs.length === 0 ? null : Math.max(...seqs);
}

/** Returns the indices of the table writes that contain the key's newest version. */
export function findKeyWrites(
  { tableWrites }: Pick<WriteCostState, 'tableWrites'>,
  key: number,
): readonly number[] {
  const newest = findNewestSeq(tableWrites, key);
  return tableWrites.flatMap(({ outputs }, i) =>
    outputs.some(({ entries }) => entries.some((e) => e.key === key && e.seq === newest))
      ? [i]
      : [],
  );
}

/**
 * Returns bytes written per user byte since the store was created: index 0 for flushes, index n for
 * compactions into level n.
 */
export function splitWriteAmplification({
  userBytes,
  flushBytes,
  compactionWritten,
}: Counters): readonly number[] {
  const levels = compactionWritten.slice(0, 1 + compactionWritten.findLastIndex((b) => b > 0));
  return [flushBytes, ...levels].map((bytes) => bytes / userBytes);
}

function findTableWrite(events: readonly SimEvent[]): TableWrite | null {
  for (const event of events) {
    if (event.kind === 'flushed')
      return {
        outputLevel: event.level,
        outputs: [event.table],
        upperInputs: [],
        writtenBytes: event.table.bytes,
      };
    if (event.kind === 'installed') {
      const { decision, outputs, written } = event;
      return {
        outputLevel: decision.level + 1,
        outputs,
        upperInputs: decision.inputs[0],
        writtenBytes: written,
      };
    }
  }
  return null;
}

/** Runs the workload until a flush or compaction is installed; `null` if none ever is. */
function runToNextTableWrite(store: SimState): { store: SimState; tableWrite: TableWrite } | null {
  let now = store;
  for (;;) {
    const action = simCourse(now);
    if (action === null) return null;
    const step = simEngine.step(now, action);
    now = step.state;
    const tableWrite = findTableWrite(step.events);
    if (tableWrite) return { store: now, tableWrite };
  }
}

export const writeCostEngine = engine({
  init: ({ store, key }, seed) => ({ store: simEngine.init(store, seed), key, tableWrites: [] }),
  *initSliced({ store, key }, seed) {
    return { store: yield* simEngine.initSliced!(store, seed), key, tableWrites: [] };
  },
  actions: {
    write: {
      label: () => 'Write until the store writes a file',
      apply(state) {
        const done = runToNextTableWrite(state.store);
        if (!done) return { state, events: [] };
        const { store, tableWrite } = done;
        const kind = tableWrite.upperInputs.length > 0 ? 'merge' : 'flush';
        return {
          state: { ...state, store, tableWrites: [...state.tableWrites, tableWrite] },
          events: [{ kind }],
        };
      },
    },
  },
  events: { merge: { mark: ['A merge', 'active'] } },
  stepSizes: { line: 'Line of the bill' },
  caption,
  invariants: Object.fromEntries(
    Object.entries(simEngine.invariants).map(([name, check]) => [
      name,
      ({ store }: WriteCostState) => check(store),
    ]),
  ),
});

const formatKilobytes = (bytes: number): string => `${Math.round(bytes / 1024)} KB`;

function caption(state: WriteCostState): string {
  const { tableWrites, key } = state;
  const tableWrite = tableWrites.at(-1);
  if (!tableWrite) return `You write one kilobyte, under key ${key}. It waits in the memtable.`;
  const writes = findKeyWrites(state, key);
  const keyNote = writes.includes(tableWrites.length - 1)
    ? ` Key ${key} is among them, for the ${ORDINALS[writes.length - 1] ?? `${writes.length}th`} time.`
    : '';
  if (tableWrite.upperInputs.length === 0)
    return `The memtable is full, and becomes a file: ${formatKilobytes(tableWrite.writtenBytes)} are written.${keyNote}`;
  const inputsText = `${formatCount(tableWrite.upperInputs.length, 'file')} with ${formatKilobytes(sumFileBytes(tableWrite.upperInputs))}`;
  return `${inputsText} moved down into level ${tableWrite.outputLevel}, and all that lay in the way was written anew: ${formatKilobytes(tableWrite.writtenBytes)}.${keyNote}`;
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth'];
