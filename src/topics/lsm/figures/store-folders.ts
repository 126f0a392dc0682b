import { sum } from 'd3-array';

/** A folder with a store in it, as a reader has picked or dropped it. */
export interface StoreFolder {
  /** Path relative to the selection; empty if single files were picked. */
  readonly name: string;
  readonly files: readonly File[];
  /** Total size of the tables and write-ahead logs. */
  readonly bytes: number;
}

interface LocatedFile {
  readonly folder: string;
  readonly file: File;
}

const STORE_FILE_NAME =
  /^(CURRENT|MANIFEST-\d+|LOG(\.old.*)?|IDENTITY|OPTIONS-\d+|\d+\.(ldb|sst|log))$/;
const getFolder = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')));

/** Pairs the files of a file input with their folders. */
export const locatePickedFiles = (files: Iterable<File>): readonly LocatedFile[] =>
  Array.from(files, (file) => ({ folder: getFolder(file.webkitRelativePath), file }));

/** Lists the files of a drag and drop, descending into folders. */
export async function readDroppedEntries(
  entries: readonly FileSystemEntry[],
): Promise<readonly LocatedFile[]> {
  const found = await Promise.all(
    entries.map((entry) =>
      entry.isFile ? readFileEntry(entry as FileSystemFileEntry) : readDirectoryEntry(entry),
    ),
  );
  return found.flat();
}

async function readFileEntry(entry: FileSystemFileEntry): Promise<readonly LocatedFile[]> {
  const file = await new Promise<File>((resolve, reject) => entry.file(resolve, reject));
  return [{ folder: getFolder(entry.fullPath).slice(1), file }];
}

async function readDirectoryEntry(folder: FileSystemEntry): Promise<readonly LocatedFile[]> {
  const reader = (folder as FileSystemDirectoryEntry).createReader();
  const entries: FileSystemEntry[] = [];
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (batch.length === 0) break;
    entries.push(...batch);
  }
  // A browser's profile has tens of thousands of other files.
  return readDroppedEntries(
    entries.filter((entry) => entry.isDirectory || STORE_FILE_NAME.test(entry.name)),
  );
}

/** The stores among files, the largest first. Files without a MANIFEST beside them count as one. */
export function findStores(files: readonly LocatedFile[]): readonly StoreFolder[] {
  const folders = Map.groupBy(files, ({ folder }) => folder);
  const all = Array.from(folders, ([name, members]) => {
    const folderFiles = members.map(({ file }) => file);
    const data = folderFiles.filter((file) => /\.(ldb|sst|log)$/.test(file.name));
    return { name, files: folderFiles, bytes: sum(data, ({ size }) => size) };
  });
  const stores = all.filter((folder) => folder.files.some(({ name }) => /^MANIFEST-/.test(name)));
  const found = stores.toSorted((a, b) => b.bytes - a.bytes);
  return found.length > 0 ? found : [{ name: '', files: files.map(({ file }) => file), bytes: 0 }];
}
