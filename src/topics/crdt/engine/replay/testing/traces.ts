import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Folder of recorded traces, beside the repository. They are CC BY 4.0, and none is shipped. */
const FOLDER = fileURLToPath(
  new URL('../../../../../../../shared/data/editing-traces', import.meta.url),
);

/** Returns a trace's gzipped bytes; `null` if the file cannot be read. */
export async function readRecordedTrace(name: string): Promise<Uint8Array | null> {
  try {
    return new Uint8Array(await readFile(join(FOLDER, `${name}.json.gz`)));
  } catch {
    return null;
  }
}

export const MISSING_TRACES_MESSAGE = `There are no traces in ${FOLDER}.`;
