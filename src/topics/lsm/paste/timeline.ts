import type { SlicedTask } from '#core/slices.ts';
import type { Span, StallCause, StallTimeline, WriteStall } from '../engine/stalls/timeline.ts';
import type { Fact, JobFinish, JobStart, StallFact, StoreImplementation } from './line-content.ts';

/** A flush or a merge, still to be completed by later lines about the same job. */
interface Job {
  from: number;
  to: number;
  inputsText: string;
  bytes: number | undefined;
}

/** Ended stall; mutable, since a later line may extend it. */
type ClosedStall = { -readonly [Key in keyof WriteStall]: WriteStall[Key] };

/** Time in microseconds, thread ID and line number of a log line. */
interface LogPosition {
  readonly at: number;
  readonly thread: string;
  readonly line: number;
}

interface OpenStall {
  readonly from: number;
  readonly cause: StallCause;
  readonly slowed: boolean;
  /** Column family of RocksDB, or thread of LevelDB. */
  readonly key: string;
  /** Number of the line that reported the stall. */
  readonly line: number;
  /** The wait that this one continues. */
  readonly previous: ClosedStall | undefined;
}

/** Jobs and write stalls of one store, accumulated line by line. Times are in microseconds. */
export interface TimelineDraft {
  startedAt: number;
  lastLineAt: number;
  /** Beginning of the excerpt that is being read: a text may have several. */
  excerptStartedAt: number;
  readonly runningJobs: Map<string, { readonly from: number; readonly inputsText: string }>;
  /** Jobs that are done: RocksDB writes a line and an event for each. */
  readonly finishedJobs: Map<string, Job>;
  readonly flushes: Job[];
  readonly compactions: Job[];
  readonly stalls: ClosedStall[];
  /** Most recently ended stall, by `key`, cause and `slowed`. */
  readonly lastStallByKind: Map<string, ClosedStall>;
  /** Waits whose end has not been read. */
  openStalls: OpenStall[];
  /** Ended write stops by cause: their count, and the duration and line number of the longest. */
  readonly stops: Readonly<
    Record<StallCause, { count: number; longest: number; line: number | null }>
  >;
  longestCompactionMicros: number;
}

export const createTimelineDraft = (): TimelineDraft => ({
  startedAt: Number.POSITIVE_INFINITY,
  lastLineAt: Number.NEGATIVE_INFINITY,
  excerptStartedAt: Number.POSITIVE_INFINITY,
  runningJobs: new Map(),
  finishedJobs: new Map(),
  flushes: [],
  compactions: [],
  stalls: [],
  lastStallByKind: new Map(),
  openStalls: [],
  stops: {
    memtable: { count: 0, longest: 0, line: null },
    'level 0': { count: 0, longest: 0, line: null },
    backlog: { count: 0, longest: 0, line: null },
  },
  longestCompactionMicros: 0,
});

const HALF_DAY_MICROS = 432e8;

/** Adds whole days to a goleveldb time of day, so that time keeps increasing past midnight. */
export function unwrapTimeOfDay(at: number, { lastLineAt }: TimelineDraft): number {
  if (!Number.isFinite(lastLineAt)) return at;
  return at + Math.max(0, Math.ceil((lastLineAt - at - HALF_DAY_MICROS) / 864e8)) * 864e8;
}

/**
 * A stall that starts this soon after the last of its kind continues it: the condition was
 * rechecked.
 */
const MAX_STALL_GAP_MICROS = 5e4;

function beginStall(timeline: TimelineDraft, wait: Omit<OpenStall, 'previous'>): void {
  const last = timeline.lastStallByKind.get(`${wait.key} ${wait.cause} ${wait.slowed}`);
  const isContinuation =
    last && wait.cause !== 'memtable' && wait.from - last.to <= MAX_STALL_GAP_MICROS;
  timeline.openStalls.push({ ...wait, previous: isContinuation ? last : undefined });
}

/** A busy store logs more often than this, so a longer gap separates two excerpts. */
const MAX_LINE_GAP_MICROS = 9e8;

/** Forgets what was running before a pause: its end is not in the text. */
function endExcerpt(timeline: TimelineDraft): void {
  timeline.runningJobs.clear();
  timeline.finishedJobs.clear();
  timeline.openStalls = [];
  timeline.excerptStartedAt = Number.POSITIVE_INFINITY;
}

/** Ends waits at a moment; those of slowed writes and of stopped ones alike. */
function endStalls(timeline: TimelineDraft, at: number, ends: (wait: OpenStall) => boolean): void {
  if (timeline.openStalls.length === 0) return;
  for (const { from, cause, slowed, key, line, previous } of timeline.openStalls.filter(ends)) {
    const wait = previous ?? { from, to: from, cause, ...(slowed && { slowed }) };
    wait.to = Math.max(from, at);
    timeline.lastStallByKind.set(`${key} ${cause} ${slowed}`, wait);
    if (!previous) timeline.stalls.push(wait);
    if (slowed) continue;
    const stops = timeline.stops[cause];
    stops.count += previous ? 0 : 1;
    if (stops.line !== null && wait.to - wait.from <= stops.longest) continue;
    stops.longest = wait.to - wait.from;
    stops.line = line;
  }
  timeline.openStalls = timeline.openStalls.filter((wait) => !ends(wait));
}

function startJob(
  { runningJobs, finishedJobs }: TimelineDraft,
  { jobKind, jobId, inputsText }: JobStart,
  at: number,
): void {
  const key = `${jobKind} ${jobId}`;
  const before = runningJobs.get(key);
  runningJobs.set(key, {
    from: before?.from ?? at,
    inputsText: inputsText || before?.inputsText || '',
  });
  finishedJobs.delete(key);
}

function finishJob(timeline: TimelineDraft, fact: JobFinish, at: number): void {
  const { runningJobs, finishedJobs, excerptStartedAt } = timeline;
  const spans = fact.jobKind === 'flush' ? timeline.flushes : timeline.compactions;
  const key = `${fact.jobKind} ${fact.jobId}`;
  const finishedJob = finishedJobs.get(key);
  const runningJob = runningJobs.get(key);
  // Work that began before the excerpt has been running since then at least.
  const isFirst = (spans.at(-1)?.to ?? 0) < excerptStartedAt;
  const earliest = isFirst ? Math.min(excerptStartedAt, at) : at;
  const from = fact.micros ? at - fact.micros : (finishedJob?.from ?? runningJob?.from ?? earliest);
  const inputsText = fact.inputsText || finishedJob?.inputsText || runningJob?.inputsText || '';
  const bytes = fact.bytes ?? finishedJob?.bytes;
  if (finishedJob && !runningJob)
    Object.assign(finishedJob, {
      from,
      to: Math.max(finishedJob.to, at),
      inputsText,
      bytes,
    });
  else {
    const span = { from, to: Math.max(from, at), inputsText, bytes };
    spans.push(span);
    runningJobs.delete(key);
    // Only RocksDB numbers its jobs.
    if (/^\d/.test(fact.jobId)) finishedJobs.set(key, span);
  }
  if (fact.jobKind === 'merge')
    timeline.longestCompactionMicros = Math.max(timeline.longestCompactionMicros, at - from);
  endStalls(timeline, at, ({ cause }) => {
    if (fact.jobKind === 'flush') return cause === 'memtable';
    return cause === 'backlog' || (cause === 'level 0' && fact.fromLevel0);
  });
}

function applyStall(
  timeline: TimelineDraft,
  { family: key, cause, action }: StallFact,
  { at, line }: LogPosition,
): void {
  if (cause === null) return;
  const slowed = action === 'slow';
  const same = (wait: OpenStall) =>
    wait.key === key && wait.cause === cause && wait.slowed === slowed;
  endStalls(timeline, at, (wait) => wait.key === key && !same(wait));
  if (!timeline.openStalls.some(same)) beginStall(timeline, { from: at, cause, slowed, key, line });
}

/** Kinds of facts that the picture begins with. */
const ACTIVITY_KINDS: ReadonlySet<Fact['kind']> = new Set([
  'start',
  'finish',
  'stall',
  'wait',
  'delay',
]);

export function addToTimeline(
  timeline: TimelineDraft,
  fact: Fact | null,
  position: LogPosition,
): void {
  const { at, thread, line } = position;
  if (at - timeline.lastLineAt > MAX_LINE_GAP_MICROS) endExcerpt(timeline);
  timeline.lastLineAt = Math.max(timeline.lastLineAt, at);
  if (!fact) return;
  if (fact.kind === 'start') startJob(timeline, fact, at);
  if (fact.kind === 'finish') finishJob(timeline, fact, at);
  if (fact.kind === 'stall') applyStall(timeline, fact, position);
  if (fact.kind === 'more-threads') endStalls(timeline, at, ({ key }) => key === fact.family);
  if (fact.kind === 'wait') {
    const { cause } = fact;
    // A blocked write rechecks after each compaction, and logs its line again.
    const again = ({ key, cause: before }: OpenStall) => key === thread && before === cause;
    if (cause === 'memtable' || !timeline.openStalls.some(again))
      beginStall(timeline, { from: at, cause, slowed: false, key: thread, line });
  }
  if (!ACTIVITY_KINDS.has(fact.kind)) return;
  timeline.startedAt = Math.min(timeline.startedAt, at);
  timeline.excerptStartedAt = Math.min(timeline.excerptStartedAt, at);
}

/** Adds a goleveldb delay, which is logged at its end. */
export function addDelay({ stalls }: TimelineDraft, micros: number, to: number): void {
  stalls.push({ from: to - micros, to, cause: 'level 0', slowed: true });
}

const SPANS_PER_SLICE = 2_000;

/** Moves spans so that the first one begins at zero. */
function* shiftSpans<S extends Span>(spans: readonly S[], by: number): SlicedTask<number, S[]> {
  const moved: S[] = [];
  for (const span of spans) {
    moved.push({ ...span, from: span.from - by, to: span.to - by });
    if (moved.length % SPANS_PER_SLICE === 0) yield 1;
  }
  return moved;
}

/** Waits that had not ended when the text did. */
const listOpenStalls = ({ openStalls }: TimelineDraft, to: number): readonly WriteStall[] =>
  openStalls
    .filter(({ previous }) => !previous)
    .map(({ from, cause, slowed }) => ({
      ...{ from, to: Math.max(from, to), cause, isOpen: true as const },
      ...(slowed && { slowed }),
    }));

/**
 * Builds the figure's timeline; `null` if no span has a duration. Progress is always 1, since all
 * lines have been parsed.
 */
export function* buildStallTimeline(
  timeline: TimelineDraft,
  maker: StoreImplementation,
): SlicedTask<number, StallTimeline | null> {
  let { startedAt, lastLineAt } = timeline;
  let hasLength = false;
  for (const spans of [timeline.flushes, timeline.compactions, timeline.stalls]) {
    for (const { from, to } of spans) {
      startedAt = Math.min(startedAt, from);
      lastLineAt = Math.max(lastLineAt, to);
      hasLength ||= to > from;
    }
    yield 1;
  }
  if (!hasLength) return null;
  const waits = yield* shiftSpans(
    [...timeline.stalls, ...listOpenStalls(timeline, lastLineAt)],
    startedAt,
  );
  const flushes = yield* shiftSpans(timeline.flushes, startedAt);
  const merges = yield* shiftSpans(timeline.compactions, startedAt);
  return {
    maker,
    micros: lastLineAt - startedAt,
    flushes: flushes.map(({ from, to }) => ({ from, to })),
    merges: merges.map(({ from, to, inputsText }) => ({ from, to, words: inputsText })),
    waits: waits.map(({ to, ...wait }) => ({ ...wait, to })).sort((a, b) => a.from - b.from),
  };
}
