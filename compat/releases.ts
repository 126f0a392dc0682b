import { readFileSync } from 'node:fs';

/** Commits that have a record, oldest first. */
export const RECORDED_RELEASES = ['d334b5a', 'c00b88f', '6948fc4d', '176f4ba2'] as const;
export type RecordedRelease = (typeof RECORDED_RELEASES)[number];

/** Lists the releases from `first` on, for a part that earlier records lack. */
export const listReleasesFrom = (first: RecordedRelease): readonly RecordedRelease[] =>
  RECORDED_RELEASES.slice(RECORDED_RELEASES.indexOf(first));

export const readRecord = <Part>(commit: RecordedRelease, part: string): Part =>
  JSON.parse(readFileSync(new URL(`${commit}/${part}.json`, import.meta.url), 'utf8'));
