import { RANDOM_WRITE_COUNT } from './actions.ts';
import { isAtStopLimit, needsRotation, peekWrite, UNTIL_FULL } from './client.ts';
import { describeBackgroundStep } from './compaction-captions.ts';
import { countLostWrites, logsWrites } from './log-facts.ts';
import {
  formatKey,
  formatMicros,
  formatUngroupedCount,
  formatValue,
  formatWrite,
  joinWithAnd,
  nameEntry,
  nameKey,
  nameTable,
} from './phrases.ts';
import { describeScanStep, nameScan } from './scan-captions.ts';
import type {
  Command,
  Entry,
  Operation,
  ReadStep,
  ReadTrace,
  SimAction,
  SimConfig,
  SimEvent,
  SimState,
} from './types.ts';

type Event<Kind extends SimEvent['kind']> = Extract<SimEvent, { kind: Kind }>;

/** Returns an action's label in the what-if menu. */
export function describeAction(state: SimState, action: SimAction): string {
  const { config } = state;
  switch (action.type) {
    case 'put':
    case 'delete':
      return describeOperation(config, { kind: action.type, key: action.key, count: 0 });
    case 'insert':
      return 'Insert into the memtable';
    case 'acknowledge':
      return 'Acknowledge the write';
    case 'get':
      return `Get ${nameKey(config, action.key)}${action.snapshot === undefined ? '' : ` in snapshot ${action.snapshot}`}`;
    case 'scan':
      return describeOperation(config, { ...action, kind: 'scan' });
    case 'operate':
      return describeOperation(config, action.operation);
    case 'next':
      return describeNext(action.operations ?? 1);
    case 'snapshot':
      return 'Take a snapshot';
    case 'release':
      return `Release snapshot ${action.seq}`;
    case 'crash':
      return 'Crash the process';
    case 'recover':
      return 'Recover from the WAL';
    case 'manual':
      return describeCommand(config, action.command);
    case 'write-randomly':
      return 'Continue the random writes';
    case 'advance-scan':
      return 'Continue the scan';
    default:
      return describeBackground(state, action);
  }
}

function describeCommand(config: SimConfig, command: Command): string {
  if (command.kind === 'scan') return nameScan(config, command);
  if ('key' in command) return describeOperation(config, { ...command, count: 0 });
  return {
    'random-writes': `${RANDOM_WRITE_COUNT} random writes`,
    flush: 'Flush the memtable',
    'compact-all': 'Compact all levels',
    snapshot: 'Take a snapshot',
    release: 'Release the oldest snapshot',
    crash: 'Crash the process',
  }[command.kind];
}

function describeNext(operations: number): string {
  if (operations === 1) return 'Run the next operation';
  if (operations >= UNTIL_FULL) return 'Write until the memtable is full';
  return `Run the next ${operations} operations`;
}

function describeOperation(
  config: SimConfig,
  { kind, key, count }: Omit<Operation, 'bytes'>,
): string {
  const name = nameKey(config, key);
  if (kind === 'scan') return `Scan ${formatUngroupedCount(count, 'key')} from ${name}`;
  if (kind === 'read-modify-write') return `Read, modify and write ${name}`;
  return `${kind === 'put' ? 'Put' : kind === 'get' ? 'Get' : 'Delete'} ${name}`;
}

function describeBackground({ job, immutable }: SimState, action: SimAction): string {
  switch (action.type) {
    case 'rotate':
      return 'Flush the memtable';
    case 'flush':
      return 'Write the SSTable';
    case 'pick':
      return 'Start a compaction';
    case 'merge':
      if (action.entries === 'all') return 'Merge all remaining entries';
      return action.entries === 1 ? 'Merge one entry' : `Merge ${action.entries} entries`;
    case 'install':
      if (job?.kind === 'flush') return 'Finish the flush';
      return job?.decision.trivialMove ? 'Move the SSTable down' : 'Finish the compaction';
    default:
      return immutable !== null || job?.kind === 'flush'
        ? 'Run the whole flush'
        : 'Run a whole compaction';
  }
}

/** Describes the normal write path in everyday words; `null` for any other step. */
function introduce({ config }: SimState, event: SimEvent | undefined): string | null {
  if (!event) return 'The store is empty.';
  if (event.kind === 'acknowledged' && event.entry.type === 'put')
    return `The store logs ${nameEntry(config, event.entry)} on disk, and keeps it in memory.`;
  if (event.kind === 'batch' && event.ended === 'full')
    return 'More writes fill the table in memory, the memtable.';
  if (event.kind === 'batch') return `Your service puts ${event.puts} more entries.`;
  if (event.kind === 'flushed')
    return 'A flush writes these entries a second time, as a sorted file.';
  if (event.kind === 'installed')
    return 'Compaction merges the files, and so writes the same data yet again.';
  return null;
}

/** Describes a frame by its last client event, or else by its background step. */
export function formatCaption(state: SimState, events: readonly SimEvent[]): string {
  const introduction = state.config.isIntroductory && introduce(state, events.at(-1));
  if (introduction) return introduction;
  if (events.length === 0) return describeInitialState(state);
  const { config } = state;
  const slowed = events.find((event) => event.kind === 'slowed');
  if (slowed)
    return `Write stall: L0 has ${slowed.files} SSTables, so the store delays this write by ${formatMicros(slowed.micros)}.`;
  const event = events.at(-1)!;
  switch (event.kind) {
    case 'logged':
      return `${formatWrite(config, event.entry)} first appends ${event.entry.type === 'put' ? 'a record' : 'a tombstone'} to the write-ahead log (WAL), which survives a crash.`;
    case 'inserted':
      return `The store inserts ${nameEntry(config, event.entry)} into the memtable, which is sorted by key.`;
    case 'acknowledged':
      return events.length > 1
        ? describeWholeWrite(state, event.entry)
        : `The store acknowledges ${formatWrite(config, event.entry)} to the client. Reads now see this write.`;
    case 'waited':
      if (config.hasLetterKeys && events.some(({ kind }) => kind === 'installed'))
        return 'Compaction replaces its inputs. That takes L0 below its stop limit, which ends the write stall.';
      return `The ${events.some(({ kind }) => kind === 'flushed') ? 'flush' : 'compaction'} is complete, which ends a write stall of ${formatMicros(event.micros)}.`;
    case 'read':
      return describeRead(config, event.trace);
    case 'scanned':
      return describeScanStep(config, event.scan);
    case 'batch':
      return describeStop(state) ?? describeBatch(event);
    case 'snapshot-taken':
      return `A client takes a snapshot after write ${event.seq}. Compaction must keep every version that this snapshot sees.`;
    case 'snapshot-released':
      return 'The client releases its snapshot. Later compactions may drop the old versions that it needed.';
    case 'crashed':
      return describeCrash(event);
    case 'recovered':
      return describeRecovery(config, event);
    default:
      return describeBackgroundStep(state, events);
  }
}

function describeInitialState({ seq, version, config }: SimState): string {
  const tables = formatUngroupedCount(version.levels.flat().length, 'SSTable');
  const contents =
    seq === 0
      ? 'The store is empty.'
      : `After ${formatUngroupedCount(seq, 'write')}, the store has ${tables} on disk.`;
  if (!logsWrites(config)) return `${contents} The WAL is off, so writes go only to the memtable.`;
  return seq === 0
    ? `${contents} Each write will go to the write-ahead log (WAL) and to the memtable.`
    : `${contents} New writes go to the WAL and the memtable.`;
}

/** Counts the values of an entry's key that are older than the entry. */
function countHiddenValues({ memtable, immutable, version }: SimState, entry: Entry): number {
  return [memtable, ...(immutable ? [immutable.memtable] : []), ...version.levels.flat()]
    .flatMap(({ entries }) => entries)
    .filter(({ key, seq, type }) => key === entry.key && seq < entry.seq && type === 'put').length;
}

/** Describes a write that takes one frame, from its log record to its acknowledgement. */
function describeWholeWrite(state: SimState, entry: Entry): string {
  const call = formatWrite(state.config, entry);
  if (!logsWrites(state.config))
    return `${call} goes only to the memtable. The store acknowledges it without writing to the WAL.`;
  const hidden = countHiddenValues(state, entry);
  const older = formatUngroupedCount(hidden, 'older value');
  if (entry.type === 'delete') {
    const effect =
      hidden > 0
        ? `. It hides ${older} until compaction removes the key`
        : ', without checking whether the key exists';
    return `${call} writes a tombstone to the WAL and the memtable${effect}.`;
  }
  if (needsRotation(state))
    return `${call} goes to the WAL and the memtable, and is acknowledged. The memtable is now full.`;
  return `${call} goes to the WAL and the memtable, and is acknowledged.${hidden > 0 ? ` It hides ${older} of this key.` : ''}`;
}

/** Describes a write that has to wait for a compaction of L0; `null` if there is none. */
function describeStop(state: SimState): string | null {
  const write = needsRotation(state) && isAtStopLimit(state) && peekWrite(state);
  return write
    ? `Write stall: the memtable is full again, and L0 is at its stop limit, so ${formatWrite(state.config, write)} must wait.`
    : null;
}

function describeBatch({ puts, deletes, reads, slowdowns, ended }: Event<'batch'>): string {
  const counts = [
    [puts, 'put'],
    [deletes, 'delete'],
    [reads, 'read'],
  ] as const;
  const done = counts.flatMap(([n, noun]) => (n > 0 ? [formatUngroupedCount(n, noun)] : []));
  const full = ended === 'full' ? ', and the memtable is now full' : '';
  const stall =
    slowdowns > 0 ? ` A write stall delays ${formatUngroupedCount(slowdowns, 'write')}.` : '';
  return `The client sends ${joinWithAnd(done)}${full}.${stall}`;
}

function describeRead(config: SimConfig, trace: ReadTrace): string {
  const tables = trace.steps.filter(({ place }) => place === 'table');
  const skipped = tables.filter(({ outcome }) => outcome === 'filtered').length;
  const read = formatUngroupedCount(tables.length - skipped, 'SSTable');
  if (trace.kind === 'scan')
    return `A range scan from ${nameKey(config, trace.key)} reads ${read}, returns ${formatUngroupedCount(trace.result.length, 'key')} and skips ${formatUngroupedCount(trace.skipped, 'obsolete entry')}.`;
  const call = `Get(${formatKey(config, trace.key)})${trace.snapshot === null ? '' : ' in the snapshot'}`;
  const outcome = describeOutcome(config, trace);
  if (skipped > 0)
    return `${call} ${outcome}. Bloom filters let it skip ${formatUngroupedCount(skipped, 'SSTable')}.`;
  if (tables.length > 0) return `${call} checks the memtable and ${read}. It ${outcome}.`;
  // A snapshot's get also passes over an SSTable that ends with newer versions of the key.
  return trace.steps.at(-1)!.outcome === 'absent' && trace.snapshot === null
    ? `${call} finds nothing in the memtable, and no SSTable’s key range includes this key.`
    : `${call} ${outcome}. It reads no SSTable.`;
}

function describeOutcome(config: SimConfig, { steps, result: [entry] }: ReadTrace): string {
  const last = steps.at(-1)!;
  if (last.outcome === 'tombstone')
    return `finds a tombstone in ${nameSource(last)} and returns “not found”`;
  if (entry === undefined) return 'returns “not found”';
  const value = config.hasLetterKeys && formatValue(config, entry);
  return `finds the ${value ? `value ${value}` : 'key'} in ${nameSource(last)}`;
}

function nameSource({ place, level }: ReadStep): string {
  if (place === 'table') return `L${level}`;
  return place === 'memtable' ? 'the memtable' : 'the immutable memtable';
}

function describeCrash(event: Event<'crashed'>): string {
  const lost = countLostWrites(event);
  if (lost > 0)
    return `The process crashes and loses ${formatUngroupedCount(lost, 'write')} in its memtable. The WAL has no copy.`;
  return event.logged > 0
    ? `The process crashes and loses its memtable. The WAL on disk still holds ${formatUngroupedCount(event.logged, 'write')} for recovery.`
    : 'The process crashes while its memtable is empty, so this crash loses no write.';
}

function describeRecovery(config: SimConfig, event: Event<'recovered'>): string {
  const { tables, replayed, unacknowledged } = event;
  if (tables.length === 0) return 'Recovery finds no writes in the WAL, and the store restarts.';
  const target = tables.length === 1 ? nameTable(config, tables[0]!) : `${tables.length} SSTables`;
  const replay = `Recovery replays ${formatUngroupedCount(replayed, 'write')} from the WAL into ${target}`;
  return unacknowledged[0]
    ? `${replay}, including the unacknowledged ${formatWrite(config, unacknowledged[0])}.`
    : `${replay}. The crash has lost no acknowledged write.`;
}
