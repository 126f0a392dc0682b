import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { simCourse } from '../sim/course.ts';
import { simEngine } from '../sim/engine.ts';
import { count } from '../sim/phrases.ts';
import type { Counters, SimConfig, SimEvent, SimState, Table } from '../sim/types.ts';
import { totalBytes } from '../tree/version.ts';

/** One time that the store wrote tables: a flush, or a merge into a level. */
export interface BillLine {
  readonly into: number;
  readonly outputs: readonly Table[];
  /** What came from the level above; none for a flush. */
  readonly above: readonly Table[];
  readonly written: number;
}

export interface BillConfig {
  readonly store: SimConfig;
  /** The key that the captions follow. */
  readonly key: number;
}

/** A store, and what it has written since the figure began. */
export interface BillState {
  readonly store: SimState;
  readonly key: number;
  readonly lines: readonly BillLine[];
}

type BillEvent = { readonly kind: 'flush' | 'merge' };

const { engine } = createEngineTables<BillConfig, BillState, BillEvent>();

/** Sequence number of a key's newest version that some line has written; `null` if none has. */
function newestOf(lines: readonly BillLine[], key: number): number | null {
  const seqs = lines.flatMap(({ outputs }) =>
    outputs.flatMap(({ entries }) => entries.filter((e) => e.key === key).map(({ seq }) => seq)),
  );
  return seqs.length === 0 ? null : Math.max(...seqs);
}

/** The lines that wrote a key's newest version, as indices: its own bill. */
export function writesOf({ lines }: Pick<BillState, 'lines'>, key: number): readonly number[] {
  const newest = newestOf(lines, key);
  return lines.flatMap(({ outputs }, i) =>
    outputs.some(({ entries }) => entries.some((e) => e.key === key && e.seq === newest))
      ? [i]
      : [],
  );
}

/** Bytes written for each byte of the client's, since the store began: flushes, then into each level. */
export function sumsOf({ user, flush, compactionWritten }: Counters): readonly number[] {
  const levels = compactionWritten.slice(0, 1 + compactionWritten.findLastIndex((b) => b > 0));
  return [flush, ...levels].map((bytes) => bytes / user);
}

function lineOf(events: readonly SimEvent[]): BillLine | null {
  for (const event of events) {
    if (event.kind === 'flushed')
      return { into: event.level, outputs: [event.table], above: [], written: event.table.bytes };
    if (event.kind === 'installed') {
      const { decision, outputs, written } = event;
      return { into: decision.level + 1, outputs, above: decision.inputs[0], written };
    }
  }
  return null;
}

/** Lets the client write, until the store has written tables; `null` if it never does again. */
function next(store: SimState): { store: SimState; line: BillLine } | null {
  let now = store;
  for (;;) {
    const action = simCourse(now);
    if (action === null) return null;
    const step = simEngine.step(now, action);
    now = step.state;
    const line = lineOf(step.events);
    if (line) return { store: now, line };
  }
}

export const billEngine = engine({
  init: ({ store, key }, seed) => ({ store: simEngine.init(store, seed), key, lines: [] }),
  *initSliced({ store, key }, seed) {
    return { store: yield* simEngine.initSliced!(store, seed), key, lines: [] };
  },
  actions: {
    write: {
      label: () => 'Write until the store writes a file',
      apply(state) {
        const done = next(state.store);
        if (!done) return { state, events: [] };
        const { store, line } = done;
        const kind = line.above.length > 0 ? 'merge' : 'flush';
        return { state: { ...state, store, lines: [...state.lines, line] }, events: [{ kind }] };
      },
    },
  },
  events: { merge: { mark: ['A merge', 'active'] } },
  stepSizes: { line: 'Line of the bill' },
  caption,
  invariants: Object.fromEntries(
    Object.entries(simEngine.invariants).map(([name, check]) => [
      name,
      ({ store }: BillState) => check(store),
    ]),
  ),
});

const kilobytes = (bytes: number): string => `${Math.round(bytes / 1024)} KB`;

function caption(state: BillState): string {
  const { lines, key } = state;
  const line = lines.at(-1);
  if (!line) return `You write one kilobyte, under key ${key}. It waits in the memtable.`;
  const writes = writesOf(state, key);
  const own = writes.includes(lines.length - 1)
    ? ` Key ${key} is among them, for the ${ORDINALS[writes.length - 1] ?? `${writes.length}th`} time.`
    : '';
  if (line.above.length === 0)
    return `The memtable is full, and becomes a file: ${kilobytes(line.written)} are written.${own}`;
  const came = `${count(line.above.length, 'file')} with ${kilobytes(totalBytes(line.above))}`;
  return `${came} moved down into level ${line.into}, and all that lay in the way was written anew: ${kilobytes(line.written)}.${own}`;
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth'];
