import { existsSync, readFileSync } from 'node:fs';

const FOLDER = '../shared/data';

/** Reads a recorded file from the folder beside the repository; `null`, with a warning, if it is absent. */
export function readRecorded(path: string): string | null {
  const file = `${FOLDER}/${path}`;
  if (existsSync(file)) return readFileSync(file, 'utf8');
  console.warn(`A comparison is skipped: there is no ${file}.`);
  return null;
}

/** Parses a recorded JSON file, named without its extension; `null` if it is absent. */
export const loadRecorded = <Data>(path: string): Data | null =>
  JSON.parse(readRecorded(`${path}.json`) ?? 'null');
