import { BadInput } from '#core/command.ts';
import {
  assertKnownOptions,
  type FileContent,
  readInteger,
  readSwitch,
  toBytes,
} from '#core/options.ts';
import {
  isMetadataFile,
  type NamedFile,
  openStore,
  type ReplayReport,
  replayDirectory,
} from '../cli/replay-command.ts';
import { forecastCompaction } from '../engine/real/forecast.ts';
import { simulateFullCompaction } from '../engine/real/full-compaction.ts';
import { BYTEWISE_COMPARATOR, getKeyOrder } from '../engine/real/key-order.ts';
import type { ReadError } from '../engine/real/log-format.ts';
import type { Manifest } from '../engine/real/manifest.ts';
import { type ReplayState, replayStates } from '../engine/real/replay.ts';
import { StoreScanner } from '../engine/real/store-scanner.ts';
import { parseTableNumber } from '../engine/real/table-name.ts';
import {
  describeNextCompaction,
  explainSize,
  formatHeadline,
  listRemedies,
} from '../paste/store-report.ts';

/**
 * Files of a LevelDB directory, by name. A function in place of a file's content is called only if
 * that file is needed, so that a large store is not in memory at once.
 */
export type StoreFiles = Readonly<
  Record<string, FileContent | (() => FileContent | Promise<FileContent>)>
>;

export interface ReplayOptions {
  /** The store's `max_file_size`, in bytes. Default: inferred from its SSTables. */
  readonly maxFileSize?: number;
}

/**
 * Replays a store's MANIFEST, and compares each compaction with the simulation's choice. `name`
 * identifies the store in errors.
 */
export async function replay(
  files: StoreFiles,
  options: ReplayOptions = {},
  name = 'the store',
): Promise<ReplayReport> {
  assertKnownOptions(options, ['maxFileSize']);
  const maxFileBytes = readInteger(options, 'maxFileSize', 0, { min: 0, max: 2 ** 40 });
  const report = replayDirectory(
    await readMetadata(files),
    maxFileBytes > 0 ? { maxFileBytes } : {},
  );
  assertManifest(name, report);
  return report;
}

export interface ExplainOptions {
  /** Whether to also read the SSTables, and measure the live data. */
  readonly count?: boolean;
}

/** Describes a store and its next compaction. `name` identifies the store in errors. */
export async function explain(files: StoreFiles, options: ExplainOptions = {}, name = 'the store') {
  assertKnownOptions(options, ['count']);
  const count = readSwitch(options, 'count');
  const store = openStore(await readMetadata(files));
  assertManifest(name, store);
  const last = [...replayStates(store.config)].at(-1)!;
  const scanner = count ? await scanTables(files, last) : null;
  const contents = scanner?.getContents() ?? null;
  const forecast = forecastCompaction(last, scanner?.logBytes);
  const order = getKeyOrder(store.manifest?.comparator ?? BYTEWISE_COMPARATOR);
  const fullCompaction = scanner && simulateFullCompaction(last, scanner, order);
  const words = [formatHeadline(forecast, contents), describeNextCompaction(forecast)];
  if (contents) words.splice(1, 0, explainSize(forecast, contents));
  const { problems } = store;
  if (problems.length > 0) words.unshift(describeProblems(problems, store.manifest!));
  const changes = contents && listRemedies(forecast, contents, fullCompaction);
  // Per-table counts are used only by the figure.
  const { tables: _, ...counts } = contents ?? { tables: null };
  return {
    ...forecast,
    ...(contents && { contents: counts, changes }),
    ...(problems.length > 0 && { problems }),
    words,
  };
}

const formatProblems = (problems: readonly ReadError[]): string =>
  problems.map(({ file, offset, reason }) => `${file} at byte ${offset}: ${reason}`).join('; ');

function describeProblems(problems: readonly ReadError[], { file, problem }: Manifest): string {
  const basis = problem ? `ends at that place in ${file}` : `rests on ${file}`;
  return `Not everything could be read: ${formatProblems(problems)}. This description ${basis}, so the store may differ from it.`;
}

/** Refuses a folder without a MANIFEST that can be read, with the cause. */
function assertManifest(
  name: string,
  {
    manifest,
    problems = [],
  }: { readonly manifest: unknown; readonly problems?: readonly ReadError[] },
): void {
  if (manifest !== null) return;
  throw new BadInput(`No readable MANIFEST in ${name}: ${formatProblems(problems)}.`);
}

async function scanTables(files: StoreFiles, { version }: ReplayState) {
  const scanner = new StoreScanner();
  const all = Object.keys(files);
  const names = new Map(all.map((name) => [parseTableNumber(name), name]));
  for (const [level, tables] of version.levels.entries())
    for (const { number } of tables) {
      const name = names.get(number);
      if (name && !scanner.isStopped) scanner.addTable(name, level, await readFile(files, name));
    }
  for (const name of all.filter((each) => each.endsWith('.log')))
    scanner.addLog(name, await readFile(files, name));
  return scanner;
}

async function readFile(files: StoreFiles, name: string): Promise<Uint8Array> {
  const content = files[name]!;
  return toBytes(typeof content === 'function' ? await content() : content, name);
}

function readMetadata(files: StoreFiles): Promise<NamedFile[]> {
  if (typeof files !== 'object' || files === null)
    throw new BadInput('A store is an object with the content of each file, by its name.');
  const names = Object.keys(files).filter(isMetadataFile);
  return Promise.all(names.map(async (name) => ({ name, bytes: await readFile(files, name) })));
}
