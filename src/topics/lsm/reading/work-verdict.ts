import { formatList } from '../../../lab/format.ts';
import type { Store } from './store.ts';
import { definedOnly, NO_LINES, rounded, type Verdict } from './verdict.ts';
import { counted, sizeWords, timeWords } from './words.ts';

export function workFacts({
  timeline: { flushes, merges, longestMerge },
}: Store): Readonly<Record<string, unknown>> {
  return definedOnly({
    // Excerpts do not have them all, so none is not zero.
    flushes: flushes.length || null,
    merges: merges.length || null,
    mergeMs: longestMerge > 0 ? Math.round(longestMerge / 1000) : null,
  });
}

const ELSEWHERE: Readonly<Record<Store['maker'], string>> = {
  RocksDB:
    'Whether writes waited at other times: lines with “Stalling” or “Stopping” (grep "writes because" LOG*).',
  LevelDB: 'Whether writes waited at other times: lines with “waiting” (grep waiting LOG LOG.old).',
  goleveldb:
    'Whether writes waited at other times: lines with “was delayed” (grep delayed LOG LOG.old).',
};

/** Only more threads for merges, and no work that is done. */
const RELIEF: Verdict = {
  heading: 'Nothing is wrong yet.',
  causeLines: NO_LINES,
  summary:
    'No write waits here: RocksDB only lets more threads merge, because level 0 fills up. It is the step before writes are slowed down.',
  isCalm: true,
  advice: [
    'If this comes often, raise max_background_jobs (2 by default): it is the number of threads that may help, and they take processor and disk.',
  ],
  facts: { waits: 0 },
  missing: [
    'Whether writes were slowed down later: lines with “Stalling” (grep "writes because" LOG).',
  ],
};

/** Lines about a store’s work in which no write waits; `null` where there are none. */
export function workVerdict(store: Store): Verdict | null {
  const { flushes, merges } = store.timeline;
  const work = flushes.length + merges.length;
  if (work === 0) return store.hasRelief ? RELIEF : null;
  const [merge] = merges;
  const took = merge ? merge.to - merge.from : 0;
  const bytes = merges.length === 1 ? merge!.bytes : undefined;
  const wrote = bytes ? ` and wrote ${sizeWords(bytes)}` : '';
  const counts = [
    ...(flushes.length > 0 ? [counted(flushes.length, 'flush', 'flushes')] : []),
    ...(merges.length > 0 ? [counted(merges.length, 'merge')] : []),
  ];
  const opened = store.isOpened ? 'The store was opened, and read its log back. ' : '';
  const done =
    merges.length === 1 && merge!.words && took > 0
      ? `A merge of ${merge!.words} took ${timeWords(took)}${wrote}.`
      : `They tell of ${formatList(counts)}.`;
  const maker = store.inMilliseconds
    ? 'LevelDB, as Chromium writes its log (or Node on Windows)'
    : store.maker;
  return {
    heading: 'These lines look healthy.',
    causeLines: NO_LINES,
    summary: `No write had to wait in these lines of a ${maker}. ${opened}${done}`,
    isCalm: true,
    advice: [],
    facts: {
      ...workFacts(store),
      ...definedOnly({ bytes, seconds: took > 0 ? rounded(took / 1e6, 1) : null }),
      waits: 0,
    },
    missing: [ELSEWHERE[store.maker]],
  };
}
