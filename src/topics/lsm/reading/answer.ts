import { formatList } from '../../../lab/format.ts';
import type { SlicedTask } from '../../../lab/slices.ts';
import { type Answer, type LineAnnotation, markCauses } from '../../../reading/reading.ts';
import { longestWait } from '../engine/waits/engine.ts';
import { goVerdicts } from './goleveldb-verdict.ts';
import { levelVerdicts } from './leveldb-verdict.ts';
import type { ReadItem } from './line.ts';
import { rocksVerdicts } from './rocksdb-verdict.ts';
import { addToStore, newStore, type Store } from './store.ts';
import { storyOf } from './timeline.ts';
import { definedOnly, NO_LINES, type Verdict } from './verdict.ts';
import { counted } from './words.ts';

/** Facts of a text, by the store that they are about. */
export interface Findings {
  readonly stores: Map<string, Store>;
  /** Other databases, with the number of their merges that wait. */
  readonly strangers: Map<string, number | null>;
  readonly matches: { readonly file: string; readonly count: number }[];
  pattern: string;
  /** Lines that were not understood and may matter. */
  readonly doubts: { readonly line: number; readonly text: string }[];
}

export const newFindings = (): Findings => ({
  stores: new Map(),
  strangers: new Map(),
  matches: [],
  pattern: '',
  doubts: [],
});

/** Adds what the line with a number says. */
export function addItem(findings: Findings, found: ReadItem, number: number): void {
  const { item, line } = found;
  const { fact } = item;
  if (fact?.kind === 'stranger') {
    const pending = fact.pending ?? findings.strangers.get(fact.name) ?? null;
    findings.strangers.set(fact.name, pending);
  } else if (fact?.kind === 'matches') findings.matches.push(fact);
  else if (fact?.kind === 'pattern') findings.pattern = fact.words;
  else {
    const maker = item.maker ?? (fact?.kind === 'error' && line.at !== null ? 'LevelDB' : null);
    if (maker === null) return;
    const key = `${line.source}\n${maker}`;
    const store = findings.stores.get(key) ?? newStore(line.source, maker);
    findings.stores.set(key, store);
    addToStore(store, found, number);
  }
}

const VERDICTS = { RocksDB: rocksVerdicts, LevelDB: levelVerdicts, goleveldb: goVerdicts };

const makerOf = ({ maker, inMilliseconds }: Store): string =>
  maker === 'LevelDB' && inMilliseconds ? 'LevelDB in Chromium' : maker;

/** Several verdicts about one store as one. */
function storeVerdict(store: Store): Verdict | null {
  const verdicts = VERDICTS[store.maker](store);
  if (verdicts.length === 0) return null;
  const says = verdicts.flatMap((verdict) => verdict.summary ?? []);
  const worst = verdicts.find(({ isCalm }) => !isCalm) ?? verdicts[0]!;
  return {
    heading: worst.heading,
    causeLines: worst.causeLines,
    summary: says.join(' '),
    isCalm: verdicts.every(({ isCalm }) => isCalm),
    advice: [...new Set(verdicts.flatMap(({ advice }) => advice))],
    facts: Object.assign(
      definedOnly({
        maker: makerOf(store),
        version: store.version,
        inside: store.inside || null,
      }),
      // The first verdict is the worst, and its facts stay.
      ...verdicts.map(({ facts }) => facts).reverse(),
    ),
    missing: [...new Set(verdicts.flatMap(({ missing }) => missing))],
  };
}

function strangerVerdict({ strangers }: Findings): Verdict | null {
  const [[name, pending] = []] = strangers;
  if (!name) return null;
  const sorted = ['Cassandra', 'ScyllaDB', 'Pebble'].includes(name);
  const what = sorted
    ? 'It merges sorted files too, but only RocksDB, LevelDB and goleveldb are read here.'
    : 'It keeps no LSM tree in these lines: this is no log of RocksDB, LevelDB or goleveldb.';
  const waiting = pending
    ? ` ${counted(pending, 'merge waits', 'merges wait')} in it, which slows reads down and takes disk, and stops no write.`
    : '';
  return {
    heading: `${name} is not judged here.`,
    causeLines: NO_LINES,
    summary: `This comes from ${name}.${waiting} ${what}`,
    isCalm: false,
    advice: [],
    facts: definedOnly({ maker: sorted ? name : 'none of these', pending }),
    missing: pending
      ? ['Whether the number grows: run the same command again in some minutes.']
      : [],
  };
}

function matchesVerdict({ matches, pattern }: Findings): Verdict | null {
  if (matches.length === 0) return null;
  const files = matches.map(({ file, count }) => `${file} has ${counted(count, 'line')}`);
  const what = pattern ? ` with “${pattern}”` : ' of what was searched for';
  return {
    heading: 'A count alone shows no cause.',
    causeLines: NO_LINES,
    summary: `${formatList(files)}${what}. That counts lines, and not writes: a store may log one wait several times.`,
    isCalm: false,
    advice: [],
    facts: { counts: matches.map(({ count }) => count) },
    missing: [
      `The cause, the times and how long it took: the lines themselves (the same grep without -c, with | tail -20).`,
    ],
  };
}

const NOTHING =
  'What your writes wait for: no line of RocksDB, LevelDB or goleveldb was understood here. They are in the file LOG, without an ending, among the store’s tables: grep -E "writes because|waiting|delayed" LOG | tail -20';

/** Verdicts about several stores as one, each with its source in front. */
function joinVerdicts(verdicts: readonly (readonly [source: string, Verdict])[]): Verdict | null {
  const [first] = verdicts;
  if (!first) return null;
  if (verdicts.length === 1) return first[1];
  const sources = [...new Set(verdicts.map(([source]) => source))].filter(Boolean);
  const listOf = (name: string) => [
    ...new Set(verdicts.flatMap(([, { facts }]) => facts[name] ?? [])),
  ];
  const all = verdicts.map(([, verdict]) => verdict);
  const says = verdicts.map(([source, { summary }]) =>
    source ? `${source}: ${summary}` : summary,
  );
  const several = sources.length > 1 ? `These are ${sources.length} separate databases. ` : '';
  const troubled = all.filter(({ isCalm }) => !isCalm);
  const headings = new Set(troubled.map(({ heading }) => heading));
  return {
    heading:
      headings.size > 1 && sources.length > 1
        ? `${troubled.length} databases need a look.`
        : (troubled[0] ?? first[1]).heading,
    causeLines: all.flatMap(({ causeLines }) => causeLines),
    summary: `${several}${says.join(' ')}`,
    isCalm: all.every(({ isCalm }) => isCalm),
    advice: [...new Set(all.flatMap(({ advice }) => advice))],
    facts: {
      ...(sources.length > 1 ? {} : Object.assign({}, ...all.map(({ facts }) => facts).reverse())),
      hosts: sources,
      makers: listOf('maker'),
      causes: listOf('causes'),
    },
    missing: [...new Set(all.flatMap(({ missing }) => missing))],
  };
}

/** Only one store fits into the picture. */
function* shownOf(stores: readonly Store[]): SlicedTask<number, Answer['visualization']> {
  const [store] = stores;
  const story = store && stores.length === 1 ? yield* storyOf(store.timeline, store.maker) : null;
  return story && { scenario: 'waits', config: story, frame: longestWait(story) };
}

export function* answerTo(
  findings: Findings,
  lines: readonly LineAnnotation[],
): SlicedTask<number, Answer> {
  const stores = [...findings.stores.values()];
  const found = stores.flatMap((store) => {
    const verdict = storeVerdict(store);
    return verdict ? [[store.source, verdict] as const] : [];
  });
  const others = [matchesVerdict(findings), found.length > 0 ? null : strangerVerdict(findings)];
  const verdict = joinVerdicts([
    ...found,
    ...others.flatMap((other) => (other ? [['', other] as const] : [])),
  ]);
  const doubts = findings.doubts.map(
    ({ line, text }) =>
      `What line ${line} means, which was not understood and may matter: “${text.slice(0, 120)}”.`,
  );
  const isOpen = !verdict || (verdict.isCalm && doubts.length > 0);
  return {
    ...(isOpen ? {} : { verdict: verdict.heading }),
    summary: isOpen ? null : verdict.summary,
    advice: isOpen ? [] : verdict.advice,
    facts: verdict?.facts ?? {},
    lines: isOpen ? lines : markCauses(lines, verdict.causeLines),
    missing: [...doubts, ...(verdict?.missing ?? [NOTHING])],
    visualization: isOpen ? null : yield* shownOf(stores),
  };
}
