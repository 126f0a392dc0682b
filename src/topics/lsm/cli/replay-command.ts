import { decodeLog } from '#core/decode-text.ts';
import { decodeLatin1 } from '../engine/real/coding.ts';
import { buildCompactionHistory } from '../engine/real/compaction-history.ts';
import { type FileSizeEstimate, inferMaxFileBytes } from '../engine/real/infer.ts';
import { BYTEWISE_COMPARATOR, getKeyOrder } from '../engine/real/key-order.ts';
import { type ParsedLog, parseLogSliced } from '../engine/real/log.ts';
import type { ReadError } from '../engine/real/log-format.ts';
import { type Manifest, scanManifest } from '../engine/real/manifest.ts';
import {
  type ReplayConfig,
  type ReplayState,
  replayStates,
  startReplay,
} from '../engine/real/replay.ts';
import { formatDecimalBytes } from '../engine/sizes.ts';
import { DEFAULT_OPTIONS, type StoreImplementation } from '../engine/tree/options.ts';
import { sumFileBytes } from '../engine/tree/version.ts';

export interface NamedFile {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** Actual size of a file that was too large to load; `bytes` is then empty. */
  readonly size?: number;
}

export interface ReplayOptions {
  /**
   * The store's `max_file_size`. Default: inferred from its tables, else the implementation's
   * default (LevelDB: 2 MiB).
   */
  readonly maxFileBytes?: number;
}

/** Output of `lsm replay`. Edits are numbered from 1, as in captions. */
export interface ReplayReport {
  readonly edits: number;
  readonly flushes: number;
  readonly compactions: number;
  readonly moves: number;
  /** Number of compactions and moves for which our picker chose the same inputs. */
  readonly agree: number;
  /** Numbers of seek compactions and of manual compactions. */
  readonly seeks: number;
  readonly manual: number;
  readonly disagree: readonly Disagreement[];
  readonly levels: readonly { readonly files: number; readonly bytes: number }[];
  readonly bytes: {
    readonly flush: number;
    readonly compactionRead: number;
    readonly compactionWrite: number;
  };
  /** Flushes whose actual level (`expected`) differs from that of our placement rule (`chosen`). */
  readonly misplaced: readonly {
    readonly edit: number;
    readonly file: number;
    readonly expected: number;
    readonly chosen: number;
  }[];
  readonly manifest: string | null;
  readonly maker: StoreImplementation;
  /** Whether a LOG was found. Without one, file numbers decide which flushes followed a pick. */
  readonly log: boolean;
  readonly maxFileBytes: {
    readonly value: number;
    readonly source: 'given' | 'inferred' | 'default';
  };
  readonly problems?: readonly ReadError[];
}

export interface Disagreement {
  readonly edit: number;
  readonly level: number;
  /** Input file numbers of the real store, at both levels. */
  readonly expected: readonly number[];
  /** Input file numbers of our picker. */
  readonly chosen: readonly number[];
  readonly why: string;
}

/** A store's files, found and read; nothing replayed yet. */
export interface OpenedStore {
  readonly manifest: Manifest | null;
  readonly config: ReplayConfig;
  /** Whether there is a LOG with anything in it. */
  readonly hasLog: boolean;
  readonly maxFileBytes: ReplayReport['maxFileBytes'];
  /** Name of the store's comparator if it is not implemented; else `null`. */
  readonly unsupportedComparator: string | null;
  readonly problems: readonly ReadError[];
}

export interface OpenProgress {
  readonly stage: 'MANIFEST' | 'LOG';
  readonly done: number;
  readonly total: number;
}

/**
 * Finds a store's MANIFEST and LOGs among files and reads them, a piece at a
 * time, so that a worker can report how far it is and be stopped. Never throws
 * on their bytes: what is wrong is in `problems`, and `manifest` is `null` if
 * there is none from which even one edit could be read.
 */
export function* openStoreInSteps(
  all: readonly NamedFile[],
  options: ReplayOptions = {},
): Generator<OpenProgress, OpenedStore, void> {
  const problems: ReadError[] = [];
  const files = rejectOversizedFiles(all, problems);
  const found = findManifest(files, problems);
  const manifest = found === null ? null : yield* scanManifestInSteps(found);
  if (manifest?.problem) problems.push(manifest.problem);
  const readable = manifest !== null && manifest.count > 0 ? manifest : null;
  const { implementation, comparator } = readable ?? {
    implementation: 'LevelDB',
    comparator: BYTEWISE_COMPARATOR,
  };
  const { isSupported } = getKeyOrder(comparator);
  const log = yield* parseLogInSteps(concatenateLogs(files));
  const size = resolveMaxFileBytes(
    options,
    readable && inferMaxFileBytes(readable),
    implementation,
  );
  return {
    manifest: readable,
    config: {
      edits: readable ?? [],
      history: buildCompactionHistory(log.events),
      options: { ...DEFAULT_OPTIONS[implementation], maxFileBytes: size.value },
      rules: {},
      implementation,
      // RocksDB has another picker, and overlap tests need the store's comparator.
      isComparable: implementation !== 'RocksDB' && isSupported,
    },
    hasLog: log.hasTimestamps,
    maxFileBytes: size,
    unsupportedComparator: isSupported ? null : comparator,
    problems,
  };
}

function* scanManifestInSteps(file: NamedFile): Generator<OpenProgress, Manifest, void> {
  const scan = scanManifest(file.name, file.bytes);
  for (;;) {
    const next = scan.next();
    if (next.done) return next.value;
    yield { stage: 'MANIFEST', done: next.value.bytesDone, total: next.value.bytesTotal };
  }
}

function* parseLogInSteps(text: string): Generator<OpenProgress, ParsedLog, void> {
  const reading = parseLogSliced(text);
  for (;;) {
    const next = reading.next();
    if (next.done) return next.value;
    yield { stage: 'LOG', done: next.value, total: text.length };
  }
}

/** Runs `openStoreInSteps` to completion. */
export function openStore(files: readonly NamedFile[], options: ReplayOptions = {}): OpenedStore {
  const steps = openStoreInSteps(files, options);
  for (;;) {
    const next = steps.next();
    if (next.done) return next.value;
  }
}

/** Replays a store's directory. Only names and bytes are needed, no table is opened. */
export function replayDirectory(
  files: readonly NamedFile[],
  options: ReplayOptions = {},
): ReplayReport {
  const store = openStore(files, options);
  const disagree: Disagreement[] = [];
  const misplaced: ReplayReport['misplaced'][number][] = [];
  let last = startReplay(store.config);
  for (const state of replayStates(store.config)) {
    last = state;
    if (state.judgement?.verdict === 'disagree') disagree.push(toDisagreement(state));
    const { placement } = state;
    if (placement !== null && placement.ours !== placement.level) {
      const { file, level, ours } = placement;
      misplaced.push({ edit: state.index, file, expected: level, chosen: ours });
    }
  }
  const { totals } = last;
  return {
    edits: last.index,
    flushes: totals.flushes,
    compactions: totals.compactions,
    moves: totals.moves,
    agree: totals.agree,
    seeks: totals.seek,
    manual: totals.manual,
    disagree,
    levels: last.version.levels.map((level) => ({
      files: level.length,
      bytes: sumFileBytes(level),
    })),
    bytes: {
      flush: totals.flushBytes,
      compactionRead: totals.readBytes,
      compactionWrite: totals.writtenBytes,
    },
    misplaced,
    manifest: store.manifest?.file ?? null,
    maker: store.config.implementation ?? 'LevelDB',
    log: store.hasLog,
    maxFileBytes: store.maxFileBytes,
    ...(store.problems.length > 0 ? { problems: store.problems } : {}),
  };
}

function toDisagreement(state: ReplayState): Disagreement {
  const { taken, decision, judgement } = state;
  return {
    edit: state.index,
    level: taken?.level ?? -1,
    expected: taken?.files.flat() ?? [],
    chosen: decision?.inputs.flatMap((files) => files.map(({ number }) => number)) ?? [],
    why: judgement?.why ?? '',
  };
}

function resolveMaxFileBytes(
  options: ReplayOptions,
  guess: FileSizeEstimate | null,
  maker: StoreImplementation,
): ReplayReport['maxFileBytes'] {
  if (options.maxFileBytes !== undefined) return { value: options.maxFileBytes, source: 'given' };
  if (guess !== null) return { value: guess.maxFileBytes, source: 'inferred' };
  return { value: DEFAULT_OPTIONS[maker].maxFileBytes, source: 'default' };
}

/** Whether a file is CURRENT, a MANIFEST or an info log, which are all that a replay reads. */
export function isMetadataFile(name: string): boolean {
  return /^(CURRENT|MANIFEST-\d+|LOG|LOG\.old)$/.test(name);
}

/** Limits in bytes, above real sizes: MANIFEST and LOG restart whenever a store is opened. */
const getSizeLimit = (name: string): number => (name.startsWith('MANIFEST') ? 200e6 : 60e6);

export const isTooLarge = (name: string, bytes: number): boolean => bytes > getSizeLimit(name);

/** The files that are not too large; the others are problems. */
function rejectOversizedFiles(
  files: readonly NamedFile[],
  problems: ReadError[],
): readonly NamedFile[] {
  return files.filter(({ name, bytes, size = bytes.length }) => {
    if (!isTooLarge(name, size)) return true;
    const reason = `it has ${formatDecimalBytes(size)}, but the limit is ${formatDecimalBytes(getSizeLimit(name))}`;
    problems.push({ file: name, offset: 0, reason });
    return false;
  });
}

const MANIFEST_NAME = /^MANIFEST-(\d+)$/;

/** The MANIFEST that CURRENT names; where that fails, the one with the largest number. */
function findManifest(files: readonly NamedFile[], problems: ReadError[]): NamedFile | null {
  const manifests = files
    .filter(({ name }) => MANIFEST_NAME.test(name))
    .toSorted((a, b) => manifestNumber(b) - manifestNumber(a));
  const current = files.find(({ name }) => name === 'CURRENT');
  if (current !== undefined) {
    const text = decodeLatin1(current.bytes.subarray(0, 64));
    const named = manifests.find(({ name }) => `${name}\n` === text);
    if (named !== undefined) return named;
    const reason = MANIFEST_NAME.test(text.trimEnd())
      ? `it names ${text.trimEnd()}, which is not here or not named as a whole line`
      : 'it names no MANIFEST';
    problems.push({ file: 'CURRENT', offset: 0, reason });
  }
  if (manifests.length === 0 && problems.length === 0) {
    problems.push({ file: 'MANIFEST', offset: 0, reason: 'there is no file named MANIFEST-…' });
  }
  return manifests[0] ?? null;
}

function manifestNumber(file: NamedFile): number {
  return Number(MANIFEST_NAME.exec(file.name)?.[1] ?? 0);
}

/** LOG.old is the LOG of the opening before. */
function concatenateLogs(files: readonly NamedFile[]): string {
  return ['LOG.old', 'LOG']
    .map((name) => files.find((file) => file.name === name))
    .map((file) => (file === undefined ? '' : decodeLog(file.bytes)))
    .join('\n');
}
