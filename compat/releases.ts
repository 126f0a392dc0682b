import { readFileSync } from 'node:fs';

/** Commits that have a record, oldest first. */
export const RECORDED_RELEASES = [
  'd334b5a',
  'c00b88f',
  '6948fc4d',
  '176f4ba2',
  '6b1e12dd',
  '2b10bb44',
  'f823c6ab',
  'a6aaf1ad3',
  'f239528bf',
] as const;
export type RecordedRelease = (typeof RECORDED_RELEASES)[number];

/** Lists the releases from `first` on, for a part that earlier records lack. */
export const listReleasesFrom = (first: RecordedRelease): readonly RecordedRelease[] =>
  RECORDED_RELEASES.slice(RECORDED_RELEASES.indexOf(first));

export const readRecord = <Part>(commit: RecordedRelease, part: string): Part =>
  JSON.parse(readFileSync(new URL(`${commit}/${part}.json`, import.meta.url), 'utf8'));

/** Keeps the first of the items whose identities are equal as JSON. */
export function keepDistinct<Item>(
  items: readonly Item[],
  identify: (item: Item) => unknown,
): readonly Item[] {
  const groups = Map.groupBy(items, (item) => JSON.stringify(identify(item)));
  return Array.from(groups.values(), ([first]) => first!);
}

/** Lists the records of a part from `first` on, without those that equal an older one. */
export const listDistinctRecords = <Part>(
  first: RecordedRelease,
  part: string,
): readonly (readonly [commit: RecordedRelease, record: Part])[] =>
  keepDistinct(
    listReleasesFrom(first).map((commit) => [commit, readRecord<Part>(commit, part)] as const),
    ([, record]) => record,
  );

type Entry<Value> = readonly [commit: RecordedRelease, key: string, value: Value];

/**
 * Lists the entries of a part's records from `first` on, without those that an older release has
 * under the same key. `identify` returns all that a test of the entry depends on, such as its value
 * and its corrections in `changes.ts`.
 */
export function listDistinctEntries<Value>(
  first: RecordedRelease,
  part: string,
  identify: (entry: Entry<Value>) => unknown = ([, , value]) => value,
): readonly Entry<Value>[] {
  const entries = listReleasesFrom(first).flatMap((commit) =>
    Object.entries(readRecord<Record<string, Value>>(commit, part)).map(
      ([key, value]) => [commit, key, value] as const,
    ),
  );
  return keepDistinct(entries, (entry) => [entry[1], identify(entry)]);
}
