import { adviceFor } from './advice.ts';
import { errorVerdict } from './error-verdict.ts';
import type { Store } from './store.ts';
import { tableVerdict } from './table-verdict.ts';
import { definedOnly, NO_LINES, type Verdict } from './verdict.ts';
import { counted, goMicros, timeWords } from './words.ts';
import { workFacts, workVerdict } from './work-verdict.ts';

const HELD_UP = 'Level 0 held writes up.';

function gethVerdict({ geth }: Store): Verdict | null {
  if (!geth) return null;
  const { lines, first, last, line } = geth;
  const minutes = first !== null && last !== null && last > first ? last - first : null;
  const since = minutes ? ` This went on for ${counted(minutes, 'minute')} at least.` : '';
  return {
    heading: 'geth waits for its database.',
    causeLines: [line],
    summary: `A write in geth’s database stands still, because merging has fallen behind what is written.${since}`,
    isCalm: false,
    advice: [
      'Let it run: on a fast local disk it ends by itself, and to kill geth only throws away the merge that is under way.',
      'A larger --cache makes such merges rarer from the next start on, and takes that much memory.',
    ],
    facts: definedOnly({ maker: 'goleveldb in geth', lines, minutes }),
    missing: [
      'How much is left to merge: geth does not say. The line comes once a minute at most, so a few minutes without one mean that it is over.',
      'Whether it is a goleveldb or a Pebble, the default for new databases: geth prints the same line for both, and names the one it uses when it starts.',
    ],
  };
}

function delayVerdict(store: Store): Verdict | null {
  const { delays, delayMicros, delayTime, longestDelay } = store;
  if (delays === 0 || !longestDelay) return null;
  return {
    heading: HELD_UP,
    causeLines: [longestDelay.line],
    summary: `${counted(delays, 'write was', 'writes were')} delayed, ${timeWords(delayMicros)} in all, because level 0 had too many files and was being merged.`,
    isCalm: false,
    advice: adviceFor(store, ['level 0']),
    facts: definedOnly({
      ...workFacts(store),
      delayed: delays,
      time: delayTime || null,
      cause: 'level 0',
    }),
    missing: ['What the rest of the day looks like: grep delayed LOG LOG.old.'],
  };
}

function pausedVerdict(store: Store): Verdict | null {
  const { paused } = store;
  if (!paused) return null;
  const { count, time, is, line } = paused;
  const micros = goMicros(time);
  const before =
    count > 0
      ? `${counted(count, 'write was', 'writes were')} delayed, ${timeWords(micros)} in all. `
      : '';
  const now = is
    ? 'A write stands still at this moment: level 0 is full and is being merged. It is not counted before it is over.'
    : count > 0
      ? 'None stands still now.'
      : 'No write was delayed since the store was opened, and none stands still now.';
  const isCalm = !is && count === 0;
  return {
    heading: is ? 'Level 0 is full.' : isCalm ? 'Writes go through.' : HELD_UP,
    causeLines: isCalm ? NO_LINES : [line],
    summary: `${before}${now}`,
    isCalm,
    advice: [
      ...(is
        ? [
            'Let it run: the merge that is under way has to be done in any case, and a restart begins it anew.',
          ]
        : []),
      ...(is || count > 0 ? adviceFor(store, ['level 0']) : []),
    ],
    facts: { paused: is, delays: count, delayTime: time },
    missing: [
      is
        ? 'For how long already: ask again in some seconds (the property leveldb.writedelay).'
        : 'Since when: it counts from the moment at which the store was opened.',
    ],
  };
}

export function goVerdicts(store: Store): readonly Verdict[] {
  const found = [
    errorVerdict(store),
    gethVerdict(store),
    pausedVerdict(store),
    delayVerdict(store),
    tableVerdict(store),
  ].flatMap((verdict) => verdict ?? []);
  return found.length > 0 ? found : [workVerdict(store)].flatMap((verdict) => verdict ?? []);
}
