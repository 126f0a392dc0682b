import { writeAmplification } from '../engine/sim/amplification.ts';
import type { Entry, SimEvent, SimState, Table } from '../engine/sim/types.ts';
import { formatBytes, formatRatio } from '../paste/units.ts';
import type { SimFrame } from './sim-view.ts';

/** One entry as a cell: the log in the order written, the rest in key order. */
export interface WriteCell {
  readonly id: string;
  readonly key: number;
  readonly seq: number;
  readonly isTombstone: boolean;
  /** Whether an event of this frame concerns the entry. */
  readonly isHighlighted: boolean;
  /** Whether the write is still pending, and so invisible to reads. */
  readonly unacknowledged: boolean;
  /** Whether this frame's read found its key here. */
  readonly isReadHit: boolean;
}

export interface WriteLane {
  readonly id: string;
  readonly name: string;
  readonly note: string;
  readonly cells: readonly WriteCell[];
  /** Whether the lane is in memory, and so lost in a crash. */
  readonly volatile: boolean;
  /** Position among the probes of this frame's read, from 1; `null` if the lane was not probed. */
  readonly probeOrder: number | null;
}

export interface WriteView {
  readonly lanes: readonly WriteLane[];
  readonly isCrashed: boolean;
  /** Formatted counters for the panel. */
  readonly facts: readonly { readonly name: string; readonly value: string }[];
}

interface Highlights {
  readonly seqs: ReadonlySet<number>;
  readonly pendingSeq: number | null;
  readonly probeOrderByLane: ReadonlyMap<string, number>;
  readonly hit: { readonly lane: string; readonly key: number } | null;
}

/** A log and memtable side by side with the tables they turn into. */
export function buildWriteView({ state, events }: SimFrame): WriteView {
  const highlights = collectHighlights(state, events);
  const memory = state.isCrashed ? [] : state.memtable.entries;
  const lanes = [
    buildLane('log', `log ${state.wal.number}`, 'on disk, in order', state.wal.entries, highlights),
    {
      ...buildLane('memtable', 'memtable', describeMemTable(state), memory, highlights),
      volatile: true,
    },
  ];
  if (state.immutable) {
    const { wal, memtable } = state.immutable;
    const note = `its log is ${wal.number}`;
    lanes.push({
      ...buildLane('immutable', 'immutable', note, memtable.entries, highlights),
      volatile: true,
    });
  } else {
    lanes.push({ ...buildLane('immutable', 'immutable', 'none', [], highlights), volatile: true });
  }
  state.version.levels.forEach((files, level) => {
    const ordered = level === 0 ? files.toSorted((a, b) => b.number - a.number) : files;
    for (const table of ordered) lanes.push(buildTableLane(table, level, highlights));
  });
  return { lanes, isCrashed: state.isCrashed, facts: formatCounters(state) };
}

function describeMemTable(state: SimState): string {
  if (state.isCrashed) return 'lost';
  const entries = state.memtable.entries.length;
  if (entries === 0) return 'in memory, empty';
  return `in memory, ${entries === 1 ? '1 entry' : `${entries} entries`}`;
}

function collectHighlights(state: SimState, events: readonly SimEvent[]): Highlights {
  const seqs = new Set<number>();
  const probeOrderByLane = new Map<string, number>();
  let hit: Highlights['hit'] = null;
  for (const event of events) {
    if ('entry' in event) seqs.add(event.entry.seq);
    if (event.kind === 'flushed' || event.kind === 'flush-started') {
      for (const entry of event.table.entries) seqs.add(entry.seq);
    }
    if (event.kind !== 'read') continue;
    event.trace.steps.forEach((step, i) => {
      const id = step.place === 'table' ? `table-${step.file}` : step.place;
      probeOrderByLane.set(id, i + 1);
      if (step.outcome !== 'absent') hit = { lane: id, key: event.trace.key };
    });
  }
  return { seqs, probeOrderByLane, hit, pendingSeq: state.pending?.entry.seq ?? null };
}

function buildLane(
  id: string,
  name: string,
  note: string,
  entries: readonly Entry[],
  highlights: Highlights,
): WriteLane {
  return {
    id,
    name,
    note,
    volatile: false,
    probeOrder: highlights.probeOrderByLane.get(id) ?? null,
    cells: entries.map(({ key, seq, type }) => ({
      id: `${id}-${seq}`,
      key,
      seq,
      isTombstone: type === 'delete',
      isHighlighted: highlights.seqs.has(seq),
      unacknowledged: seq === highlights.pendingSeq,
      isReadHit: highlights.hit?.lane === id && highlights.hit.key === key,
    })),
  };
}

function buildTableLane(table: Table, level: number, highlights: Highlights): WriteLane {
  return buildLane(
    `table-${table.number}`,
    `#${table.number}`,
    `table, level ${level}`,
    table.entries,
    highlights,
  );
}

function formatCounters(state: SimState): WriteView['facts'] {
  const { counters } = state;
  return [
    { name: 'answered', value: `${counters.puts + counters.deletes}` },
    { name: 'logged', value: formatBytes(counters.walBytes) },
    { name: 'flushed', value: formatBytes(counters.flushBytes) },
    { name: 'write amp', value: formatRatio(writeAmplification(counters)) },
  ];
}
