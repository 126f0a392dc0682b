import { formatList } from '../../../lab/format.ts';
import type { Cause } from '../engine/waits/story.ts';
import { adviceFor } from './advice.ts';
import type { LevelRow, StallCounts } from './item.ts';
import type { FamilyStatistics, Store } from './store.ts';
import { definedOnly, NO_LINES, type Verdict } from './verdict.ts';
import { capital, counted, timeWords } from './words.ts';

const CAUSES: readonly (readonly [Cause, string, keyof StallCounts, keyof StallCounts])[] = [
  ['level 0', 'too many files in level 0', 'l0Slowdowns', 'l0Stops'],
  ['memtable', 'full memtables that waited to be flushed', 'memtableSlowdowns', 'memtableStops'],
  ['backlog', 'too many bytes that waited to be merged', 'pendingSlowdowns', 'pendingStops'],
];

/** Stalls by cause, the most frequent first; causes without any are left out. */
const byCause = (counts: StallCounts) =>
  CAUSES.map(([cause, words, slow, stop]) => ({ cause, words, count: counts[slow] + counts[stop] }))
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count);

const stallsIn = ({ counts }: FamilyStatistics): number =>
  counts ? Object.values(counts).reduce((sum, count) => sum + count, 0) : -1;

/** Writes that wait a smaller percentage of the time need no other options. */
const SELDOM = 0.5;

/** “0:00:32.669” in microseconds. */
function microsOf(time: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = time.split(':').map(Number);
  return (hours * 3600 + minutes * 60 + seconds) * 1e6;
}

function describeShare({ share, interval, uptime }: Store): string | null {
  if (!share) {
    return interval && `writes waited ${interval.percent} % of the last interval`;
  }
  const micros = microsOf(share.time);
  if (micros === 0) return 'no write ever had to wait (0.0 percent)';
  const lately = interval ? `, and lately ${interval.percent} %` : '';
  const of = uptime === null ? '' : ` of the ${timeWords(uptime * 1e6)} since the store was opened`;
  return `writes waited ${share.percent} % of the time (${timeWords(micros)}${of})${lately}`;
}

function describeCounts(counts: StallCounts): string {
  const causes = byCause(counts);
  const [first] = causes;
  if (!first) return 'no stall was counted';
  if (causes.length === 1) {
    const others = CAUSES.filter(([cause]) => cause !== first.cause);
    const fine = others.map(([cause]) =>
      cause === 'backlog' ? 'the backlog' : cause === 'memtable' ? 'the memtables' : cause,
    );
    return `all ${counted(first.count, 'stall')} were for ${first.words}; ${formatList(fine)} are fine`;
  }
  const words = causes.map(({ count, words }) => `${counted(count, 'time')} for ${words}`);
  return `writes were held up ${formatList(words)}`;
}

/** The level that is due for a merge first. */
const fullest = (levels: FamilyStatistics['levels']): LevelRow | undefined =>
  [...levels.values()].sort((a, b) => (b.score ?? 0) - (a.score ?? 0))[0];

function describeRows({ levels, times }: FamilyStatistics): string | null {
  const row = fullest(levels);
  if (!row) return times === undefined ? null : `each byte is written ${times} times`;
  const due =
    (row.score ?? 0) >= 1 ? `, and is due for a merge (score ${row.score!.toFixed(1)})` : '';
  return `level ${row.level} has ${counted(row.files, 'file')}${due}`;
}

function statisticsFacts(store: Store, { levels, times, counts }: FamilyStatistics) {
  const rows = [...levels.values()];
  const single = rows.length === 1 ? rows[0] : undefined;
  return definedOnly({
    stallPercent: store.share?.percent,
    stallTime: store.share?.time,
    intervalPercent: store.interval?.percent,
    wAmp: times,
    l0Files: levels.get(0)?.files,
    level: single?.level,
    files: single?.files,
    score: single?.score,
    ...counts,
    l0: counts && counts.l0Slowdowns + counts.l0Stops,
    pending: counts && counts.pendingSlowdowns + counts.pendingStops,
  });
}

function missingIn(
  { share, uptime }: Store,
  { counts, levels }: FamilyStatistics,
): readonly string[] {
  if (share && share.percent < SELDOM) {
    const isYoung = uptime !== null && uptime < 3600;
    return isYoung
      ? [`How it does under a longer load: these are its first ${timeWords(uptime * 1e6)}.`]
      : [];
  }
  return [
    ...(share ? [] : ['How long writes waited: the line “Cumulative stall” under ** DB Stats **.']),
    ...(counts
      ? []
      : [
          'What writes waited for: the line “Stalls(count)”, which is “Write Stall (count)” since RocksDB 8.1.',
        ]),
    ...(levels.size === 1 && !counts ? ['The other levels: the other rows of the table.'] : []),
  ];
}

const HOLDING: Readonly<Record<Cause, string>> = {
  'level 0': 'Level 0 holds up writes.',
  memtable: 'Full memtables hold up writes.',
  backlog: 'Unfinished merges hold up writes.',
};

/** By the most frequent cause where it is known, and else by how often writes wait. */
function statisticsHeading(
  { share, interval }: Store,
  { counts, levels, times }: FamilyStatistics,
): string {
  const percent = share?.percent ?? interval?.percent;
  const [cause] = counts ? byCause(counts) : [];
  if (cause && (percent ?? SELDOM) >= SELDOM) return HOLDING[cause.cause];
  if (percent !== undefined) {
    if (percent >= 50) return 'Writes wait most of the time.';
    if (percent >= SELDOM) return 'Writes often have to wait.';
    return cause || percent > 0 ? 'Writes hardly ever wait.' : 'Writes go through.';
  }
  if (counts) return 'Writes go through.';
  const row = fullest(levels);
  if (!row) return `The write amplification is ${times}.`;
  return (row.score ?? 0) >= 1 ? 'A merge is due.' : 'No merge is due.';
}

/** What RocksDB’s own statistics come to; shorter where stall lines have told the causes. */
export function statisticsVerdict(store: Store, hasStalls: boolean): Verdict | null {
  const families = [...store.families].sort(([, a], [, b]) => stallsIn(b) - stallsIn(a));
  const [name, worst] = families[0] ?? ['', { levels: new Map() }];
  const share = describeShare(store);
  const { counts } = worst;
  const rows = describeRows(worst);
  if (share === null && !counts && rows === null) return null;
  const waiting = store.share ?? store.interval;
  const isFine = waiting ? waiting.percent < SELDOM : !counts || stallsIn(worst) === 0;
  const heading = statisticsHeading(store, worst);
  const causeLines = isFine
    ? NO_LINES
    : [waiting?.line, counts && worst.line].flatMap((n) => n ?? []);
  const facts = statisticsFacts(store, worst);
  if (hasStalls) {
    return {
      heading,
      causeLines,
      summary: share && `In all, ${share}.`,
      isCalm: false,
      advice: [],
      facts,
      missing: [],
    };
  }
  const where = families.length > 1 && name ? ` in the column family ${name}` : '';
  const cause = counts && stallsIn(worst) > 0 ? `${describeCounts(counts)}${where}` : null;
  const times = cause && worst.times ? `each byte is written ${worst.times} times` : null;
  const says = [share, cause, times].flatMap((words) => words ?? []);
  const sentences = says.length > 0 ? says : [counts ? describeCounts(counts) : rows!];
  const causes = counts ? byCause(counts) : [];
  const often = causes.filter(({ count }) => count * 4 >= causes[0]!.count);
  return {
    heading,
    causeLines,
    summary: sentences.map((words) => `${capital(words)}.`).join(' '),
    isCalm: isFine,
    advice: isFine
      ? []
      : adviceFor(
          store,
          often.map(({ cause }) => cause),
        ),
    facts,
    missing: missingIn(store, worst),
  };
}
