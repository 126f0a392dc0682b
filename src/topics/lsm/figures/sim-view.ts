import { sum, ticks } from 'd3-array';
import type { Frame } from '#core/engine.ts';
import {
  readAmplification,
  spaceAmplification,
  writeAmplification,
} from '../engine/sim/amplification.ts';
import { findEntry, MAX_SEQ } from '../engine/sim/entries.ts';
import type {
  CompactionJob,
  Entry,
  MemTable,
  SimEvent,
  SimState,
  Table,
} from '../engine/sim/types.ts';
import { computeScores } from '../engine/tree/picker.ts';
import { formatFileUsage, formatRatio, formatUsage } from '../paste/units.ts';
import {
  type Gauge,
  type LevelLane,
  type MapExtent,
  type MapFile,
  type MapView,
  type MemoryLane,
  type MergeLane,
  type ReadProbe,
  sampleSeries,
  type Tone,
} from './map-view.ts';

export type SimFrame = Frame<SimState, unknown, SimEvent>;

/** The merge that is running, also while a flush interrupts it. */
export function getCompactionJob({ job }: SimState): CompactionJob | null {
  if (job === null) return null;
  return job.kind === 'compaction' ? job : job.pausedCompaction;
}

const toKeyFraction = (key: number, state: SimState) => key / state.config.keys;

/** The key that a frame keeps in view: one that is read, else the scenario's own. */
interface KeyHighlight {
  readonly key: number | null;
  /** Only this version is marked; `null` marks any version. */
  readonly newestSeq: number | null;
  readonly probes: ReadonlyMap<string, ReadProbe>;
}

function getKeyHighlight({ state, events }: SimFrame, focus: number | null): KeyHighlight {
  const probes = new Map<string, ReadProbe>();
  const read = events.find((event) => event.kind === 'read');
  if (read?.kind !== 'read') return { key: focus, newestSeq: findNewestSeq(state, focus), probes };
  read.trace.steps.forEach((step, i) => {
    const place = step.place === 'table' ? `table ${step.file}` : step.place;
    probes.set(place, { order: i + 1, isHit: step.outcome !== 'absent' });
  });
  return { key: read.trace.key, newestSeq: null, probes };
}

/** Sequence number of a key's newest version, wherever it is. */
function findNewestSeq(state: SimState, key: number | null): number | null {
  if (key === null) return null;
  const memory = [state.memtable.entries, state.immutable?.memtable.entries ?? []];
  const lists = [...memory, ...state.version.levels.flat().map(({ entries }) => entries)];
  return Math.max(0, ...lists.map((entries) => findEntry(entries, key, MAX_SEQ)?.seq ?? 0));
}

function toMapFile(
  table: Table,
  tone: Tone,
  state: SimState,
  highlight: KeyHighlight | null = null,
): MapFile {
  const version = highlight?.key == null ? null : findEntry(table.entries, highlight.key, MAX_SEQ);
  const held = version !== null && (highlight?.newestSeq ?? version.seq) === version.seq;
  return {
    number: table.number,
    from: toKeyFraction(table.smallest.user, state),
    to: toKeyFraction(table.largest.user + 1, state),
    bytes: table.bytes,
    tone,
    keyMarker: held ? toKeyFraction(version.key + 0.5, state) : null,
    probe: highlight?.probes.get(`table ${table.number}`) ?? null,
  };
}

/** Files that this frame's events put into the tree. */
function newFiles(events: readonly SimEvent[]): ReadonlySet<number> {
  const numbers = new Set<number>();
  for (const event of events) {
    if (event.kind === 'flushed' || event.kind === 'moved') numbers.add(event.table.number);
    if (event.kind === 'installed') for (const { number } of event.outputs) numbers.add(number);
    if (event.kind === 'recovered') for (const { number } of event.tables) numbers.add(number);
  }
  return numbers;
}

function findWrittenKey(events: readonly SimEvent[]): number | null {
  for (const event of events) {
    if (event.kind === 'logged' || event.kind === 'inserted' || event.kind === 'acknowledged') {
      return event.entry.key;
    }
  }
  return null;
}

function buildMemoryLane(
  name: 'memtable' | 'immutable',
  memtable: MemTable,
  state: SimState,
  key: number | null,
  highlight: KeyHighlight,
): MemoryLane {
  return {
    name,
    probe: highlight.probes.get(name) ?? null,
    note: formatUsage(memtable.bytes, state.config.options.writeBufferBytes),
    marks: memtable.entries.map((entry) => ({
      seq: entry.seq,
      at: toKeyFraction(entry.key + 0.5, state),
      deleted: entry.type === 'delete',
      touched: entry.key === key || entry.key === highlight.key,
    })),
  };
}

function formatLevelFill(level: number, files: readonly Table[], state: SimState): string {
  const { level0Trigger, level1Bytes, levelMultiplier } = state.config.options;
  if (level === 0) return formatFileUsage(files.length, level0Trigger);
  const target = level1Bytes * levelMultiplier ** (level - 1);
  return formatUsage(
    sum(files, ({ bytes }) => bytes),
    target,
  );
}

function buildLevelLanes(
  state: SimState,
  events: readonly SimEvent[],
  highlight: KeyHighlight,
): readonly LevelLane[] {
  const merging = new Set(
    getCompactionJob(state)
      ?.decision.inputs.flat()
      .map((t) => t.number),
  );
  const fresh = newFiles(events);
  return state.version.levels.map((files, level) => {
    // Level 0 reads oldest first, as its files arrived.
    const ordered = level === 0 ? files.toSorted((a, b) => a.number - b.number) : files;
    return {
      level,
      note: formatLevelFill(level, files, state),
      files: ordered.map((table) => {
        const tone = merging.has(table.number)
          ? 'active'
          : fresh.has(table.number)
            ? 'fresh'
            : 'calm';
        return toMapFile(table, tone, state, highlight);
      }),
    };
  });
}

function buildMergeLane(
  state: SimState,
  events: readonly SimEvent[],
  highlight: KeyHighlight,
): MergeLane | null {
  const job = getCompactionJob(state);
  if (job === null) return null;
  const { level } = job.decision;
  const outputs = job.outputs.map((table) => toMapFile(table, 'fresh', state, highlight));
  const first = job.openEntries[0];
  const last = job.openEntries.at(-1);
  if (first && last && job.openFileNumber !== null) {
    outputs.push({
      number: job.openFileNumber,
      from: toKeyFraction(first.key, state),
      to: toKeyFraction(last.key + 1, state),
      bytes: job.openBytes,
      tone: 'fresh',
    });
  }
  const progress = job.last
    ? toKeyFraction(job.last.entry.key + 1, state)
    : (outputs.at(-1)?.to ?? 0);
  return { note: `L${level} → L${level + 1}`, outputs, progress, text: describeMerge(job, events) };
}

function describeMerge(job: CompactionJob, events: readonly SimEvent[]): string {
  const merged = events.find((event) => event.kind === 'merged');
  if (merged?.kind !== 'merged') return `${job.totalEntries} entries to merge`;
  if (merged.entries === 1) return describeEntry(merged.last.entry, merged.kept === 1);
  const dropped = merged.shadowed + merged.tombstones;
  return `${merged.kept} kept, ${dropped} dropped`;
}

function describeEntry(entry: Entry, kept: boolean): string {
  return `key ${entry.key} · seq ${entry.seq} ${kept ? 'kept' : 'dropped'}`;
}

function buildGauges(frame: SimFrame, frames: readonly SimFrame[]): readonly Gauge[] {
  const all = [
    ['write amp', writeAmplification],
    ['space amp', spaceAmplification],
    ['reads per get', readAmplification],
  ] as const;
  return all
    .filter(([name]) => name !== 'reads per get' || (frames.at(-1)?.state.counters.gets ?? 0) > 0)
    .map(([name, measure]) => {
      const value = measure(frame.state.counters);
      const text =
        name === 'reads per get' ? (value === null ? '–' : value.toFixed(1)) : formatRatio(value);
      return {
        name,
        value: text,
        series: sampleSeries(frames, frame.index, (f) => measure(f.state.counters)),
      };
    });
}

/** Round keys, about five of them, the first named. */
function keyTicks({ config }: SimState): MapView['ticks'] {
  return ticks(0, config.keys, 4).map((key) => ({
    at: key / config.keys,
    text: key === 0 ? 'key 0' : String(key),
  }));
}

function describeNextStep(state: SimState): string {
  if (state.isCrashed) return 'Recovery reads the log and rebuilds the memtable.';
  const job = getCompactionJob(state);
  if (job)
    return `The merge has ${job.totalEntries - job.readEntries} of ${job.totalEntries} entries to go.`;
  if (state.immutable) return 'The immutable memtable waits to be flushed.';
  const scores = computeScores(state.version, state.config.options);
  const best = scores.indexOf(Math.max(...scores));
  const verdict = scores[best]! >= 1 ? 'so it is compacted' : 'so nothing is compacted';
  return `The highest score is L${best}’s, ${scores[best]!.toFixed(2)}, ${verdict}.`;
}

export function buildSimView(frame: SimFrame, frames: readonly SimFrame[]): MapView {
  const { state, events } = frame;
  const highlight = getKeyHighlight(frame, state.config.trackedKey ?? null);
  const key = findWrittenKey(events);
  const memory = [buildMemoryLane('memtable', state.memtable, state, key, highlight)];
  if (state.immutable) {
    memory.push(buildMemoryLane('immutable', state.immutable.memtable, state, null, highlight));
  }
  const merge = buildMergeLane(state, events, highlight);
  return {
    ticks: keyTicks(state),
    memory,
    levels: buildLevelLanes(state, events, highlight),
    merge,
    cursor: merge && merge.progress > 0 && merge.progress <= 1 ? merge.progress : null,
    key:
      highlight.key === null
        ? null
        : { at: toKeyFraction(highlight.key + 0.5, state), text: `key ${highlight.key}` },
    gauges: buildGauges(frame, frames),
    next: { title: 'next step', text: describeNextStep(state) },
  };
}

const extentCache = new WeakMap<readonly SimFrame[], MapExtent>();

/** Returns the layout maxima of a run, cached per list of frames. */
export function getSimExtent(frames: readonly SimFrame[]): MapExtent {
  const cached = extentCache.get(frames);
  if (cached) return cached;
  let level0Rows = 0;
  let levels = 2;
  let memoryLanes = 1;
  let hasMergeLane = false;
  let hasKeyLabel = frames[0]!.state.config.trackedKey !== undefined;
  let density = 0;
  for (const { state, events } of frames) {
    if (events.some((event) => event.kind === 'read')) hasKeyLabel = true;
    level0Rows = Math.max(level0Rows, state.version.levels[0]!.length);
    const deepest = state.version.levels.findLastIndex((files) => files.length > 0);
    levels = Math.max(levels, deepest + 1);
    if (state.immutable) memoryLanes = 2;
    if (getCompactionJob(state)) hasMergeLane = true;
    for (const files of state.version.levels.slice(1)) {
      for (const file of files) {
        const span = (file.largest.user - file.smallest.user + 1) / state.config.keys;
        density = Math.max(density, file.bytes / span);
      }
    }
  }
  const extent = {
    memoryLanes,
    level0Rows,
    levels,
    hasMergeLane,
    hasKeyLabel,
    density: typicalDensity(frames, density),
  };
  extentCache.set(frames, extent);
  return extent;
}

/** One file packed into very few keys would flatten all others: half the files fill their lane. */
function typicalDensity(frames: readonly SimFrame[], maxDensity: number): number {
  const last = frames.at(-1)!.state;
  const all = last.version.levels
    .slice(1)
    .flat()
    .map((f) => f.bytes / ((f.largest.user - f.smallest.user + 1) / last.config.keys))
    .sort((a, b) => a - b);
  return all[Math.floor(all.length / 2)] ?? (maxDensity || 1);
}
