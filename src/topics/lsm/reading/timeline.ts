import type { SlicedTask } from '../../../lab/slices.ts';
import type { Cause, Span, Story, Wait } from '../engine/waits/story.ts';
import type { Fact, Finish, Maker, Stall, Start } from './item.ts';

/** A flush or a merge, still to be completed by later lines about the same job. */
interface Job {
  from: number;
  to: number;
  words: string;
  bytes: number | undefined;
}

/** A wait that is over, until it turns out to go on. */
type ClosedWait = { -readonly [Key in keyof Wait]: Wait[Key] };

/** Where in a LOG something is told; the time in microseconds. */
interface Moment {
  readonly at: number;
  readonly thread: string;
  /** Its number. */
  readonly line: number;
}

interface OpenWait {
  readonly from: number;
  readonly cause: Cause;
  readonly slowed: boolean;
  /** Column family of RocksDB, or thread of LevelDB. */
  readonly key: string;
  /** Number of the line that tells of it. */
  readonly line: number;
  /** The wait that this one continues. */
  readonly before: ClosedWait | undefined;
}

/** The work and the waits of one store, as far as its lines have been read. */
export interface Timeline {
  first: number;
  last: number;
  /** Beginning of the excerpt that is being read: a text may have several. */
  since: number;
  readonly running: Map<string, { readonly from: number; readonly words: string }>;
  /** Jobs that are done: RocksDB writes a line and an event for each. */
  readonly finished: Map<string, Job>;
  readonly flushes: Job[];
  readonly merges: Job[];
  readonly waits: ClosedWait[];
  /** The last one that ended of each kind. */
  readonly ended: Map<string, ClosedWait>;
  /** Waits whose end has not been read. */
  open: OpenWait[];
  /** Waits that stopped writes and are over, by cause. */
  readonly stops: Readonly<
    Record<Cause, { count: number; longest: number /** Of the longest. */; line: number | null }>
  >;
  /** In microseconds. */
  longestMerge: number;
}

export const newTimeline = (): Timeline => ({
  first: Number.POSITIVE_INFINITY,
  last: Number.NEGATIVE_INFINITY,
  since: Number.POSITIVE_INFINITY,
  running: new Map(),
  finished: new Map(),
  flushes: [],
  merges: [],
  waits: [],
  ended: new Map(),
  open: [],
  stops: {
    memtable: { count: 0, longest: 0, line: null },
    'level 0': { count: 0, longest: 0, line: null },
    backlog: { count: 0, longest: 0, line: null },
  },
  longestMerge: 0,
});

const HALF_A_DAY = 432e8;

/** Time of a line of goleveldb, which writes no date: after midnight it begins anew. */
export function afterMidnight(at: number, { last }: Timeline): number {
  if (!Number.isFinite(last)) return at;
  return at + Math.max(0, Math.ceil((last - at - HALF_A_DAY) / 864e8)) * 864e8;
}

/** A wait that begins so soon after the last of its kind is the same: the state was looked at again. */
const SAME_WAIT = 5e4;

function beginWait(timeline: Timeline, wait: Omit<OpenWait, 'before'>): void {
  const last = timeline.ended.get(`${wait.key} ${wait.cause} ${wait.slowed}`);
  const goesOn = last && wait.cause !== 'memtable' && wait.from - last.to <= SAME_WAIT;
  timeline.open.push({ ...wait, before: goesOn ? last : undefined });
}

/** A store that works writes a line sooner, so that a longer pause parts two excerpts. */
const LONGEST_PAUSE = 9e8;

/** Forgets what was under way before a pause: its end is not in the text. */
function cutOff(timeline: Timeline): void {
  timeline.running.clear();
  timeline.finished.clear();
  timeline.open = [];
  timeline.since = Number.POSITIVE_INFINITY;
}

/** Ends waits at a moment; those of slowed writes and of stopped ones alike. */
function endWaits(timeline: Timeline, at: number, ends: (wait: OpenWait) => boolean): void {
  if (timeline.open.length === 0) return;
  for (const { from, cause, slowed, key, line, before } of timeline.open.filter(ends)) {
    const wait = before ?? { from, to: from, cause, ...(slowed && { slowed }) };
    wait.to = Math.max(from, at);
    timeline.ended.set(`${key} ${cause} ${slowed}`, wait);
    if (!before) timeline.waits.push(wait);
    if (slowed) continue;
    const stops = timeline.stops[cause];
    stops.count += before ? 0 : 1;
    if (stops.line !== null && wait.to - wait.from <= stops.longest) continue;
    stops.longest = wait.to - wait.from;
    stops.line = line;
  }
  timeline.open = timeline.open.filter((wait) => !ends(wait));
}

function start({ running, finished }: Timeline, { work, job, words }: Start, at: number): void {
  const key = `${work} ${job}`;
  const before = running.get(key);
  running.set(key, { from: before?.from ?? at, words: words || before?.words || '' });
  finished.delete(key);
}

function finish(timeline: Timeline, fact: Finish, at: number): void {
  const { running, finished, since } = timeline;
  const spans = fact.work === 'flush' ? timeline.flushes : timeline.merges;
  const key = `${fact.work} ${fact.job}`;
  const known = finished.get(key);
  const begun = running.get(key);
  // Work that began before the excerpt has been under way since then at least.
  const isFirst = (spans.at(-1)?.to ?? 0) < since;
  const earliest = isFirst ? Math.min(since, at) : at;
  const from = fact.micros ? at - fact.micros : (known?.from ?? begun?.from ?? earliest);
  const words = fact.words || known?.words || begun?.words || '';
  const bytes = fact.bytes ?? known?.bytes;
  if (known && !begun) Object.assign(known, { from, to: Math.max(known.to, at), words, bytes });
  else {
    const span = { from, to: Math.max(from, at), words, bytes };
    spans.push(span);
    running.delete(key);
    // Only RocksDB numbers its jobs.
    if (/^\d/.test(fact.job)) finished.set(key, span);
  }
  if (fact.work === 'merge') timeline.longestMerge = Math.max(timeline.longestMerge, at - from);
  endWaits(timeline, at, ({ cause }) => {
    if (fact.work === 'flush') return cause === 'memtable';
    return cause === 'backlog' || (cause === 'level 0' && fact.fromLevel0);
  });
}

function stall(
  timeline: Timeline,
  { family: key, cause, action }: Stall,
  { at, line }: Moment,
): void {
  if (cause === null) return;
  const slowed = action === 'slow';
  const same = (wait: OpenWait) =>
    wait.key === key && wait.cause === cause && wait.slowed === slowed;
  endWaits(timeline, at, (wait) => wait.key === key && !same(wait));
  if (!timeline.open.some(same)) beginWait(timeline, { from: at, cause, slowed, key, line });
}

/** Kinds of facts that the picture begins with. */
const WORK: ReadonlySet<Fact['kind']> = new Set(['start', 'finish', 'stall', 'wait', 'delay']);

/** Adds what a line says to a store’s timeline. */
export function addToTimeline(timeline: Timeline, fact: Fact | null, moment: Moment): void {
  const { at, thread, line } = moment;
  if (at - timeline.last > LONGEST_PAUSE) cutOff(timeline);
  timeline.last = Math.max(timeline.last, at);
  if (!fact) return;
  if (fact.kind === 'start') start(timeline, fact, at);
  if (fact.kind === 'finish') finish(timeline, fact, at);
  if (fact.kind === 'stall') stall(timeline, fact, moment);
  if (fact.kind === 'relief') endWaits(timeline, at, ({ key }) => key === fact.family);
  if (fact.kind === 'wait') {
    const { cause } = fact;
    // One write looks again after each merge, and writes its line anew.
    const again = ({ key, cause: before }: OpenWait) => key === thread && before === cause;
    if (cause === 'memtable' || !timeline.open.some(again))
      beginWait(timeline, { from: at, cause, slowed: false, key: thread, line });
  }
  if (!WORK.has(fact.kind)) return;
  timeline.first = Math.min(timeline.first, at);
  timeline.since = Math.min(timeline.since, at);
}

/** A delay of goleveldb, which is told once it is over. */
export function addDelay({ waits }: Timeline, micros: number, to: number): void {
  waits.push({ from: to - micros, to, cause: 'level 0', slowed: true });
}

/** Spans that are moved before the page can answer again. */
const BATCH = 2_000;

/** Moves spans so that the first one begins at zero. */
function* shifted<S extends Span>(spans: readonly S[], by: number): SlicedTask<number, S[]> {
  const moved: S[] = [];
  for (const span of spans) {
    moved.push({ ...span, from: span.from - by, to: span.to - by });
    if (moved.length % BATCH === 0) yield 1;
  }
  return moved;
}

/** Waits that had not ended when the text did. */
const openAt = ({ open }: Timeline, to: number): readonly Wait[] =>
  open
    .filter(({ before }) => !before)
    .map(({ from, cause, slowed }) => ({
      ...{ from, to: Math.max(from, to), cause, isOpen: true as const },
      ...(slowed && { slowed }),
    }));

/**
 * The picture of a store’s timeline; `null` where nothing in it has a length. It reports 1, since all
 * lines have been read by then.
 */
export function* storyOf(timeline: Timeline, maker: Maker): SlicedTask<number, Story | null> {
  let { first, last } = timeline;
  let hasLength = false;
  for (const spans of [timeline.flushes, timeline.merges, timeline.waits]) {
    for (const { from, to } of spans) {
      first = Math.min(first, from);
      last = Math.max(last, to);
      hasLength ||= to > from;
    }
    yield 1;
  }
  if (!hasLength) return null;
  const waits = yield* shifted([...timeline.waits, ...openAt(timeline, last)], first);
  const flushes = yield* shifted(timeline.flushes, first);
  const merges = yield* shifted(timeline.merges, first);
  return {
    maker,
    micros: last - first,
    flushes: flushes.map(({ from, to }) => ({ from, to })),
    merges: merges.map(({ from, to, words }) => ({ from, to, words })),
    waits: waits.map(({ to, ...wait }) => ({ ...wait, to })).sort((a, b) => a.from - b.from),
  };
}
