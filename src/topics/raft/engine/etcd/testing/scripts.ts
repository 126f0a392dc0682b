import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Folder of the etcd recordings in the repository. */
export const BUNDLED_DIR = join(import.meta.dirname, '../../../compared/etcd');
/** Optional folder beside the repository with the full test data. */
const SHARED_DIR = join(import.meta.dirname, '../../../../../../../shared/data/raft');

export const MISSING_DATA_WARNING = `There are no scripts of etcd in ${SHARED_DIR}; those in the repository are played.`;

export const readBundledScript = (name: string): string =>
  readFileSync(join(BUNDLED_DIR, `${name}.txt`), 'utf8');

/** Names with their texts; none where the folder is absent. */
export function readSharedScripts(): readonly (readonly [name: string, text: string])[] {
  try {
    return ['quorum', 'confchange', 'testdata'].flatMap((folder) =>
      readdirSync(join(SHARED_DIR, folder)).map(
        (file) =>
          [`${folder}/${file}`, readFileSync(join(SHARED_DIR, folder, file), 'utf8')] as const,
      ),
    );
  } catch {
    return [];
  }
}

/** The whole trace of ten servers, gzipped; null where it is absent. */
export function readSharedTrace(): Uint8Array | null {
  try {
    return new Uint8Array(readFileSync(join(SHARED_DIR, 'trace.ndjson.gz')));
  } catch {
    return null;
  }
}
