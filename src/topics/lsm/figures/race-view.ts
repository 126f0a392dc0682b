import { formatList } from '../../../lab/format.ts';
import type { StoreName } from '../engine/others/stores.ts';
import { type RacedFile, STORE_TITLES, type Waits } from '../engine/race/engine.ts';
import type { Standing } from '../engine/race/standing.ts';
import { formatNumber } from '../format.ts';

interface Told {
  /** Whose store it is, or what is special about it. */
  readonly maker: string;
  readonly short: string;
  readonly long: string;
  /** Tables that a get may have to look into. */
  places(standing: Standing): number;
}

const every = ({ files }: Standing): number => files.length;
const byLevel = ({ files }: Standing): number =>
  files.filter(({ level }) => level === 0).length +
  new Set(files.flatMap(({ level }) => (level > 0 ? [level] : []))).size;

export const HOW: Readonly<Record<StoreName, Told>> = {
  leveled: {
    maker: 'LevelDB',
    short: 'merges a few files at a time',
    long: 'Merges one file at a time with what lies under it.',
    places: byLevel,
  },
  lazy: {
    maker: 'lsm-tree',
    short: 'merges fours into one large file',
    long: 'Merges four new files into one large file that holds the rest.',
    places: every,
  },
  universal: {
    maker: 'RocksDB',
    short: 'merges neighbours of like size',
    long: 'Merges new files with older ones of like size, at times with all.',
    places: every,
  },
  'size-tiered': {
    maker: 'Cassandra',
    short: 'merges any four of like size',
    long: 'Waits until there are four files of like size, and merges those.',
    places: every,
  },
  fifo: {
    maker: 'RocksDB',
    short: 'never merges: drops the oldest',
    long: 'Never merges. When there is no room, the oldest go.',
    places: every,
  },
  'b-tree': {
    maker: 'LMDB',
    short: 'changes records in their page',
    long: 'Keeps records sorted in pages of 4 KB, and writes each page anew in which one has changed.',
    places: () => 1,
  },
  bitcask: {
    maker: 'Riak',
    short: 'a log, and an index in memory',
    long: 'Appends each record, and remembers the place of every key. All keys have to fit into memory.',
    places: () => 1,
  },
  jungle: {
    maker: 'eBay',
    short: 'appends to B-trees in levels',
    long: 'Has levels, as an LSM tree, and appends to a table until two thirds of it are dead.',
    places: ({ files }) => new Set(files.map(({ level }) => level)).size,
  },
};

const duration = (milliseconds: number): string =>
  milliseconds < 1000 ? `${milliseconds} ms` : `${formatNumber(milliseconds / 1000)} s`;

export const waitedWords = ({ all, longest }: Waits): string =>
  all === 0 ? 'never' : `${duration(all)} in all, ${duration(longest)} at most`;

/** Who did best in what, among those that have lost nothing. */
export function verdict(lanes: readonly Standing[]): string {
  const safe = lanes.filter(({ lost }) => lost === 0);
  const least = (of: (lane: Standing) => number) => safe.reduce((a, b) => (of(b) < of(a) ? b : a));
  const title = ({ store }: Standing) => STORE_TITLES[store];
  const patient = least(({ waits }) => waits.all);
  const parts = [
    `${title(least(({ written }) => written))} has written least`,
    `${title(least(({ peak }) => peak))} needed the least disk`,
    // Where some never waited, there is nobody to be named.
    ...(patient.waits.all > 0 ? [`${title(patient)} made its client wait least`] : []),
  ];
  return `For this load, ${formatList(parts)}.`;
}

export interface TierBlock {
  readonly name: string;
  readonly tone: 'calm' | 'active' | 'fresh';
  /** Shares of the width. */
  readonly from: number;
  readonly width: number;
  readonly y: number;
  readonly height: number;
}

/**
 * The files of a store one upon the other, each as high as its bytes ask; `full` bytes fill a
 * lane. From level 1 down the files of a leveled store share a row, since none overlaps another.
 */
export function tiersOf(standing: Standing, full: number, height: number): TierBlock[] {
  const blocks: TierBlock[] = [];
  const rows = rowsOf(standing);
  const gap = Math.min(1, height / (3 * rows.length));
  const scale = (height - rows.length * gap) / full;
  let y = 0;
  const row = (files: readonly RacedFile[]) => {
    const bytes = files.reduce((sum, each) => sum + each.bytes, 0);
    const high = Math.max(1.5 * gap, bytes * scale);
    for (const { number, from, to } of files) {
      const tone = standing.merging?.files.has(number) ? 'active' : 'calm';
      const width = Math.max(0.005, to - from - 0.005);
      blocks.push({ name: String(number), tone, from, width, y, height: high });
    }
    y += high + gap;
  };
  for (const files of rows) row(files);
  const writes = standing.merging?.writes ?? 0;
  if (writes > 0)
    blocks.push({
      name: 'new',
      tone: 'fresh',
      from: 0,
      width: 1,
      y,
      height: Math.max(1.5, writes * scale),
    });
  return blocks;
}

function rowsOf({ store, files }: Standing): (readonly RacedFile[])[] {
  const levels = [...new Set(files.map(({ level }) => level))].sort();
  return levels.flatMap((level) => {
    const own = files.filter((file) => file.level === level);
    return (store === 'leveled' || store === 'jungle') && level > 0
      ? [own]
      : own.map((file) => [file]);
  });
}
