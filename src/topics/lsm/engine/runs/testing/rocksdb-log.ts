import type { SortedRun } from '../types.ts';

/** Compaction that RocksDB picked, with the level-0 runs that it chose from, newest first. */
export interface RocksPick {
  readonly runs: readonly SortedRun[];
  /** File numbers of the inputs. */
  readonly inputNumbers: readonly number[];
  /** RocksDB's `compaction_reason`, such as `UniversalSizeRatio`. */
  readonly reason: string;
}

interface RocksEvent {
  readonly event: string;
  readonly job: number;
  readonly file_number?: number;
  readonly file_size?: number;
  readonly smallest_seqno?: number;
  readonly largest_seqno?: number;
  readonly compaction_reason?: string;
  readonly files_L0?: readonly number[];
}

interface ParserState {
  readonly tableByJob: Map<number, SortedRun>;
  /** IDs of the flush jobs that have started and not finished. */
  readonly flushing: Set<number>;
  runs: SortedRun[];
  /** Runs that the last pick chose from. */
  candidates: readonly SortedRun[];
  inputNumbers: readonly number[];
  readonly choices: RocksPick[];
}

/**
 * Parses the picks from the LOG of a single-level RocksDB with universal compaction. Threads log
 * out of order, so lines are sorted by timestamp; the count in “sorted runs: 5” decides whether a
 * flush that ends just then was a candidate.
 */
export function parseRocksPicks(log: string): readonly RocksPick[] {
  const state: ParserState = {
    tableByJob: new Map(),
    flushing: new Set(),
    runs: [],
    candidates: [],
    inputNumbers: [],
    choices: [],
  };
  const lines = log.split('\n').map((line) => [getTimestamp(line), line] as const);
  lines.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
  for (const [, line] of lines) {
    const count = /Universal: sorted runs: (\d+) files/.exec(line);
    if (count) state.candidates = listCandidates(state, Number(count[1]));
    const event = parseEvent(line);
    if (event) applyEvent(state, event);
  }
  return state.choices;
}

const EVENT_PREFIX = 'EVENT_LOG_v1 ';

function parseEvent(line: string): RocksEvent | null {
  const at = line.indexOf(EVENT_PREFIX);
  return at < 0 ? null : (JSON.parse(line.slice(at + EVENT_PREFIX.length)) as RocksEvent);
}

/** `2026/12/20-08:17:05.404379`, which sorts as text. */
function getTimestamp(line: string): string {
  return /Original Log Time ([^)]+)/.exec(line)?.[1] ?? line.slice(0, 26);
}

function listCandidates({ runs, tableByJob, flushing }: ParserState, count: number): SortedRun[] {
  const ending = [...flushing].flatMap((job) => tableByJob.get(job) ?? []);
  return sortNewestFirst([...runs, ...ending.slice(0, Math.max(0, count - runs.length))]).slice(
    -count,
  );
}

function applyEvent(state: ParserState, event: RocksEvent): void {
  const { tableByJob, flushing, choices } = state;
  switch (event.event) {
    case 'flush_started':
      flushing.add(event.job);
      return;
    case 'table_file_creation':
      tableByJob.set(event.job, toSortedRun(event));
      return;
    case 'flush_finished':
      flushing.delete(event.job);
      state.runs = sortNewestFirst([...state.runs, ...getJobOutputs(state, event.job)]);
      return;
    case 'compaction_started':
      state.inputNumbers = event.files_L0 ?? [];
      choices.push({
        runs: state.candidates,
        inputNumbers: state.inputNumbers,
        reason: event.compaction_reason ?? '',
      });
      return;
    case 'compaction_finished': {
      const gone = new Set(state.inputNumbers);
      const kept = state.runs.filter(({ number }) => !gone.has(number));
      state.runs = sortNewestFirst([...kept, ...getJobOutputs(state, event.job)]);
    }
  }
}

function getJobOutputs({ tableByJob }: ParserState, job: number): SortedRun[] {
  const table = tableByJob.get(job);
  return table ? [table] : [];
}

function sortNewestFirst(runs: SortedRun[]): SortedRun[] {
  return runs.sort((a, b) => b.maxSeq - a.maxSeq);
}

function toSortedRun(event: RocksEvent): SortedRun {
  return {
    number: event.file_number ?? 0,
    bytes: event.file_size ?? 0,
    minSeq: event.smallest_seqno ?? 0,
    maxSeq: event.largest_seqno ?? 0,
  };
}

/** All tables that a RocksDB flushed, in order, and the numbers of those that it deleted. */
export function parseRocksTables(log: string): {
  readonly written: readonly SortedRun[];
  readonly deleted: ReadonlySet<number>;
} {
  const events = log.split('\n').flatMap((line) => parseEvent(line) ?? []);
  const of = (kind: string) => events.filter(({ event }) => event === kind);
  return {
    written: of('table_file_creation').map(toSortedRun),
    deleted: new Set(of('table_file_deletion').map(({ file_number = 0 }) => file_number)),
  };
}
