import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { formatInteger } from '../../../../lab/format.ts';
import type { Cause, Merge, Span, Story, Wait } from './story.ts';

/** A store's LOG, and how many of the waits that are shown have come by. */
export interface WaitsState {
  readonly story: Story;
  readonly shown: readonly Wait[];
  readonly at: number;
}

const { engine } = createEngineTables<Story, WaitsState, { readonly kind: Cause }>();

/** Of a longer LOG only the longest waits are frames. */
export const MOST_SHOWN = 150;

function longest(waits: readonly Wait[]): readonly Wait[] {
  if (waits.length <= MOST_SHOWN) return waits;
  const lengths = waits.map(({ from, to }) => to - from).sort((a, b) => b - a);
  return waits.filter(({ from, to }) => to - from >= lengths[MOST_SHOWN - 1]!).slice(0, MOST_SHOWN);
}

/** The frame of the longest stop, or else of the longest slowdown; the first where nothing waited. */
export function longestWait({ waits }: Story): number {
  const shown = longest(waits);
  const stops = shown.filter(({ slowed }) => !slowed);
  const [worst] = (stops.length > 0 ? stops : [...shown]).sort(
    (a, b) => b.to - b.from - (a.to - a.from),
  );
  return worst ? shown.indexOf(worst) + 1 : 0;
}

/** More spans than this cannot be told apart in a picture. */
const MOST_DRAWN = 1_000;

/** Spans of a stretch of time, each with its number; those too close to tell apart are joined. */
export function drawnSpans(
  spans: readonly Span[],
  { from, to }: Span,
): readonly (Span & { readonly i: number })[] {
  const seen = spans.flatMap((span, i) =>
    span.to < from || span.from > to
      ? []
      : [{ i, from: Math.max(from, span.from), to: Math.min(to, span.to) }],
  );
  if (seen.length <= MOST_DRAWN) return seen;
  const gap = (to - from) / MOST_DRAWN;
  const joined: (Span & { readonly i: number })[] = [];
  for (const span of seen) {
    const last = joined.at(-1);
    if (!last || span.from - last.to > gap) joined.push(span);
    else joined[joined.length - 1] = { ...last, to: Math.max(last.to, span.to) };
  }
  return joined;
}

export const waitIn = ({ shown, at }: WaitsState): Wait | undefined => shown[at - 1];

/** From so many microseconds on a duration is told in a unit. */
const UNITS = [
  [1728e8, 864e8, 'days'],
  [72e8, 36e8, 'hours'],
  [6e8, 6e7, 'minutes'],
  [1e6, 1e6, 's'],
  [0, 1e3, 'ms'],
] as const;

/** 1,290 µs as “1.3 ms”. */
export function duration(micros: number): string {
  const [, size, unit] = UNITS.find(([least]) => micros >= least) ?? UNITS[4];
  const value = micros / size;
  return `${value < 10 ? Number(value.toPrecision(2)) : formatInteger(Math.round(value))} ${unit}`;
}

/** The merge that was under way when a write began to wait. */
export const mergeDuring = ({ merges }: Story, { from }: Wait): Merge | undefined =>
  merges.find((merge) => merge.from <= from && from < merge.to);

const WHY: Readonly<Record<Cause, string>> = {
  memtable: 'The memtable is full, and the one before it is not on disk yet.',
  'level 0': 'Level 0 has more files than it may, and the merge that takes them away is not done.',
  backlog: 'More bytes wait to be merged than the store allows.',
};

export function waitsByCause({ waits }: Story): readonly (readonly [Cause, number])[] {
  return (['memtable', 'level 0', 'backlog'] as const)
    .map((cause) => [cause, waits.filter((wait) => wait.cause === cause).length] as const)
    .filter(([, count]) => count > 0)
    .sort(([, a], [, b]) => b - a);
}

export const waitsEngine = engine({
  init: (story) => ({ story, shown: longest(story.waits), at: 0 }),
  actions: {
    next: {
      refusal: ({ shown, at }) => (at < shown.length ? null : 'No write waited after this one.'),
      label: () => 'On to the next wait',
      apply: (state) => ({
        state: { ...state, at: state.at + 1 },
        events: [{ kind: state.shown[state.at]!.cause }],
      }),
    },
  },
  events: {
    'level 0': { mark: ['For level 0', 'danger'] },
    backlog: { mark: ['For merges', 'danger'] },
  },
  stepSizes: { wait: 'Wait' },
  isLinear: true,
  caption(state) {
    const { story } = state;
    const wait = waitIn(state);
    if (!wait) return opening(story);
    const length = duration(wait.to - wait.from);
    const stop = story.maker === 'RocksDB' ? 'All writes stand still' : 'A write waits';
    const how = wait.slowed ? 'Writes are slowed down' : stop;
    const merge = mergeDuring(story, wait);
    const meanwhile = merge ? ` Meanwhile ${merge.words} are merged.` : '';
    const time = !wait.isOpen
      ? `for ${length}`
      : wait.to > wait.from
        ? `for ${length} or longer`
        : 'when the text ends';
    return `${how} ${time}. ${WHY[wait.cause]}${meanwhile}`;
  },
  invariants: {
    'no wait ends before it begins': ({ story }) =>
      story.waits.every(({ from, to }) => to >= from) ? null : 'A wait ends before it begins.',
  },
});

function opening({ maker, micros, flushes, merges, waits }: Story): string {
  const did = `${formatInteger(flushes.length)} flushes and ${formatInteger(merges.length)} merges in ${duration(micros)}`;
  if (waits.length === 0) return `The LOG of a ${maker}: ${did}. No write had to wait.`;
  // RocksDB logs its decisions, and not the writes that they hold up.
  if (maker === 'RocksDB') {
    const stops = waits.filter(({ slowed }) => !slowed).length;
    const [stopped, slowed] = [stops, waits.length - stops].map((count) =>
      count === 1 ? 'once' : `${formatInteger(count)} times`,
    );
    if (stops === 0) return `The LOG of a RocksDB: ${did}. Writes were slowed down ${slowed}.`;
    const also = stops < waits.length ? `, and slowed down ${slowed}` : '';
    return `The LOG of a RocksDB: ${did}. Writes were stopped ${stopped}${also}.`;
  }
  const sum = waits.reduce((total, { from, to }) => total + to - from, 0);
  const often = waits.length === 1 ? 'Once' : `${formatInteger(waits.length)} times`;
  return `The LOG of a ${maker}: ${did}. ${often} a write had to wait, ${duration(sum)} in all.`;
}
