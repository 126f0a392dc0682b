import type { Cause } from '../engine/waits/story.ts';
import { adviceFor } from './advice.ts';
import { errorVerdict } from './error-verdict.ts';
import { statisticsVerdict } from './statistics-verdict.ts';
import type { StallGroup, Store } from './store.ts';
import { definedOnly, rounded, type Verdict } from './verdict.ts';
import { waitHeading } from './wait-heading.ts';
import { capital, counted, sizeWords, timeWords } from './words.ts';
import { workFacts, workVerdict } from './work-verdict.ts';

const HOW_LONG =
  'How long writes waited: the line “Cumulative stall” under ** DB Stats ** in the same LOG (grep "Cumulative stall" LOG).';

/** “level 0 had 36 files”. */
function reasonOf({ cause, amount, most, worst }: StallGroup): string {
  if (cause === 'level 0') return `level 0 had ${counted(amount, 'file')}`;
  if (cause === 'memtable')
    return `${amount} of ${most} memtables were full and waited to be flushed`;
  if (cause === 'backlog') {
    const limit = worst.isStop ? 'hard' : 'soft';
    return `${sizeWords(amount)} waited to be merged, more than the ${limit} limit allows`;
  }
  return 'of something that was not understood';
}

/** Later ones are of another moment. */
const MOST_SECONDS_TO_STOP = 3_600;

/** Seconds from the first slowdown to the first stop. */
function secondsToStop({ slowedAt, stoppedAt }: StallGroup): number | null {
  if (slowedAt === null || stoppedAt === null || stoppedAt < slowedAt) return null;
  const seconds = (stoppedAt - slowedAt) / 1e6;
  return seconds > MOST_SECONDS_TO_STOP ? null : seconds;
}

const BEHIND: Readonly<Record<Cause, string>> = {
  'level 0': ': merging is too slow for what is written',
  memtable: ': flushes are too slow for what is written',
  backlog: '',
};

/** Stops of writes that are over, of all causes. */
function stopsOf({ timeline: { stops } }: Store): {
  readonly count: number;
  readonly longest: number;
} {
  const all = Object.values(stops);
  return {
    count: all.reduce((sum, { count }) => sum + count, 0),
    longest: Math.max(...all.map(({ longest }) => longest)),
  };
}

function describeGroup(group: StallGroup, store: Store): string {
  const reason = `${reasonOf(group)}${group.cause && store.groups.size === 1 ? BEHIND[group.cause] : ''}`;
  const stops = group.cause && store.timeline.stops[group.cause];
  if (stops && stops.count > 1) {
    const often = `${counted(stops.count, 'time')}, ${timeWords(stops.longest)} at most,`;
    return `all writes stood still ${often} because ${reason}`;
  }
  const seconds = secondsToStop(group);
  if (seconds !== null) {
    return `writes were slowed down, and ${timeWords(seconds * 1e6)} later they stopped, because ${reason}`;
  }
  if (group.worst.isStop) return `all writes stood still because ${reason}`;
  const slowest = Math.min(...store.rates);
  // Rates are those of the whole database, so only one group can have them told.
  const isOnly = store.groups.size === 1 && store.rates.size > 0;
  const nearly = slowest < 100_000 ? ', which is almost a stop' : '';
  const least = store.rates.size > 1 ? ' as little as' : '';
  const rate = isOnly ? ` to${least} ${sizeWords(slowest)} a second${nearly},` : '';
  return `writes were slowed down${rate} because ${reason}`;
}

/** Files in level 0 at which RocksDB slows writes down and stops them; stops came at 24 once. */
const USUAL_LIMITS = { slowdown: 20, stop: 24 };

/** What to look at first where writes are held up long before they usually are. */
function loweredLimit(store: Store): readonly string[] {
  const group = [...store.groups.values()].find(({ cause }) => cause === 'level 0');
  if (!group || store.inside) return [];
  const name = group.worst.isStop ? 'stop' : 'slowdown';
  if (group.amount >= USUAL_LIMITS[name]) return [];
  const usual = group.worst.isStop ? 36 : 20;
  return [
    `Look first at level0_${name}_writes_trigger in the options at the top of the LOG: RocksDB’s own limit is ${usual} files, and here it was ${group.amount}. Somebody has lowered it.`,
  ];
}

function stallFacts(store: Store): Readonly<Record<string, unknown>> {
  const groups = [...store.groups.values()];
  const of = (cause: Cause) => groups.filter((group) => group.cause === cause);
  const [first] = groups;
  const action = groups.some(({ worst }) => worst.isStop) ? 'stop' : 'slow';
  const causes = [...new Set(groups.flatMap(({ cause }) => cause ?? []))];
  const families = [...new Set(groups.map(({ family }) => family))].filter(Boolean);
  const stops = stopsOf(store);
  const seconds = groups.length === 1 ? secondsToStop(first!) : null;
  return definedOnly({
    action,
    worst: action,
    cause: causes.length === 1 ? causes[0] : null,
    causes,
    family: families.length === 1 ? families[0] : null,
    families,
    lines: groups.reduce((sum, { lines }) => sum + lines, 0),
    rates: [...store.rates],
    files: of('level 0')[0] && Math.max(...of('level 0').map(({ amount }) => amount)),
    memtables: of('memtable')[0]?.amount,
    most: of('memtable')[0]?.most,
    bytes: of('backlog')[0] && Math.max(...of('backlog').map(({ amount }) => amount)),
    seconds: seconds && rounded(seconds, seconds < 10 ? 1 : 0),
    stoppedFor: stops.count > 0 ? `${(stops.longest / 1e6).toFixed(3)} s` : null,
  });
}

/** The cause that stops writes, if any, and else the first that slows them down. */
function stallHeading(store: Store): string {
  const groups = [...store.groups.values()].filter(({ cause }) => cause !== null);
  const group = groups.find(({ worst }) => worst.isStop) ?? groups[0];
  return group ? waitHeading(store, group.cause!, group.worst.isStop) : 'Writes were held up.';
}

function stallVerdict(store: Store): Verdict {
  const groups = [...store.groups.values()];
  const families = new Set(groups.map(({ family }) => family));
  const clauses = groups.map((group) =>
    families.size > 1 && group.family
      ? `${group.family}: ${describeGroup(group, store)}`
      : describeGroup(group, store),
  );
  const stops = stopsOf(store);
  const work = store.timeline.stops.memtable.count > 0 ? 'flush' : 'merge';
  const ended =
    stops.count === 1 ? ` ${timeWords(stops.longest)} after the stop a ${work} had made room.` : '';
  const whole =
    families.size > 1 ? ' One column family that stalls holds up the whole database.' : '';
  const several = families.size > 1 ? `${families.size} column families are behind. ` : '';
  const unknown = groups.filter(({ cause }) => cause === null);
  const isStopped = groups.some(({ worst }) => worst.isStop);
  const causes = new Set(groups.flatMap(({ cause }) => cause ?? []));
  return {
    heading: stallHeading(store),
    causeLines: groups.map(({ worst }) => worst.line),
    summary: `${several}${several ? clauses.join('; ') : capital(clauses.join('; '))}.${ended}${whole}`,
    isCalm: false,
    advice: [...loweredLimit(store), ...adviceFor(store, causes)],
    facts: { ...workFacts(store), ...stallFacts(store) },
    missing: [
      ...(unknown.length > 0
        ? [
            'The cause of a stall: its line was cut off, or names one that is not known here. The whole line would tell.',
          ]
        : []),
      ...(store.share ? [] : [HOW_LONG]),
      ...(isStopped && stops.count === 0
        ? [
            'When writes went on: RocksDB logs no line for it. The lines about the next flush or merge tell.',
          ]
        : []),
    ],
  };
}

/** All that a RocksDB’s lines come to, the worst first. */
export function rocksVerdicts(store: Store): readonly Verdict[] {
  const stalls = store.groups.size > 0 ? stallVerdict(store) : null;
  const error = errorVerdict(store);
  const statistics = statisticsVerdict(store, stalls !== null);
  const work = stalls || error || statistics ? null : workVerdict(store);
  return [error, stalls, statistics, work].flatMap((verdict) => verdict ?? []);
}
