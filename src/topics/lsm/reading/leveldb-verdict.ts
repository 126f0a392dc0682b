import { adviceFor } from './advice.ts';
import { errorVerdict } from './error-verdict.ts';
import type { Store } from './store.ts';
import { tableVerdict } from './table-verdict.ts';
import { definedOnly, rounded, type Verdict } from './verdict.ts';
import { waitHeading } from './wait-heading.ts';
import { counted, timeWords } from './words.ts';
import { workFacts, workVerdict } from './work-verdict.ts';

/** Files in level 0 at which writes stop (`kL0_StopWritesTrigger`, db/dbformat.h). */
const MOST_FILES = 12;

const SLOWED =
  'Writes that were only slowed down: from 8 files in level 0 on each takes a millisecond longer, and LevelDB does not log it.';

type Stops = Store['timeline']['stops']['memtable'];

function describeLevel0({ waitLines }: Store, { count, longest }: Stops): string {
  const why = `because level 0 had ${MOST_FILES} files, LevelDB’s limit: it merges slower than it is written to`;
  const { count: lines } = waitLines['level 0'];
  if (count === 0 && lines > 1)
    return `Writes stood still ${why}. ${counted(lines, 'line')} say so, and one write can have several.`;
  if (count === 0) return `A write stood still ${why}.`;
  if (count === 1) {
    const again = lines > 1 ? ' It looked again after each merge, hence several lines.' : '';
    return `A write stood still for ${timeWords(longest)} ${why}.${again}`;
  }
  const times = `${counted(count, 'time')}, ${timeWords(longest)} at most,`;
  return `Writes stood still ${times} ${why}.`;
}

function describeMemtable({ waitLines }: Store, { count, longest }: Stops): string {
  const { count: lines } = waitLines.memtable;
  const why = 'because a memtable was full before the last one was on disk';
  if (count === 0)
    return `${lines === 1 ? 'A write waited' : `Writes waited ${counted(lines, 'time')}`} ${why}.`;
  const usual = longest < 1e5 ? ' That is usual under a burst.' : '';
  if (lines === 1) return `A write waited for ${timeWords(longest)} ${why}.${usual}`;
  return `Writes waited ${counted(lines, 'time')}, ${timeWords(longest)} at most, ${why}.${usual}`;
}

function waitVerdict(store: Store): Verdict | null {
  const { waitLines } = store;
  const [memtable, l0Lines] = [waitLines.memtable.count, waitLines['level 0'].count];
  if (memtable + l0Lines === 0) return null;
  const cause = l0Lines > 0 ? 'level 0' : 'memtable';
  const stops = store.timeline.stops[cause];
  const isOpen = store.timeline.open.length > 0 || stops.count === 0;
  return {
    heading: waitHeading(store, cause, true),
    causeLines: [stops.line ?? waitLines[cause].first!],
    summary: l0Lines > 0 ? describeLevel0(store, stops) : describeMemtable(store, stops),
    isCalm: false,
    advice: adviceFor(store, [cause]),
    facts: definedOnly({
      ...workFacts(store),
      cause,
      memtableLines: memtable,
      l0Lines,
      l0Waits: l0Lines,
      // Without the merges between them two lines may be of one write.
      l0Writes: cause === 'level 0' && stops.count > 0 ? stops.count : null,
      l0Files: l0Lines > 0 ? MOST_FILES : null,
      files: l0Lines > 0 ? MOST_FILES : null,
      seconds: stops.longest > 0 ? rounded(stops.longest / 1e6, 1) : null,
    }),
    missing: [
      ...(isOpen
        ? ['When, and for how long: the lines before and after it, with their times.']
        : []),
      ...(cause === 'level 0'
        ? [SLOWED]
        : ['Whether anybody noticed: waits of a few milliseconds are seldom felt.']),
    ],
  };
}

export function levelVerdicts(store: Store): readonly Verdict[] {
  const error = errorVerdict(store);
  const waits = waitVerdict(store);
  const table = tableVerdict(store);
  const work = error || waits || table ? null : workVerdict(store);
  return [error, waits, table, work].flatMap((verdict) => verdict ?? []);
}
