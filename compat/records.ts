import { readFileSync } from 'node:fs';
import { sortKeys } from './fingerprint.ts';

export interface Release {
  /** Abbreviated hash, which names the release in the records. */
  readonly commit: string;
  readonly version: string;
}

/** Something that a release has stored or linked to. Several items may have the same key. */
export type Item<Value = unknown> = readonly [key: string, value: Value];

/** A line of `stored/`: an item, and the first release that had it. */
export type Entry<Value = unknown> = readonly [commit: string, ...Item<Value>];

export const locateRecord = (path: string): URL => new URL(path, import.meta.url);
const readRecord = (path: string): string => readFileSync(locateRecord(path), 'utf8');

/** Oldest first. */
export const RELEASES: readonly Release[] = JSON.parse(readRecord('stored/releases.json'));

/** Returns the position of a release in `RELEASES`. */
export function getRank(commit: string): number {
  const rank = RELEASES.findIndex((release) => release.commit === commit);
  if (rank < 0) throw new Error(`compat/stored/releases.json has no release ${commit}.`);
  return rank;
}

/** Lists the entries of a record in `stored/`, oldest first. */
export const listEntries = <Value>(name: string): readonly Entry<Value>[] =>
  readRecord(`stored/${name}.jsonl`)
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));

/** Groups the entries of a record in `stored/` by their keys. */
export const groupEntries = <Value>(name: string): ReadonlyMap<string, readonly Entry<Value>[]> =>
  Map.groupBy(listEntries<Value>(name), ([, key]) => key);

export const readSnapshot = <Snapshot>(name: string): Snapshot =>
  JSON.parse(readRecord(`snapshot/${name}.json`));

/** Keeps the first of the elements whose identities are equal as JSON. */
export function keepDistinct<Element>(
  elements: readonly Element[],
  identify: (element: Element) => unknown,
): readonly Element[] {
  const groups = Map.groupBy(elements, (element) => JSON.stringify(identify(element)));
  return Array.from(groups.values(), ([first]) => first!);
}

/** Values that differ in every recording: a history entry's key, a slide's ID, a server's port. */
const RANDOM_VALUES =
  /(?<="key":)0\.\d+|(?<=\\"(?:id|addsAfter)\\":\\")\d+-\d+|(?<=\/\/127\.0\.0\.1:)\d+/g;

const identifyEntry = ([, ...item]: Entry): string =>
  JSON.stringify(item, sortKeys).replaceAll(RANDOM_VALUES, '');

/** Returns the entries that a release adds to a record. */
export function selectNewEntries(
  known: readonly Entry[],
  commit: string,
  items: readonly Item[],
): readonly Entry[] {
  const identities = new Set(known.map(identifyEntry));
  const entries = items.map((item): Entry => [commit, ...item]);
  return keepDistinct(entries, identifyEntry).filter(
    (entry) => !identities.has(identifyEntry(entry)),
  );
}
